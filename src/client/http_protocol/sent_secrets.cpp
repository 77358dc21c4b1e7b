#include "http_protocol/sent_secrets.hpp"

#include "base/base64.hpp"
#include "base/text.hpp"
#include "base/utf8.hpp"
#include "http_protocol/http_message.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <iterator>
#include <optional>
#include <utility>

namespace patroni::http_protocol {
namespace {

/// Shorter parts occur by chance.
constexpr std::size_t k_min_length = 4;

/// A decoded character, and its length in the text.
struct Character {
    std::string bytes;
    std::size_t length = 1;
};

std::optional<Character> code_point(std::string_view digits, int base, std::size_t length) {
    const auto point = parse_integer<std::uint32_t>(digits, base);
    if (!point || *point > 0x10ffff) {
        return std::nullopt;
    }
    Character result{.bytes = {}, .length = length};
    append_utf8(result.bytes, *point);
    return result;
}

/// Decodes an HTML entity such as `&quot;` or `&#34;`.
std::optional<Character> entity(std::string_view text) {
    constexpr std::array<std::pair<std::string_view, char>, 5> k_names{
        {{"&amp;", '&'}, {"&lt;", '<'}, {"&gt;", '>'}, {"&quot;", '"'}, {"&apos;", '\''}}};
    for (const auto& [name, character] : k_names) {
        if (text.starts_with(name)) {
            return Character{std::string(1, character), name.size()};
        }
    }
    const auto end = text.substr(0, 10).find(';');
    if (!text.starts_with("&#") || end == std::string_view::npos) {
        return std::nullopt;
    }
    const bool is_hex = text[2] == 'x' || text[2] == 'X';
    const std::size_t begin = is_hex ? 3 : 2;
    return code_point(text.substr(begin, end - begin), is_hex ? 16 : 10, end + 1);
}

Character first_character(std::string_view text, bool after_backslash) {
    std::optional<Character> decoded;
    if (text.front() == '%' && text.size() > 2) {
        if (const auto byte = parse_integer<unsigned char>(text.substr(1, 2), 16)) {
            decoded = Character{std::string(1, static_cast<char>(*byte)), 3};
        }
    } else if (text.front() == 'u' && after_backslash && text.size() > 4) {
        decoded = code_point(text.substr(1, 4), 16, 5);
    } else if (text.front() == '+') {
        decoded = Character{" "};
    } else if (text.front() == '&') {
        decoded = entity(text);
    }
    return decoded ? *std::move(decoded) : Character{std::string(1, text.front())};
}

/// Returns how many bytes of `text` are the secret, possibly escaped or cut off, or 0.
std::size_t match_length(std::string_view text, std::string_view secret) {
    if (text.starts_with(secret)) {
        return secret.size();
    }
    const std::size_t size = text.size();
    std::size_t found = 0;
    bool after_backslash = false;
    while (true) {
        // JSON within JSON has several backslashes.
        secret.remove_prefix(std::min(secret.find_first_not_of('\\'), secret.size()));
        if (secret.empty()) {
            return found > 0 ? size - text.size() : 0;
        }
        if (text.empty()) {
            return found >= k_min_length ? size : 0;
        }
        const Character next = first_character(text, after_backslash);
        after_backslash = next.bytes == "\\";
        if (after_backslash) {
            text.remove_prefix(next.length);
        } else if (secret.starts_with(next.bytes)) {
            text.remove_prefix(next.length);
            secret.remove_prefix(next.bytes.size());
            ++found;
        } else if (secret.front() == text.front()) {
            text.remove_prefix(1);
            secret.remove_prefix(1);
            ++found;
        } else {
            return 0;
        }
    }
}

/// Returns the secret, and the characters of its base64 form that don't depend on preceding bytes,
/// as in "user:password".
std::vector<std::string> forms_of(const std::string& secret) {
    std::vector<std::string> forms{secret, encode_base64(secret)};
    for (std::size_t before = 0; before < 3; ++before) {
        const std::size_t begin = (before * 8 + 5) / 6;
        const std::size_t end = (before + secret.size()) * 8 / 6;
        if (end >= begin + k_min_length) {
            forms.push_back(
                encode_base64(std::string(before, ' ') + secret).substr(begin, end - begin));
        }
    }
    for (std::size_t i = 1, count = forms.size(); i < count; ++i) {
        std::string in_url = forms[i];
        std::ranges::replace(in_url, '+', '-');
        std::ranges::replace(in_url, '/', '_');
        if (in_url != forms[i]) {
            forms.push_back(std::move(in_url));
        }
    }
    return forms;
}

}  // namespace

std::vector<Secret> secrets_of(const Request& request) {
    std::vector<Secret> secrets = request.secrets;
    for (const char* name : {"Authorization", "Proxy-Authorization", "X-Consul-Token"}) {
        const std::string_view value = find_header(request.headers, name).value_or("");
        const std::string_view proof = value.substr(value.rfind(' ') + 1);  // Behind "Basic ".
        if (proof.empty()) {
            continue;
        }
        secrets.emplace_back(std::string(proof));
        const auto credentials = value.starts_with("Basic ") ? decode_base64(proof) : std::nullopt;
        if (credentials && credentials->find(':') + 1 < credentials->size()) {
            secrets.emplace_back(credentials->substr(credentials->find(':') + 1));
        }
    }
    return secrets;
}

std::string hide_secrets(std::string_view text, const std::vector<Secret>& secrets,
                         std::size_t max_bytes) {
    std::vector<std::string> forms;
    for (const Secret& secret : secrets) {
        if (!secret.empty()) {
            std::ranges::move(forms_of(secret.reveal()), std::back_inserter(forms));
        }
    }
    if (forms.empty()) {
        return std::string(text.substr(0, max_bytes));
    }
    std::string shown;
    while (!text.empty() && shown.size() < max_bytes) {
        std::size_t length = 0;
        for (const std::string& form : forms) {
            length = std::max(length, match_length(text, form));
        }
        if (length > 0) {
            shown += "(hidden)";
        } else {
            shown += text.front();
        }
        text.remove_prefix(std::max<std::size_t>(length, 1));
    }
    return shown.substr(0, max_bytes);
}

}  // namespace patroni::http_protocol
