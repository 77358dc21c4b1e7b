#include "discovery/fleet_reader.hpp"

#include <utility>

namespace patroni::discovery {

FleetReader::FleetReader(std::string name_space)
    : name_space_(std::move(name_space)), prefix_(dcs_prefix(name_space_, "")) {}

void FleetReader::add_page(dcs::Page page, const Found& found) {
    // The first page, possibly of another attempt.
    if (page.first) {
        keys_.clear();
        scope_.clear();
    }
    for (dcs::Entry& entry : page.entries) {
        auto located = locate(entry.key, prefix_, "");
        if (!located) {
            continue;
        }
        // Keys are sorted, so the previous scope is complete.
        if (located->cluster.scope != scope_) {
            finish(found);
            scope_ = located->cluster.scope;
        }
        keys_[std::move(located->cluster)].push_back({std::string(located->relative),
                                                      std::move(entry.value), entry.revision,
                                                      std::move(entry.object)});
    }
}

// Skips keys of other tools.
void FleetReader::finish(const Found& found) {
    auto complete = std::exchange(keys_, {});
    for (auto& [name, keys] : complete) {
        if (has_patroni_key(keys)) {
            found(name.scope,
                  decode_keys(name_space_, name, std::move(keys), codec::RawKeys::dropped));
        }
    }
}

}  // namespace patroni::discovery
