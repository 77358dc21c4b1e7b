#pragma once

#include "dcs/dialogues.hpp"
#include "dcs/snapshot.hpp"

#include <patroni/types/secret.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::dcs::consul {

// Requests to Consul's HTTP API, and its errors.

struct Access {
    Secret token;            ///< Of the ACL; empty: the anonymous one.
    std::string datacenter;  ///< Empty: that of the agent.
    std::shared_ptr<const CredentialFile> file = nullptr;  ///< Its token replaces `token`.

    const Secret& current_token() const;
};
Access access_of(const Seeds& seeds);

/// `path` is percent-encoded. `query` has no question mark: "recurse=1".
http_protocol::Request api_request(std::string method, std::string path, std::string_view query,
                                   const Access& access);
/// `key` has a leading slash, as in other DCSs; Patroni's keys in Consul have none.
http_protocol::Request kv_request(std::string method, std::string_view key, std::string_view query,
                                  const Access& access);

/// The entries of a recursive read, sorted: `[{"Key":K,"Value":BASE64 or null,"ModifyIndex":N}]`.
/// Errors: `decode`, `limit`.
Result<std::vector<Entry>> parse_entries(std::string_view body);

/// The header X-Consul-Index. Only responses of the KV API to a read have it.
std::optional<std::uint64_t> index_of(const http_protocol::Response& response);

/// True if a 404 can also mean that the token may not see the keys. Where access is denied by
/// default, only the read of a single key is refused with 403.
bool may_hide_keys(const http_protocol::Response& response);

/// For the anonymous token, Consul does not say whether it has filtered entries.
HiddenKeys hidden_keys(const http_protocol::Response& response, const Access& access);

/// The error for users. `what` is the request: "read /service/demo/".
Refusal explain(const http_protocol::Response& response, const std::string& what);
/// True if a write may have been executed although the response is an error.
bool may_have_acted(const http_protocol::Response& response);

}  // namespace patroni::dcs::consul
