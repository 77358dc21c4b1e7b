#include "dcs/zookeeper/messages.hpp"

#include "dcs/zookeeper/jute.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace patroni::dcs::zookeeper {
namespace {

constexpr std::int32_t k_op_ping = 11;
constexpr std::int32_t k_op_auth = 100;
constexpr std::int32_t k_op_close = -11;
constexpr std::int32_t k_op_error = -1;  ///< The operation of a part that failed.
constexpr std::int32_t k_persistent_recursive = 1;

void put_body(JuteWriter& writer, const Request& request);

// Each part has a header with its operation. The last header has the operation -1.
void put_parts(JuteWriter& writer, const std::vector<Request>& parts) {
    for (const Request& part : parts) {
        writer.put_int(static_cast<std::int32_t>(part.op));
        writer.put_bool(false);
        writer.put_int(-1);
        put_body(writer, part);
    }
    writer.put_int(-1);
    writer.put_bool(true);
    writer.put_int(-1);
}

void put_permissions(JuteWriter& writer, const std::vector<Permission>& permissions) {
    // The default is that of Patroni.
    const std::vector<Permission> everybody(1);
    const auto& list = permissions.empty() ? everybody : permissions;
    writer.put_int(static_cast<std::int32_t>(list.size()));
    for (const Permission& permission : list) {
        writer.put_int(permission.permissions);
        writer.put_text(permission.scheme);
        writer.put_text(permission.id);
    }
}

void put_body(JuteWriter& writer, const Request& request) {
    if (request.op == Op::multi || request.op == Op::multi_read) {
        return put_parts(writer, request.parts);
    }
    writer.put_text(request.path);
    switch (request.op) {
        case Op::create:
            writer.put_text(request.value);
            put_permissions(writer, request.permissions);
            writer.put_int(0);  // Persistent.
            break;
        case Op::set_data:
            writer.put_text(request.value);
            writer.put_int(request.version);
            break;
        case Op::remove:
        case Op::check:
            writer.put_int(request.version);
            break;
        case Op::exists:
        case Op::get_data:
        case Op::get_children:
            writer.put_bool(request.watch);
            break;
        case Op::add_watch:
            writer.put_int(k_persistent_recursive);
            break;
        case Op::sync:
        case Op::multi:
        case Op::multi_read:
            break;
    }
}

// The skipped fields are: the times of creation and change, the versions of the children and the
// permissions, the session of an ephemeral node, the length of the value, and the last change of
// the children.
Stat read_stat(JuteReader& reader) {
    Stat stat;
    stat.created_zxid = reader.read_long();
    stat.modified_zxid = reader.read_long();
    reader.read_long();
    reader.read_long();
    stat.version = reader.read_int();
    reader.read_int();
    reader.read_int();
    reader.read_long();
    reader.read_int();
    stat.children = reader.read_int();
    reader.read_long();
    return stat;
}

void read_body(JuteReader& reader, const Request& request, Reply& reply);

/// Reads the parts of a `multi` or `multi_read`.
///
/// An error part with code 0 is a change that was not executed because another one failed. Without
/// another failure it is invalid, and must not count as a success.
void read_parts(JuteReader& reader, const Request& request, Reply& reply, bool& matches) {
    bool is_undone = false;
    bool has_failed = false;
    for (const Request& part : request.parts) {
        const std::int32_t op = reader.read_int();
        const bool is_last = reader.read_bool();
        reader.read_int();  // The error, which is repeated in the body.
        Reply answer;
        if (op == k_op_error) {
            answer.error = reader.read_int();
            is_undone = is_undone || answer.error == k_ok;
            has_failed = has_failed || answer.error != k_ok;
        } else {
            matches = matches && op == static_cast<std::int32_t>(part.op);
            read_body(reader, part, answer);
        }
        matches = matches && !is_last;
        if (reader.is_broken() || !matches) {
            return;
        }
        reply.parts.push_back(std::move(answer));
    }
    reader.read_int();
    matches = matches && reader.read_bool();
    reader.read_int();
    matches = matches && (!is_undone || (request.op == Op::multi && has_failed));
}

void read_body(JuteReader& reader, const Request& request, Reply& reply) {
    switch (request.op) {
        case Op::create:
        case Op::sync:
            reply.value = reader.read_text();
            break;
        case Op::exists:
        case Op::set_data:
            reply.stat = read_stat(reader);
            break;
        case Op::get_data:
            reply.value = reader.read_text();
            reply.stat = read_stat(reader);
            break;
        case Op::get_children:
            reply.children = reader.read_texts();
            break;
        case Op::add_watch:
            reader.read_int();  // The error, as in the header.
            break;
        case Op::multi:
        case Op::multi_read:
        case Op::remove:
        case Op::check:
            break;
    }
}

constexpr std::pair<Op, std::string_view> k_op_names[] = {
    {Op::create, "create"},      {Op::remove, "delete"},
    {Op::exists, "exists"},      {Op::get_data, "getData"},
    {Op::set_data, "setData"},   {Op::get_children, "getChildren"},
    {Op::sync, "sync"},          {Op::check, "check"},
    {Op::multi, "multi"},        {Op::multi_read, "multiRead"},
    {Op::add_watch, "addWatch"},
};

using CodeName = std::pair<std::int32_t, std::string_view>;
constexpr CodeName k_code_names[] = {
    {k_ok, "Ok"},
    {k_runtime_inconsistency, "RuntimeInconsistency"},
    {k_unimplemented, "Unimplemented"},
    {k_no_node, "NoNode"},
    {k_no_auth, "NoAuth"},
    {k_bad_version, "BadVersion"},
    {k_no_children_for_ephemerals, "NoChildrenForEphemerals"},
    {k_node_exists, "NodeExists"},
    {k_not_empty, "NotEmpty"},
    {k_session_expired, "SessionExpired"},
    {k_invalid_acl, "InvalidACL"},
    {k_auth_failed, "AuthFailed"},
};

std::string frame_of(std::int32_t xid, std::int32_t op) {
    JuteWriter writer;
    writer.put_int(xid);
    writer.put_int(op);
    return writer.take();
}

}  // namespace

