#include "base/url_encoding.hpp"

#include "base/text.hpp"

#include <algorithm>

namespace patroni {
namespace {

// A form starts at the space, which becomes `+` afterwards. A path keeps the marks from `/` on. A
// query keeps neither.
constexpr std::string_view k_plain =
    " ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~/:@,";
constexpr std::string_view k_form = k_plain.substr(0, k_plain.find('/'));
constexpr std::string_view k_path = k_plain.substr(1);
constexpr std::string_view k_query = k_form.substr(1);

std::string encode(std::string_view text, std::string_view plain) {
    constexpr std::string_view k_digits = "0123456789ABCDEF";
    std::string out;
    out.reserve(text.size());
    for (const char c : text) {
        if (plain.find(c) != std::string_view::npos) {
            out += c;
        } else {
            const auto byte = static_cast<unsigned char>(c);
            out += '%';
            out += k_digits[byte >> 4];
            out += k_digits[byte & 15];
        }
    }
    return out;
}

}  // namespace

std::string percent_encode_path(std::string_view path) {
    return encode(path, k_path);
}

std::string percent_encode_query(std::string_view text) {
    return encode(text, k_query);
}

std::string encode_form(std::string_view text) {
    std::string encoded = encode(text, k_form);
    std::replace(encoded.begin(), encoded.end(), ' ', '+');
    return encoded;
}

std::string percent_decode(std::string_view text, bool plus_is_space) {
    std::string out;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (text[i] == '%' && i + 2 < text.size()) {
            if (const auto code = parse_integer<unsigned>(text.substr(i + 1, 2), 16)) {
                out += static_cast<char>(*code);
                i += 2;
                continue;
            }
        }
        out += text[i] == '+' && plus_is_space ? ' ' : text[i];
    }
    return out;
}

Query parse_query(std::string_view target) {
    Query query;
    const std::size_t start = target.find('?');
    if (start == std::string_view::npos) {
        return query;
    }
    target = target.substr(start + 1);
    // Patroni parses the target as a URL, where a fragment ends the query.
    target = target.substr(0, target.find('#'));
    while (!target.empty()) {
        const std::size_t end = std::min(target.find('&'), target.size());
        const std::string_view part = target.substr(0, end);
        target.remove_prefix(std::min(end + 1, target.size()));
        const std::size_t equals = part.find('=');
        if (equals == std::string_view::npos || equals + 1 == part.size()) {
            continue;
        }
        std::string key = percent_decode(part.substr(0, equals), true);
        if (!find_parameter(query, key)) {
            query.emplace_back(std::move(key), percent_decode(part.substr(equals + 1), true));
        }
    }
    return query;
}

std::optional<std::string> find_parameter(const Query& query, std::string_view key) {
    const auto found = std::ranges::find(query, key, &Query::value_type::first);
    return found == query.end() ? std::nullopt : std::optional(found->second);
}

}  // namespace patroni
