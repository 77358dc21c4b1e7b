#include "dcs/consul/consul_requests.hpp"

#include "base/base64.hpp"
#include "base/text.hpp"
#include "base/url_encoding.hpp"
#include "codec/credential_file.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"

#include <algorithm>
#include <utility>

namespace patroni::dcs::consul {
namespace {

/// The agent redirects paths with repeated slashes, so they are joined.
std::string path_of(std::string_view key) {
    std::string path = "/v1/kv/";
    for (const char c : key) {
        if (c != '/' || path.back() != '/') {
            path += c;
        }
    }
    return percent_encode_path(path);
}

constexpr std::string_view k_no_leader = "No cluster leader";
constexpr std::string_view k_no_datacenter = "No path to datacenter";
/// With status 429, or 503 when only the cluster leader can handle the request.
constexpr std::string_view k_rate_limit = "rate limit exceeded";
constexpr std::string_view k_many_connections = "too many concurrent connections";

/// Since Consul 1.15 the text continues with the names of the token and the key. An agent puts its
/// own words before those of the server.
Error denied(const http_protocol::Response& response, const std::string& what) {
    const bool unknown = contains(response.body, "ACL not found");
    return answered_error(ErrorKind::unauthorized, response,
                          unknown ? "Consul does not know this token. Check the ACL token, such "
                                    "as 'token' in the consul section"
                                  : "this token is not allowed to " + what +
                                        ". Its policy needs a key_prefix rule. Without a token, "
                                        "the anonymous token is used");
}

/// Consul responds with plain text, and to a missing key with status 404 and an index.
bool is_of_other_service(const http_protocol::Response& response) {
    return response.status / 100 == 3 || response.status == 401 || response.status == 404 ||
           trim(response.body).starts_with('<');
}

Error undecodable(std::string detail) {
    return Error{.kind = ErrorKind::decode,
                 .message = "not a response of Consul's KV API: " + std::move(detail)};
}

Result<Entry> parse_entry(const Value& item) {
    const std::string* key = codec::find_text(item, "Key");
    const auto modified = codec::natural_field(item, "ModifyIndex");
    if (key == nullptr || !modified) {
        return undecodable("an entry without Key and ModifyIndex");
    }
    Entry read;
    read.key = "/" + *key;
    read.revision = *modified;
    // Consul writes an empty value as null.
    const Value* value = item.find("Value");
    if (value != nullptr && !value->is_null()) {
        const std::string* text = value->if_string();
        auto bytes = text != nullptr ? decode_base64(*text) : std::nullopt;
        if (!bytes) {
            return undecodable("a value that is not base64");
        }
        read.value = std::move(*bytes);
    }
    return read;
}

}  // namespace

const Secret& Access::current_token() const {
    return file ? file->current().token : token;
}

Access access_of(const Seeds& seeds) {
    return {seeds.token, seeds.consul_options.datacenter, CredentialFile::of(seeds)};
}

http_protocol::Request api_request(std::string method, std::string path, std::string_view query,
                                   const Access& access) {
    http_protocol::Request request;
    request.method = std::move(method);
    request.target = std::move(path);
    char separator = '?';
    const auto append = [&](std::string_view parameter) {
        request.target += separator;
        request.target += parameter;
        separator = '&';
    };
    if (!query.empty()) {
        append(query);
    }
    if (!access.datacenter.empty()) {
        append("dc=" + percent_encode_query(access.datacenter));
    }
    // In a URL, the token would appear in server logs.
    if (!access.current_token().empty()) {
        request.headers.emplace_back("X-Consul-Token", access.current_token().reveal());
    }
    return request;
}

http_protocol::Request kv_request(std::string method, std::string_view key, std::string_view query,
                                  const Access& access) {
    return api_request(std::move(method), path_of(key), query, access);
}

std::optional<std::uint64_t> index_of(const http_protocol::Response& response) {
    const auto text = response.header("X-Consul-Index");
    return text ? parse_integer<std::uint64_t>(trim(*text)) : std::nullopt;
}

// The header exists if ACLs are enabled.
bool may_hide_keys(const http_protocol::Response& response) {
    return response.header("X-Consul-Default-Acl-Policy").value_or("allow") != "allow";
}

Refusal explain(const http_protocol::Response& response, const std::string& what) {
    Refusal refusal;
    Error& error = refusal.error;
    error = failed_request("Consul", response, what);
    if (response.status == 403) {
        error = denied(response, what);
    } else if (response.status == 404 || (response.status >= 300 && response.status < 400)) {
        error.kind = ErrorKind::unsupported;
        error.message = "there is no Consul agent with a KV API here";
    } else if (response.status == 413) {
        error.kind = ErrorKind::limit;
        error.message = "the value is larger than Consul accepts (kv_max_value_size, 512 KiB)";
    } else if (contains(response.body, k_many_connections)) {
        error.message =
            "Consul accepts no more connections from this address "
            "(limits.http_max_conns_per_client)";
        refusal.try_next = true;
    } else if (response.status == 429 || contains(response.body, k_rate_limit)) {
        error.message =
            "Consul has reached its rate limit (limits.request_limits or limits.rpc_rate). Repeat "
            "the command later";
        refusal.try_next = true;
    } else if (contains(response.body, k_no_leader)) {
        error.message = "Consul has no cluster leader: it has lost its quorum or is not ready";
        refusal.try_next = true;
    } else if (contains(response.body, k_no_datacenter)) {
        error.kind = ErrorKind::config;
        error.message = "Consul does not know this datacenter. Check 'dc' in the consul section";
    } else {
        refusal.try_next = response.status >= 500;
    }
    error.server_text = response.quote();
    refusal.is_other_service = is_of_other_service(response);
    return refusal;
}

bool may_have_acted(const http_protocol::Response& response) {
    // With one of these texts nothing was written, even if the agent forwarded the request.
    if (response.status >= 500) {
        return !contains(response.body, k_no_leader) && !contains(response.body, k_no_datacenter) &&
               !contains(response.body, k_rate_limit);
    }
    return response.status < 300 || response.status == 408;
}

Result<std::vector<Entry>> parse_entries(std::string_view body) {
    auto document = codec::parse_json(body);
    if (!document) {
        Error error = std::move(document).error();
        error.message = "not a response of Consul's KV API: " + error.message;
        return error;
    }
    const auto* list = document->if_array();
    if (list == nullptr) {
        return undecodable("not a list of entries");
    }
    std::vector<Entry> entries;
    entries.reserve(list->size());
    for (const Value& item : *list) {
        auto entry = parse_entry(item);
        if (!entry) {
            return std::move(entry).error();
        }
        entries.push_back(std::move(*entry));
    }
    std::ranges::stable_sort(entries, {}, &Entry::key);
    if (std::ranges::adjacent_find(entries, {}, &Entry::key) != entries.end()) {
        return undecodable("a duplicate key");
    }
    return entries;
}

HiddenKeys hidden_keys(const http_protocol::Response& response, const Access& access) {
    if (response.header("X-Consul-Results-Filtered-By-Acls").value_or("") == "true") {
        return HiddenKeys::some;
    }
    if (access.current_token().empty() && may_hide_keys(response)) {
        return HiddenKeys::unknown;
    }
    return HiddenKeys::none;
}

}  // namespace patroni::dcs::consul
