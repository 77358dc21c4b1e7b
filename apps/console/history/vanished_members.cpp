#include "console/history/vanished_members.hpp"

#include "codec/json.hpp"
#include "codec/known_document.hpp"
#include "console/text/kinds.hpp"

#include <algorithm>
#include <utility>

namespace console {

void VanishedMembers::restore(const std::vector<Event>& rows) {
    for (const Event& row : rows) {
        if (!row.ended) {
            rows_[key_of(row)] = row;
        }
    }
}

void VanishedMembers::set(const std::string& store, const std::string& cluster,
                          const std::vector<patroni::RosterEntry>& members, patroni::WallTime now) {
    end_if(store, now, [&](const EventKey& key) {
        return key.cluster == cluster &&
               !std::ranges::contains(members, key.member, &patroni::RosterEntry::name);
    });
    for (const patroni::RosterEntry& vanished : members) {
        Event row{.at = now,
                  .store = store,
                  .cluster = cluster,
                  .kind = std::string(k_vanished),
                  .member = *vanished.name,
                  .text = patroni::codec::to_json(patroni::codec::known_row(vanished))};
        Event& known = rows_[key_of(row)];
        if (known.text != row.text) {
            row.id = known.id != 0 ? known.id : events_.take_id();
            known = std::move(row);
            events_.save(known);
        }
    }
}

void VanishedMembers::end_other_clusters(const std::string& store,
                                         const std::set<std::string>& clusters,
                                         patroni::WallTime now) {
    end_if(store, now, [&](const EventKey& key) { return !clusters.contains(key.cluster); });
}

void VanishedMembers::end_if(const std::string& store, patroni::WallTime at,
                             const std::function<bool(const EventKey&)>& is_over) {
    for (auto row = rows_.lower_bound({.store = store});
         row != rows_.end() && row->first.store == store;) {
        if (is_over(row->first)) {
            row->second.ended = at;
            events_.save(row->second);
            row = rows_.erase(row);
        } else {
            ++row;
        }
    }
}

std::vector<patroni::RosterEntry> VanishedMembers::of(const std::string& store,
                                                      const std::string& cluster) const {
    std::vector<patroni::RosterEntry> members;
    for (auto row = rows_.lower_bound({.store = store, .cluster = cluster});
         row != rows_.end() && row->first.store == store && row->first.cluster == cluster; ++row) {
        if (const auto json = patroni::codec::parse_json(row->second.text)) {
            members.push_back(patroni::codec::known_member(*json));
        }
    }
    return members;
}

}  // namespace console
