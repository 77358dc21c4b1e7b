#include "base/host.hpp"
#include "base/url_encoding.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "dcs/consul/consul_dialogues.hpp"

#include <algorithm>

namespace patroni::dcs::consul {
namespace {

Refusal undecodable(const http_protocol::Response& response, std::string detail) {
    return {
        answered_error(ErrorKind::decode, response,
                       "not a response of Consul's catalog: " + std::move(detail), response.body),
        false, true};
}

}  // namespace

ReadPrefix::ReadPrefix(std::string prefix, Access access)
    : prefix_(std::move(prefix)), access_(std::move(access)) {}

http_protocol::Request ReadPrefix::start() {
    is_checking_rights_ = false;
    return kv_request("GET", prefix_, "recurse=1&consistent=1", access_);
}

Step ReadPrefix::resume(const http_protocol::Response& response) {
    const bool missing = response.status == 404 && index_of(response);
    // The token may see the prefix, so there really are no keys. The prefix "/" gets a 400.
    if (is_checking_rights_ && (missing || response.status == 200 || response.status == 400)) {
        return Snapshot{.revision = missing_at_};
    }
    if (response.status == 200) {
        return snapshot_of(response);
    }
    if (!missing) {
        return explain(response, "read " + prefix_);
    }
    missing_at_ = *index_of(response);
    if (may_hide_keys(response)) {
        is_checking_rights_ = true;
        return kv_request("GET", prefix_, "consistent=1", access_);
    }
    return Snapshot{.revision = missing_at_};
}

Step ReadPrefix::snapshot_of(const http_protocol::Response& response) const {
    auto entries = parse_entries(response.body);
    if (!entries) {
        return Refusal{
            answered_error(entries.error().kind, response, entries.error().message, response.body),
            false, true};
    }
    std::erase_if(*entries, [this](const Entry& entry) { return !entry.key.starts_with(prefix_); });
    return Snapshot{.entries = *std::move(entries),
                    .revision = index_of(response).value_or(0),
                    .hidden = hidden_keys(response, access_)};
}

ReadService::ReadService(std::string path, Access access)
    : path_(std::move(path)), access_(std::move(access)) {}

http_protocol::Request ReadService::start() {
    return api_request("GET", "/v1/catalog/service" + percent_encode_path(path_), "consistent=1",
                       access_);
}

Step ReadService::resume(const http_protocol::Response& response) {
    if (response.status != 200) {
        return explain(response, "read the service " + path_.substr(1));
    }
    const auto document = codec::parse_json(response.body);
    if (!document || document->if_array() == nullptr) {
        return undecodable(response, document ? "not a list" : document.error().message);
    }
    Snapshot snapshot;
    for (const Value& item : *document->if_array()) {
        const std::string id = codec::text_field(item, "ServiceID");
        const auto port = codec::natural_field(item, "ServicePort");
        std::string address = codec::text_field(item, "ServiceAddress");
        // A service without an address of its own has that of its node.
        if (address.empty()) {
            address = codec::text_field(item, "Address");
        }
        if (id.empty() || !port || address.empty()) {
            return undecodable(response, "an entry without ServiceID, address and ServicePort");
        }
        snapshot.entries.push_back({path_ + "/" + id,
                                    bracketed(address) + ":" + std::to_string(*port),
                                    codec::natural_field(item, "ModifyIndex").value_or(0)});
    }
    snapshot.hidden = hidden_keys(response, access_);
    if (snapshot.entries.empty() && snapshot.hidden != HiddenKeys::none) {
        Error error = answered_error(
            ErrorKind::unauthorized, response,
            "the service " + path_.substr(1) +
                " does not exist, or this token is not allowed to read it. Its policy needs "
                "service and node rules. Without a token, the anonymous token is used");
        return Refusal{std::move(error)};
    }
    // Service ids are unique on each node only, so a key can occur twice.
    std::ranges::stable_sort(snapshot.entries, {}, &Entry::key);
    snapshot.revision = index_of(response).value_or(0);
    return snapshot;
}

}  // namespace patroni::dcs::consul
