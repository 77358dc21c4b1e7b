#include "base/url_encoding.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "dcs/etcd2/etcd2_dialogues.hpp"
#include "dcs/etcd2/etcd2_requests.hpp"

namespace patroni::dcs::etcd2 {
namespace {

using Kind = StoreWrite::Kind;

constexpr int k_precondition_failed = 412;

}  // namespace

WriteKey::WriteKey(StoreWrite write, Credentials credentials)
    : write_(std::move(write)), credentials_(std::move(credentials)) {}

http_protocol::Request WriteKey::start() {
    is_reading_ = false;
    if (write_.kind == Kind::remove_prefix) {
        return key_request("DELETE", write_.key, "?recursive=true", credentials_);
    }
    if (write_.kind == Kind::remove) {
        const std::string query =
            write_.expected ? "?prevIndex=" + std::to_string(*write_.expected) : std::string();
        return key_request("DELETE", write_.key, query, credentials_);
    }
    auto request = key_request("PUT", write_.key, "", credentials_);
    request.headers.emplace_back("Content-Type", "application/x-www-form-urlencoded");
    request.body = "value=" + encode_form(write_.value);
    // For etcd `prevIndex=0` is no condition. Patroni sends it with each unconditional write.
    request.body += write_.expected == 0
                        ? "&prevExist=false"
                        : "&prevIndex=" + std::to_string(write_.expected.value_or(0));
    return request;
}

WriteStep WriteKey::resume(const http_protocol::Response& response) {
    if (is_reading_) {
        return on_current_key(response);
    }
    return response.status == 200 || response.status == 201 ? on_success(response)
                                                            : on_error(response);
}

WriteStep WriteKey::on_success(const http_protocol::Response& response) const {
    const auto document = codec::parse_json(response.body);
    const Value* node = document ? document->find("node") : nullptr;
    const std::uint64_t revision = node != nullptr ? revision_of(*node) : 0;
    if (revision == 0) {
        return Lost{undecodable(response, "no node with its index")};  // Perhaps from a proxy.
    }
    StoreOutcome outcome = done_outcome(response.status, revision);
    if (write_.kind == Kind::remove) {
        outcome.removed = 1;
    }
    return outcome;
}

WriteStep WriteKey::on_error(const http_protocol::Response& response) {
    const auto code = error_code(response);
    if (code == k_key_not_found && write_.expected) {
        return conflict_outcome(write_, response.status, true);
    }
    if (code == k_key_not_found && write_.kind != Kind::put) {
        StoreOutcome outcome = done_outcome(response.status);
        outcome.removed = 0;
        return outcome;
    }
    if (code == k_compare_failed || code == k_key_exists) {
        is_reading_ = true;
        return key_request("GET", write_.key, "?quorum=true", credentials_);
    }
    Refusal refusal = explain(response, write_.key);
    if (may_have_acted(response)) {
        return Lost{std::move(refusal.error)};
    }
    return refusal;
}

std::optional<StoreOutcome> WriteKey::settled() const {
    return is_reading_ ? std::optional(conflict_outcome(write_, k_precondition_failed, false))
                       : std::nullopt;
}

StoreOutcome WriteKey::on_current_key(const http_protocol::Response& response) const {
    const auto document = codec::parse_json(response.body);
    const Value* node = document ? document->find("node") : nullptr;
    const std::string* value = node != nullptr ? codec::find_text(*node, "value") : nullptr;
    if (response.status == 200 && value != nullptr) {
        return conflict_outcome(write_, k_precondition_failed, true,
                                StoredKey{*value, revision_of(*node)});
    }
    return conflict_outcome(write_, k_precondition_failed, error_code(response) == k_key_not_found);
}

}  // namespace patroni::dcs::etcd2
