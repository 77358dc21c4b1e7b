#include "console/site/access.hpp"

#include "base/base64.hpp"
#include "base/closest.hpp"
#include "base/named_file.hpp"
#include "base/text.hpp"
#include "transport/digest.hpp"

#include <algorithm>
#include <array>
#include <stdexcept>
#include <utility>

namespace console {
namespace {

using patroni::http_protocol::Request;

constexpr std::string_view k_viewer = "viewer";
constexpr std::string_view k_operator = "operator";

std::string hash_of(std::string_view token) {
    return patroni::transport::sha256(token).value_or("");
}

/// From `Bearer`, or the password of `Basic`, which browsers use.
std::string token_of(const Request& request) {
    const std::string_view value =
        patroni::http_protocol::find_header(request.headers, "Authorization").value_or("");
    const auto blank = std::min(value.find(' '), value.size());
    const std::string scheme = patroni::to_lower(value.substr(0, blank));
    const std::string_view rest = patroni::trim(value.substr(blank));
    if (scheme == "bearer") {
        return std::string(rest);
    }
    const std::string login =
        scheme == "basic" ? patroni::decode_base64(rest).value_or("") : std::string();
    return login.substr(login.find(':') + 1);
}

std::string pop_last_word(std::string_view& words) {
    const auto blank = words.find_last_of(" \t");
    const std::string last(words.substr(blank + 1));
    words = blank == words.npos ? "" : patroni::trim(words.substr(0, blank));
    return last;
}

/// True if a name contains another token (two lines without a line break), or ends with a misspelt
/// role. Old files have no roles, so any other last word is part of the name.
bool is_malformed_name(std::string_view name, bool has_role) {
    constexpr std::array<std::string_view, 2> k_roles{k_viewer, k_operator};
    constexpr std::size_t k_max_word = 63;
    const auto words = patroni::split(name, ' ');
    return std::ranges::any_of(words, [](auto word) { return word.size() > k_max_word; }) ||
           (!has_role && words.size() > 1 &&
            !patroni::closest(patroni::to_lower(words.back()), k_roles).empty());
}

/// Empty if the header is missing or repeated: a client may have added one to that of the proxy.
std::string_view single_header(const Request& request, std::string_view name) {
    const auto is_meant = [&](const auto& header) {
        return patroni::to_lower(header.first) == patroni::to_lower(name);
    };
    return std::ranges::count_if(request.headers, is_meant) == 1
               ? std::string_view(std::ranges::find_if(request.headers, is_meant)->second)
               : std::string_view();
}

std::string host_of(const Request& request) {
    const std::string_view value = single_header(request, "Host");
    return patroni::to_lower(
        value.substr(0, value.starts_with('[') ? value.find(']') + 1 : value.find(':')));
}

/// Browsers share cookies between the ports of a host, so each port needs its own name.
std::string cookie_name(const Request& request) {
    const std::string_view host = single_header(request, "Host");
    return "patctl-" + std::string(host.substr(host.find_last_not_of("0123456789") + 1));
}

std::string cookie_of(const Request& request) {
    const std::string prefix = cookie_name(request) + "=";
    for (const std::string_view part : patroni::split(single_header(request, "Cookie"), ';')) {
        if (const auto cookie = patroni::trim(part); cookie.starts_with(prefix)) {
            return std::string(cookie.substr(prefix.size()));
        }
    }
    return "";
}

}  // namespace

Access::Access(const std::vector<std::string>& host_names)
    : host_names_{"localhost", "127.0.0.1", "[::1]"} {
    for (const std::string& name : host_names) {
        host_names_.insert(patroni::to_lower(name));
    }
}

bool Access::add_token(std::string_view line) {
    if (line.empty() || line.front() == '#') {
        return true;
    }
    const std::string hash = patroni::to_lower(pop_last_word(line));
    std::string_view name = line;
    const std::string role = patroni::to_lower(pop_last_word(name));
    const bool is_operator = role == k_operator;
    const bool has_role = is_operator || role == k_viewer;
    name = has_role ? name : line;
    if (hash.size() != 64 || name.empty() || is_malformed_name(name, has_role) ||
        hash.find_first_not_of("0123456789abcdef") != hash.npos) {
        return false;
    }
    tokens_[hash] = {std::string(name), is_operator};
    return true;
}

patroni::Result<void> Access::read_tokens(const std::string& file) {
    file_ = file;
    std::error_code ignored;
    written_at_ = std::filesystem::last_write_time(file, ignored);
    tokens_.clear();
    const auto text = patroni::read_text_file(file);
    if (!text) {
        return text.error();
    }
    patroni::Result<void> result;
    std::size_t number = 0;
    for (const std::string_view line : patroni::split(*text, '\n')) {
        ++number;
        if (!add_token(patroni::trim(line))) {
            result = patroni::Error{.kind = patroni::ErrorKind::config,
                                    .message =
                                        "expected one token per line: NAME, viewer or operator, "
                                        "and the SHA-256 of the token",
                                    .endpoint = file + ":" + std::to_string(number)};
        }
    }
    if (result && tokens_.empty()) {
        result =
            patroni::Error{.kind = patroni::ErrorKind::config,
                           .message = "has no token. Create one: patctl serve --new-token NAME",
                           .endpoint = file};
    }
    return result;
}

patroni::Result<bool> Access::reload_tokens() {
    std::error_code ignored;
    if (file_.empty() || std::filesystem::last_write_time(file_, ignored) == written_at_) {
        return false;
    }
    const auto read = read_tokens(std::string(file_));
    return read ? patroni::Result<bool>(true) : read.error();
}

bool Access::has_operator() const {
    return (!proxy_ && file_.empty()) || (proxy_ && !proxy_->operators.empty()) ||
           std::ranges::any_of(tokens_, [](const auto& one) { return one.second.is_operator; });
}

std::string Access::require_link() {
    std::string token = make_token("").token;
    link_hash_ = hash_of(token);
    cookie_secret_ = make_token("").token;
    return token;
}

std::optional<std::string> Access::link_cookie(const Request& request,
                                               const std::string& token) const {
    if (!has_link() || hash_of(token) != link_hash_) {
        return std::nullopt;
    }
    return cookie_name(request) + "=" + cookie_secret_ + "; Path=/; HttpOnly; SameSite=Lax";
}

Visitor Access::local_visitor(const Request& request) const {
    if (!has_link()) {
        return {.name = "local user", .may_change = true};
    }
    const std::string cookie = request.method == "GET" ? cookie_of(request) : "";
    // Pages have their own header, because Authorization would replace the login of a proxy.
    if (hash_of(cookie) == hash_of(cookie_secret_) || hash_of(token_of(request)) == link_hash_ ||
        hash_of(single_header(request, "X-Patctl-Token")) == link_hash_) {
        return {.name = "owner", .may_change = true};
    }
    using enum Visitor::MissingLink;
    return {.name = "local user", .missing_link = cookie.empty() ? not_opened : outdated};
}

Visitor Access::visitor(const Request& request, const std::string& address) const {
    Visitor visitor = authenticate(request, address);
    visitor.address = address;
    if (proxy_ && address == proxy_->address) {
        std::string_view client = single_header(request, "X-Forwarded-For");
        client = patroni::trim(client.substr(client.rfind(',') + 1));  // Clients can send others.
        visitor.address = client.empty() ? address : std::string(client);
    }
    return visitor;
}

/// Comparing hashes of 256 random bits needs no constant time. Foreign pages can set headers, so
/// the host name is checked behind a proxy, too.
Visitor Access::authenticate(const Request& request, const std::string& address) const {
    if (!file_.empty()) {
        const auto token = tokens_.find(hash_of(token_of(request)));
        if (token != tokens_.end()) {
            return {.name = token->second.name, .may_change = token->second.is_operator};
        }
        if (!proxy_ || address != proxy_->address) {
            return {.refusal = 401};
        }
    }
    if (!host_names_.contains(host_of(request))) {
        return {.refusal = 421};
    }
    if (!proxy_) {
        return local_visitor(request);
    }
    const std::string name(single_header(request, proxy_->user_header));
    return address != proxy_->address || name.empty()
               ? Visitor{.refusal = 403}
               : Visitor{.name = name, .may_change = proxy_->operators.contains(name)};
}

std::string Visitor::text() const {
    return address.empty() ? name : name + " (" + address + ")";
}

std::string Visitor::obstacle() const {
    if (may_change) {
        return "";
    }
    return missing_link == MissingLink::no
               ? "You are not an operator"
               : "You are not an operator. Use the link or the token that patctl serve printed at "
                 "its start";
}

bool is_foreign_request(const Request& request) {
    return single_header(request, "Sec-Fetch-Site") == "cross-site" &&
           single_header(request, "Sec-Fetch-Mode") != "navigate";
}

/// Browsers send this header and type for a foreign page only after a CORS preflight, which is
/// never answered here.
bool is_own_request(const Request& request) {
    const auto header = [&](std::string_view name) {
        return patroni::http_protocol::find_header(request.headers, name).value_or("");
    };
    const auto site = header("Sec-Fetch-Site");
    return !header("X-Patctl").empty() && header("Content-Type").starts_with("application/json") &&
           (site.empty() || site == "same-origin" || site == "none");
}

NewToken make_token(std::string_view name) {
    const auto token = patroni::transport::random_token();
    if (!token) {
        throw std::runtime_error("cannot create a random token");
    }
    return {*token, std::string(name) + " " + std::string(k_viewer) + " " + hash_of(*token)};
}

}  // namespace console
