#pragma once

#include "dcs/dialogues.hpp"

#include <patroni/types/value.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace patroni::dcs::etcd2 {

// Requests to etcd's v2 API, and its error documents: {"errorCode":100,...}.

constexpr std::int64_t k_key_not_found = 100;
constexpr std::int64_t k_compare_failed = 101;
constexpr std::int64_t k_key_exists = 105;

/// nullopt if the body is not an error document.
std::optional<std::int64_t> error_code(const http_protocol::Response& response);
/// The error for users. `path` is the requested key.
Refusal explain(const http_protocol::Response& response, const std::string& path);
/// True if a write may have been executed although the response is an error.
bool may_have_acted(const http_protocol::Response& response);
Error undecodable(const http_protocol::Response& response, const std::string& detail);

/// `query` begins with its question mark, or is empty.
http_protocol::Request key_request(std::string method, const std::string& path,
                                   std::string_view query, const Credentials& credentials);
http_protocol::Request api_request(std::string method, std::string target,
                                   const Credentials& credentials);

/// What the headers say about the DCS: revision, cluster id and raft term. Without entries.
Snapshot store_state(const http_protocol::Response& response);
/// The `modifiedIndex` of a node, or 0.
std::uint64_t revision_of(const Value& node);

}  // namespace patroni::dcs::etcd2
