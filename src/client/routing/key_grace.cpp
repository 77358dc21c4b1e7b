#include "routing/key_grace.hpp"

#include "observe/member_kind.hpp"

#include <algorithm>

namespace patroni::routing {

std::vector<TopologyMember> KeyGrace::complete(std::vector<TopologyMember> with_key,
                                               const std::vector<TopologyMember>& before,
                                               Time now) {
    kept_.clear();
    std::erase_if(has_responded_, [&](const auto& entry) {
        return !std::ranges::binary_search(before, entry.first, {}, &TopologyMember::name);
    });
    for (const TopologyMember& member : before) {
        if (observe::is_replica(member.role) && may_stay(member.name, now) &&
            std::ranges::count(with_key, member.name, &TopologyMember::name) == 0) {
            with_key.push_back(member);
            kept_.insert(member.name);
        }
    }
    if (!kept_.empty()) {
        std::ranges::sort(with_key, {}, &TopologyMember::name);
    }
    return with_key;
}

void KeyGrace::update(std::vector<TopologyMember>& members, Time now) {
    std::erase_if(members, [&](const TopologyMember& member) {
        return !may_stay(member.name, now) && kept_.erase(member.name) > 0;
    });
    for (TopologyMember& member : members) {
        if (kept_.contains(member.name) && !has_responded_.contains(member.name)) {
            member.round_trip.reset();
        }
    }
}

bool KeyGrace::may_stay(const std::string& member, Time now) const {
    const auto last = has_responded_.find(member);
    return now < ends_at_ && (last == has_responded_.end() || last->second);
}

}  // namespace patroni::routing
