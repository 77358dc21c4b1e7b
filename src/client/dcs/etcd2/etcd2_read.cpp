#include "base/text.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "dcs/etcd2/etcd2_dialogues.hpp"
#include "dcs/etcd2/etcd2_requests.hpp"

#include <algorithm>

namespace patroni::dcs::etcd2 {
namespace {

/// Returns false for a directory, which has no value.
bool add_key(const Value& node, std::vector<Entry>& entries) {
    const std::string* key = codec::find_text(node, "key");
    const std::string* value = codec::find_text(node, "value");
    if (key == nullptr || value == nullptr) {
        return false;
    }
    entries.push_back({*key, *value, revision_of(node)});
    return true;
}

}  // namespace

ReadTree::ReadTree(std::string path, Credentials credentials, Missing missing)
    : path_(std::move(path)), credentials_(std::move(credentials)), missing_(missing) {}

// Without a quorum, a node that is cut off would return old values.
http_protocol::Request ReadTree::start() {
    return key_request("GET", path_, "?recursive=true&quorum=true", credentials_);
}

Step ReadTree::resume(const http_protocol::Response& response) {
    Snapshot snapshot = store_state(response);
    if (response.status != 200) {
        const bool is_empty = missing_ == Missing::empty && error_code(response) == k_key_not_found;
        return is_empty ? Step(std::move(snapshot)) : Step(explain(response, path_));
    }
    auto document = codec::parse_json(
        response.body, [&](const Value& node) { return add_key(node, snapshot.entries); });
    if (!document || document->find("node") == nullptr) {
        return Refusal{undecodable(response, document ? "" : document.error().message), false,
                       true};
    }
    std::ranges::sort(snapshot.entries, {}, &Entry::key);
    return snapshot;
}

}  // namespace patroni::dcs::etcd2
