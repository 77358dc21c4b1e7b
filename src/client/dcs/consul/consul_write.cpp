#include "base/text.hpp"
#include "dcs/consul/consul_dialogues.hpp"

#include <algorithm>

namespace patroni::dcs::consul {
namespace {

using Kind = StoreWrite::Kind;

}  // namespace

WriteKey::WriteKey(StoreWrite write, Access access)
    : write_(std::move(write)), access_(std::move(access)) {}

http_protocol::Request WriteKey::start() {
    settled_.reset();
    if (write_.kind == Kind::remove_prefix) {
        return kv_request("DELETE", write_.key, "recurse=1", access_);
    }
    const std::string cas =
        write_.expected ? "cas=" + std::to_string(*write_.expected) : std::string();
    if (write_.kind == Kind::remove) {
        return kv_request("DELETE", write_.key, cas, access_);
    }
    auto request = kv_request("PUT", write_.key, cas, access_);
    request.body = write_.value;
    return request;
}

WriteStep WriteKey::resume(const http_protocol::Response& response) {
    if (settled_) {
        return on_current_key(response);
    }
    if (response.status == 200) {
        const std::string_view word = trim(response.body);
        if (word == "true") {
            return on_success(response);
        }
        if (word == "false") {
            return on_conflict(response);
        }
        // Perhaps from a proxy.
        return Lost{answered_error(ErrorKind::decode, response,
                                   "not a response of Consul's KV API: neither true nor false",
                                   response.body)};
    }
    Refusal refusal =
        explain(response, (write_.kind == Kind::put ? "write " : "remove ") + write_.key);
    if (may_have_acted(response)) {
        return Lost{std::move(refusal.error)};
    }
    return refusal;
}

http_protocol::Request WriteKey::read_key() const {
    return kv_request("GET", write_.key, "consistent=1", access_);
}

WriteStep WriteKey::on_success(const http_protocol::Response& response) {
    StoreOutcome outcome = done_outcome(response.status);
    if (write_.kind != Kind::put) {
        return outcome;
    }
    settled_ = std::move(outcome);
    return read_key();
}

WriteStep WriteKey::on_conflict(const http_protocol::Response& response) {
    if (!write_.expected) {
        StoreOutcome outcome;
        outcome.kind = OutcomeKind::rejected;
        outcome.reason = Reason::unrecognized;
        outcome.http_status = response.status;
        outcome.message = "Consul rejected the write without a reason";
        return outcome;
    }
    settled_ = conflict_outcome(write_, response.status, false);
    return read_key();
}

StoreOutcome WriteKey::on_current_key(const http_protocol::Response& response) const {
    std::optional<StoredKey> current;
    if (auto entries = parse_entries(response.status == 200 ? response.body : "[]")) {
        const auto found = std::ranges::find(*entries, write_.key, &Entry::key);
        if (found != entries->end()) {
            current = StoredKey{std::move(found->value), found->revision};
        }
    }
    if (settled_->kind == OutcomeKind::done) {
        StoreOutcome outcome = *settled_;
        // With another value, the key has been changed since. Its revision is not that of this
        // write, and stays 0.
        if (current && current->value == write_.value) {
            outcome.revision = current->revision;
        }
        return outcome;
    }
    // This token may write the key and so read it: a 404 hides nothing.
    const bool is_missing = response.status == 404 && index_of(response);
    const bool is_known = current || is_missing;
    return conflict_outcome(write_, settled_->http_status, is_known, std::move(current));
}

}  // namespace patroni::dcs::consul
