#include "dcs/dialogues.hpp"
#include "dcs/zookeeper/zookeeper_dialogues.hpp"

#include <algorithm>

namespace patroni::dcs::zookeeper {
namespace {

using Kind = StoreWrite::Kind;

/// While other clients create and remove the key.
constexpr int k_max_reads = 5;
/// While members write keys of the cluster that is removed.
constexpr int k_max_removals = 10;
/// The number of nodes that one transaction removes. A server accepts requests of up to 1 MB.
constexpr std::size_t k_removed_parts = 1000;

/// After a failure, all parts of a transaction have errors, but only one is the reason.
std::int32_t reason_of(const Reply& reply) {
    for (const Reply& part : reply.parts) {
        if (part.error != k_ok && part.error != k_runtime_inconsistency) {
            return part.error;
        }
    }
    return reply.error;
}

std::uint64_t revision_of(const Reply& reply) {
    return static_cast<std::uint64_t>(reply.stat->modified_zxid);
}

}  // namespace

// A server may lag behind the others until a `sync`.
std::vector<Request> KeyReader::start(bool) {
    return {{.op = Op::sync, .path = key_}, {.op = Op::get_data, .path = key_}};
}

std::vector<Request> KeyReader::resume(std::vector<Reply> replies) {
    for (Reply& reply : replies) {
        if (reply.error != k_ok && reply.error != k_no_node) {
            result_ = refused_by_server(reply.error, "read " + key_);
            return {};
        }
    }
    Snapshot snapshot;
    Reply& data = replies.back();
    snapshot.revision = static_cast<std::uint64_t>(data.zxid);
    if (data.error == k_ok && data.stat) {
        snapshot.entries.push_back(
            {key_, std::move(data.value), static_cast<std::uint64_t>(data.stat->modified_zxid)});
    }
    result_ = std::move(snapshot);
    return {};
}

Error refused_by_server(std::int32_t code, const std::string& action) {
    Error error{.kind = code == k_no_auth ? ErrorKind::unauthorized : ErrorKind::protocol,
                .message = "ZooKeeper refused to " + action + " (" + code_text(code) + ")",
                .delivery = Delivery::answered};
    if (code == k_no_auth) {
        error.message += ". Check the credentials in auth_data";
    }
    return error;
}

StoreOutcome rejected(Error error) {
    StoreOutcome outcome;
    outcome.kind = OutcomeKind::rejected;
    outcome.reason =
        error.kind == ErrorKind::unauthorized ? Reason::access_denied : Reason::unrecognized;
    outcome.message = error.message;
    outcome.error = std::move(error);
    return outcome;
}

WriteKey::WriteKey(StoreWrite write, std::vector<Permission> permissions)
    : write_(std::move(write)), permissions_(std::move(permissions)) {}

std::vector<Request> WriteKey::start(bool) {
    reads_ = 0;
    return read_key();
}

std::vector<Request> WriteKey::read_key() {
    is_writing_ = false;
    ++reads_;
    return {{.op = Op::sync, .path = write_.key}, {.op = Op::get_data, .path = write_.key}};
}

std::vector<Request> WriteKey::resume(std::vector<Reply> replies) {
    return is_writing_ ? on_written(replies) : on_read(std::move(replies));
}

std::vector<Request> WriteKey::on_read(std::vector<Reply> replies) {
    Reply& reply = replies.back();
    // A user may have the right to write the key but not to read it.
    const bool is_unreadable = reply.error == k_no_auth && !write_.expected;
    if (reply.error != k_ok && reply.error != k_no_node && !is_unreadable) {
        return finish(refused(reply.error));
    }
    current_.reset();
    created_zxid_ = 0;
    if (reply.error == k_ok && reply.stat) {
        created_zxid_ = reply.stat->created_zxid;
        current_ = StoredKey{std::move(reply.value), revision_of(reply)};
    }
    if (write_.expected && *write_.expected != (current_ ? current_->revision : 0)) {
        return finish(conflict_outcome(write_, 0, true, current_));
    }
    if (current_ || is_unreadable) {
        return change(write_.expected ? reply.stat->version : -1);
    }
    return write_.kind == Kind::put ? create() : finish(done(reply, 0));
}

std::vector<Request> WriteKey::change(std::int32_t version) {
    is_writing_ = true;
    if (write_.kind == Kind::remove) {
        return {{.op = Op::remove, .path = write_.key, .version = version}};
    }
    return {{.op = Op::set_data, .path = write_.key, .value = write_.value, .version = version}};
}

// Creates all directories of the path too. Those that exist respond with an error that is ignored.
std::vector<Request> WriteKey::create() {
    is_writing_ = true;
    std::vector<Request> requests;
    for (std::size_t slash = write_.key.find('/', 1); slash != std::string::npos;
         slash = write_.key.find('/', slash + 1)) {
        requests.push_back({.op = Op::create, .path = write_.key.substr(0, slash)});
    }
    requests.push_back({.op = Op::create, .path = write_.key, .value = write_.value});
    for (Request& request : requests) {
        request.permissions = permissions_;
    }
    return requests;
}

/// The last reply is that of the write; those before it are about directories.
std::vector<Request> WriteKey::on_written(const std::vector<Reply>& replies) {
    const Reply& reply = replies.back();
    if (reply.error == k_ok) {
        const bool is_overwritten =
            write_.expected && reply.stat && reply.stat->created_zxid != created_zxid_;
        return finish(is_overwritten ? overwritten(reply)
                                     : done(reply, write_.kind == Kind::remove ? 1 : 0));
    }
    const bool has_changed = reply.error == k_bad_version || reply.error == k_node_exists ||
                             (reply.error == k_no_node && current_);
    if (has_changed && reads_ < k_max_reads) {
        return read_key();
    }
    const auto first = std::ranges::find_if(replies, [](const Reply& directory) {
        return directory.error != k_ok && directory.error != k_node_exists;
    });
    return finish(refused(first != replies.end() ? first->error : reply.error));
}

std::vector<Request> WriteKey::finish(StoreOutcome outcome) {
    outcome_ = std::move(outcome);
    return {};
}

StoreOutcome WriteKey::done(const Reply& reply, std::uint64_t removed) const {
    StoreOutcome outcome = done_outcome(0, static_cast<std::uint64_t>(reply.zxid));
    if (write_.kind == Kind::remove) {
        outcome.removed = removed;
    }
    return outcome;
}

StoreOutcome WriteKey::overwritten(const Reply& reply) const {
    StoreOutcome outcome;
    outcome.kind = OutcomeKind::unknown;
    outcome.reason = Reason::conflict;
    outcome.revision = static_cast<std::uint64_t>(reply.zxid);
    outcome.current_known = true;
    outcome.current = StoredKey{write_.value, revision_of(reply)};
    outcome.message =
        write_.key +
        " was written, but another client had removed and created it again since it was "
        "read. That client's value is overwritten";
    return outcome;
}

StoreOutcome WriteKey::refused(std::int32_t code) const {
    return rejected(
        refused_by_server(code, (write_.kind == Kind::remove ? "remove " : "write ") + write_.key));
}

RemoveTree::RemoveTree(std::string prefix) : prefix_(std::move(prefix)) {}

std::vector<Request> RemoveTree::start(bool one_by_one) {
    one_by_one_ = one_by_one;
    is_removing_ = false;
    reader_.emplace(prefix_);
    return reader_->start(one_by_one);
}

std::vector<Request> RemoveTree::resume(std::vector<Reply> replies) {
    if (is_removing_) {
        return on_removed(replies);
    }
    auto requests = reader_->resume(std::move(replies));
    if (!requests.empty()) {
        return requests;
    }
    if (reader_->refusal()) {
        outcome_ = rejected(*reader_->refusal());
        return {};
    }
    return remove_nodes();
}

std::vector<Request> RemoveTree::remove_nodes() {
    const auto nodes = reader_->nodes();
    keys_ = reader_->snapshot().entries.size();
    if (nodes.empty()) {
        outcome_ = done_outcome(0);
        outcome_.removed = keys_;
        return {};
    }
    is_removing_ = true;
    std::vector<Request> requests;
    for (const std::string& node : nodes) {
        if (requests.empty() || requests.back().parts.size() == k_removed_parts) {
            requests.push_back({.op = Op::multi});
        }
        requests.back().parts.push_back({.op = Op::remove, .path = node});
    }
    return requests;
}

std::vector<Request> RemoveTree::on_removed(const std::vector<Reply>& replies) {
    const auto failed =
        std::ranges::find_if(replies, [](const Reply& reply) { return reason_of(reply) != k_ok; });
    if (failed == replies.end()) {
        outcome_ = done_outcome(0, static_cast<std::uint64_t>(replies.back().zxid));
        outcome_.removed = keys_;
        return {};
    }
    const std::int32_t code = reason_of(*failed);
    const bool has_changed = code == k_no_node || code == k_not_empty;
    if (!has_changed) {
        outcome_ = rejected(refused_by_server(code, "remove " + prefix_));
        return {};
    }
    if (++tries_ < k_max_removals) {
        return start(one_by_one_);
    }
    outcome_.kind = OutcomeKind::rejected;
    outcome_.reason = Reason::conflict;
    outcome_.message = "members keep writing keys below " + prefix_ +
                       ". Stop Patroni on them, then remove the cluster";
    return {};
}

}  // namespace patroni::dcs::zookeeper
