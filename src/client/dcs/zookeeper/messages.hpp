#pragma once

#include <patroni/types/result.hpp>
#include <patroni/types/secret.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::dcs::zookeeper {

// The messages between a client and a server. Frames come without the four bytes of their length.

enum class Op : std::int32_t {
    create = 1,
    remove = 2,
    exists = 3,
    get_data = 4,
    set_data = 5,
    get_children = 8,
    sync = 9,
    check = 13,
    multi = 14,       ///< Several changes, all or none.
    multi_read = 22,  ///< Several reads, since server 3.6.
    add_watch = 106,  ///< Persistent and recursive, since server 3.6.
};

/// A server can send other numbers too.
enum Code : std::int32_t {
    k_ok = 0,
    k_runtime_inconsistency = -2,  ///< A part of a `multi` after one that failed.
    k_unimplemented = -6,          ///< The server is too old, and closes the connection.
    k_no_node = -101,
    k_no_auth = -102,
    k_bad_version = -103,
    k_no_children_for_ephemerals = -108,
    k_node_exists = -110,
    k_not_empty = -111,
    k_session_expired = -112,
    k_invalid_acl = -114,
    k_auth_failed = -115,
};

struct Stat {
    std::int64_t created_zxid = 0;
    std::int64_t modified_zxid = 0;  ///< Of the value; unique in the DCS.
    std::int32_t version = 0;        ///< Changes of the value since the node was created.
    std::int32_t children = 0;
};

struct Permission {
    std::int32_t permissions = 31;  ///< 1 read, 2 write, 4 create, 8 delete, 16 admin.
    std::string scheme = "world";
    std::string id = "anyone";
};

struct Request {
    Op op = Op::get_data;
    std::string path = {};
    std::string value = {};                    ///< Of create and set_data.
    std::int32_t version = -1;                 ///< Of remove, set_data and check; -1: any.
    bool watch = false;                        ///< Of exists, get_data and get_children: once.
    std::vector<Permission> permissions = {};  ///< Of create; empty: everything for everyone.
    std::vector<Request> parts = {};           ///< Of multi and multi_read.
};

struct Reply {
    std::int32_t error = k_ok;
    std::int64_t zxid = 0;  ///< The last change that the server knows; 0 in parts.
    std::string value;      ///< Of get_data; the path of create and sync.
    std::optional<Stat> stat;
    std::vector<std::string> children;
    std::vector<Reply> parts;  ///< As many as in the request.
    std::size_t bytes = 0;     ///< The size of the whole response; 0 in parts.
};

/// A watched node has changed. A persistent watch covers all nodes below its path.
struct NodeEvent {
    std::string path;
};

/// Credentials: the scheme `digest` with `user:password`.
struct AuthPacket {
    std::string scheme;
    Secret credential;
};

struct ConnectRequest {
    std::int64_t last_zxid = 0;  ///< A server that does not know this change refuses.
    std::int32_t timeout_ms = 0;
    std::int64_t session = 0;  ///< 0: a new one.
    Secret password;
};

struct ConnectResponse {
    std::int32_t timeout_ms = 0;  ///< 0: the session has expired.
    std::int64_t session = 0;
    Secret password;
    bool read_only = false;  ///< The server has lost its ensemble; its data may be old.
};

/// `xid` is the number of the request, or one of the constants below.
struct ReplyHeader {
    std::int32_t xid = 0;
    std::int64_t zxid = 0;
    std::int32_t error = 0;
};

constexpr std::int32_t k_xid_event = -1;
constexpr std::int32_t k_xid_ping = -2;
constexpr std::int32_t k_xid_auth = -4;

std::string encode(const ConnectRequest& request);
std::string encode(std::int32_t xid, const Request& request);
std::string encode(const AuthPacket& packet);
std::string encode_ping();
std::string encode_close(std::int32_t xid);

// Errors: `protocol`, or `limit` if a list is too long.

Result<ConnectResponse> decode_connect(std::string_view frame);
/// Removes the header from the frame.
Result<ReplyHeader> parse_header(std::string_view& frame);
Result<Reply> decode_reply(const Request& request, const ReplyHeader& header,
                           std::string_view body);
Result<NodeEvent> decode_event(std::string_view body);

/// "NoNode", or "error -42" for unknown codes.
std::string code_text(std::int32_t code);

/// For a trace, without values: "getData /service/demo/config", "multiRead of 14".
std::string describe(const Request& request);

Error protocol_error(std::string message);

}  // namespace patroni::dcs::zookeeper
