#include "dcs/store_identity.hpp"

#include "base/host.hpp"

#include <algorithm>
#include <iterator>

namespace patroni::dcs {

bool StoreIdentity::is_foreign(const std::string& endpoint, const std::string& id) {
    if (id.empty()) {
        return false;
    }
    std::string& previous = ids_[endpoint];
    const bool was_of_this = !previous.empty() && previous == id_;
    previous = id;
    if (!id_.empty() && id != id_ && !was_of_this) {
        return true;
    }
    if (id != id_) {
        raft_term_ = 0;
    }
    id_ = id;
    endpoint_ = endpoint;
    return false;
}

bool StoreIdentity::lags_behind(const std::string& endpoint, std::uint64_t raft_term) {
    if (raft_term == 0 || raft_term == raft_term_) {
        return false;
    }
    // If the newest endpoint itself reports a lower term, the DCS was restored from a backup.
    if (raft_term < raft_term_ && endpoint != newest_endpoint_) {
        return true;
    }
    raft_term_ = raft_term;
    newest_endpoint_ = endpoint;
    return false;
}

bool StoreIdentity::is_of_this(const std::string& endpoint) const {
    const auto known = ids_.find(endpoint);
    return known != ids_.end() && !known->second.empty() && known->second == id_;
}

void StoreNodes::set(const std::vector<Origin>& nodes) {
    const auto is_local = [](const Origin& origin) { return is_local_host(origin.address.host); };
    const bool allows_local = std::ranges::any_of(configured_, is_local);
    const bool needs_tls = std::ranges::any_of(configured_, &Origin::tls);
    nodes_.clear();
    std::ranges::copy_if(nodes, std::back_inserter(nodes_), [&](const Origin& node) {
        return (allows_local || !is_local(node)) && (node.tls || !needs_tls);
    });
    for (Origin& node : nodes_) {
        node.way = configured_.front().way;
    }
}

void StoreNodes::add_to(std::vector<Origin>& endpoints) const {
    for (const Origin& node : nodes_) {
        if (std::ranges::count(endpoints, node) == 0) {
            endpoints.push_back(node);
        }
    }
}

}  // namespace patroni::dcs
