#pragma once

#include "codec/roster_types.hpp"
#include "console/history/event_key.hpp"
#include "console/history/event_list.hpp"

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace console {

/// Stores the members without a key in the history, because nothing else has their addresses.
class VanishedMembers {
public:
    explicit VanishedMembers(EventList& events) : events_(events) {}

    /// `rows`: those of `EventList::set_history`.
    void restore(const std::vector<Event>& rows);
    /// Replaces the members of this cluster.
    void set(const std::string& store, const std::string& cluster,
             const std::vector<patroni::RosterEntry>& members, patroni::WallTime now);
    void end_other_clusters(const std::string& store, const std::set<std::string>& clusters,
                            patroni::WallTime now);

    std::vector<patroni::RosterEntry> of(const std::string& store,
                                         const std::string& cluster) const;

private:
    void end_if(const std::string& store, patroni::WallTime at,
                const std::function<bool(const EventKey&)>& is_over);

    EventList& events_;
    std::map<EventKey, Event> rows_;
};

}  // namespace console
