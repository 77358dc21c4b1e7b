#include "base/text.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "dcs/etcd2/etcd2_dialogues.hpp"
#include "dcs/etcd2/etcd2_requests.hpp"

#include <algorithm>

namespace patroni::dcs::etcd2 {
namespace {

constexpr int k_max_depth = 32;

/// Directories are no keys.
void add_keys(const Value& node, Snapshot& snapshot, int depth) {
    const Value* children = node.find("nodes");
    if (children != nullptr && children->if_array() != nullptr) {
        if (depth < k_max_depth) {
            for (const auto& child : *children->if_array()) {
                add_keys(child, snapshot, depth + 1);
            }
        }
        return;
    }
    const std::string* key = codec::find_text(node, "key");
    const std::string* value = codec::find_text(node, "value");
    if (key != nullptr && value != nullptr) {
        snapshot.entries.push_back({*key, *value, revision_of(node)});
    }
}

}  // namespace

ReadTree::ReadTree(std::string path, Credentials credentials, Missing missing)
    : path_(std::move(path)), credentials_(std::move(credentials)), missing_(missing) {}

// Without a quorum, a node that is cut off would return old values.
http_protocol::Request ReadTree::start() {
    return key_request("GET", path_, "?recursive=true&quorum=true", credentials_);
}

Step ReadTree::resume(const http_protocol::Response& response) {
    if (missing_ == Missing::empty && error_code(response) == k_key_not_found) {
        return store_state(response);
    }
    if (response.status != 200) {
        return explain(response, path_);
    }
    auto document = codec::parse_json(response.body);
    if (!document || document->find("node") == nullptr) {
        return Refusal{undecodable(response, document ? "" : document.error().message), false,
                       true};
    }
    Snapshot snapshot = store_state(response);
    add_keys(*document->find("node"), snapshot, 0);
    std::ranges::sort(snapshot.entries, {}, &Entry::key);
    return snapshot;
}

}  // namespace patroni::dcs::etcd2