std::string describe(const Request& request) {
    using OpName = std::pair<Op, std::string_view>;
    const std::string text(std::ranges::find(k_op_names, request.op, &OpName::first)->second);
    return request.parts.empty() ? text + " " + request.path
                                 : text + " of " + std::to_string(request.parts.size());
}

Error protocol_error(std::string message) {
    return Error{
        .kind = ErrorKind::protocol, .message = std::move(message), .delivery = Delivery::answered};
}

std::string encode(const ConnectRequest& request) {
    // Every client sends zeros as the password of a new session.
    std::string password = request.password.reveal();
    if (password.empty()) {
        password.assign(16, '\0');
    }
    JuteWriter writer;
    writer.put_int(0);  // The version of the protocol.
    writer.put_long(request.last_zxid);
    writer.put_int(request.timeout_ms);
    writer.put_long(request.session);
    writer.put_text(password);
    writer.put_bool(false);  // No read-only servers.
    return writer.take();
}

std::string encode(std::int32_t xid, const Request& request) {
    JuteWriter writer;
    writer.put_int(xid);
    writer.put_int(static_cast<std::int32_t>(request.op));
    put_body(writer, request);
    return writer.take();
}

std::string encode(const AuthPacket& packet) {
    JuteWriter writer;
    writer.put_int(k_xid_auth);
    writer.put_int(k_op_auth);
    writer.put_int(0);
    writer.put_text(packet.scheme);
    writer.put_text(packet.credential.reveal());
    return writer.take();
}

std::string encode_ping() {
    return frame_of(k_xid_ping, k_op_ping);
}

std::string encode_close(std::int32_t xid) {
    return frame_of(xid, k_op_close);
}

Result<ConnectResponse> decode_connect(std::string_view frame) {
    JuteReader reader(frame);
    reader.read_int();
    ConnectResponse response;
    response.timeout_ms = reader.read_int();
    response.session = reader.read_long();
    response.password = Secret(std::string(reader.read_text()));
    // Servers before 3.4 do not have the last field.
    response.read_only = !reader.at_end() && reader.read_bool();
    if (reader.is_broken() || !reader.at_end()) {
        return protocol_error("not ZooKeeper's response to a new connection");
    }
    return response;
}

Result<ReplyHeader> parse_header(std::string_view& frame) {
    constexpr std::size_t k_header_bytes = 16;
    JuteReader reader(frame);
    ReplyHeader header;
    header.xid = reader.read_int();
    header.zxid = reader.read_long();
    header.error = reader.read_int();
    if (reader.is_broken()) {
        return protocol_error("a response of ZooKeeper ends in its header");
    }
    frame.remove_prefix(k_header_bytes);
    return header;
}

Result<Reply> decode_reply(const Request& request, const ReplyHeader& header,
                           std::string_view body) {
    Reply reply;
    reply.error = header.error;
    reply.zxid = header.zxid;
    JuteReader reader(body);
    const bool has_parts = request.op == Op::multi || request.op == Op::multi_read;
    bool matches = true;
    // A failed `multi` has a body too.
    if (has_parts && !body.empty()) {
        read_parts(reader, request, reply, matches);
    } else if (header.error == k_ok && !has_parts) {
        read_body(reader, request, reply);
    } else if (header.error == k_ok) {
        matches = request.parts.empty();
    }
    if (reader.has_too_many_texts()) {
        Error error =
            protocol_error("ZooKeeper directories with more than " +
                           std::to_string(JuteReader::k_max_texts) + " nodes, which is the limit");
        error.kind = ErrorKind::limit;
        return error;
    }
    if (!matches || reader.is_broken() || !reader.at_end()) {
        return protocol_error("a response of ZooKeeper does not match its request");
    }
    reply.bytes = body.size();
    return reply;
}

Result<NodeEvent> decode_event(std::string_view body) {
    JuteReader reader(body);
    NodeEvent event;
    reader.read_int();  // The kind of change.
    reader.read_int();  // The state of the connection.
    event.path = reader.read_text();
    if (reader.is_broken() || !reader.at_end()) {
        return protocol_error("an event of ZooKeeper is invalid");
    }
    return event;
}

std::string code_text(std::int32_t code) {
    const auto* name = std::ranges::find(k_code_names, code, &CodeName::first);
    return name != std::end(k_code_names) ? std::string(name->second)
                                          : "error " + std::to_string(code);
}

}  // namespace patroni::dcs::zookeeper
