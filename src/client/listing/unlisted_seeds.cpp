#include "listing/unlisted_seeds.hpp"

#include "observe/assign_responses.hpp"

#include <algorithm>

namespace patroni {

void UnlistedSeeds::note(const std::vector<Origin>& seeds, const std::vector<RosterEntry>& members,
                         const std::vector<observe::Observation>& observations) {
    std::map<observe::Server, const RosterEntry*> listed;
    std::set<std::optional<Origin>> failed;  // The seed may be the only way to such a member.
    for (std::size_t index = 0; index < members.size(); ++index) {
        const observe::Observation& seen = observations[index];
        if (!seen.answer && !seen.notes.is_postgres_hung) {
            failed.insert(members[index].api);
        }
        if (const auto server = observe::server_of(seen); server && members[index].name) {
            listed.emplace(*server, &members[index]);
        }
    }
    for (const Origin& seed : seeds) {
        Known& known = known_[seed];
        if (failed.contains(known.published)) {
            known.published.reset();
        }
        const auto member = std::ranges::find(members, seed, &RosterEntry::api);
        if (member == members.end()) {
            continue;
        }
        const auto index = static_cast<std::size_t>(member - members.begin());
        const auto server = observe::server_of(observations[index]);
        if (const auto same = server ? listed.find(*server) : listed.end(); same != listed.end()) {
            known = {same->second->api, same->second->postgres};
        }
    }
}

bool UnlistedSeeds::is_alias(const Origin& seed, const std::set<Origin>& listed) const {
    const auto found = known_.find(seed);
    return found != known_.end() && found->second.published &&
           listed.contains(*found->second.published);
}

std::optional<HostPort> UnlistedSeeds::postgres(const Origin& seed) const {
    const auto found = known_.find(seed);
    return found != known_.end() ? found->second.postgres : std::nullopt;
}

}  // namespace patroni
