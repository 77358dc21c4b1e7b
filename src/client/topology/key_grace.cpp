#include "topology/key_grace.hpp"

#include "topology/member_kind.hpp"

#include <algorithm>

namespace patroni::topology {

void KeyGrace::on_dcs_lost() {
    is_dcs_lost_ = true;
    ends_at_.reset();
    responsive_.clear();
    kept_.clear();
}

void KeyGrace::on_dcs_returned(Time grace_ends_at) {
    is_dcs_lost_ = false;
    ends_at_ = grace_ends_at;
}

void KeyGrace::on_result(const std::string& member, bool has_responded) {
    if (has_responded && is_dcs_lost_) {
        responsive_.insert(member);
    } else if (!has_responded) {
        responsive_.erase(member);
    }
}

std::vector<TopologyMember> KeyGrace::complete(std::vector<TopologyMember> with_key,
                                               const std::vector<TopologyMember>& before,
                                               Time now) {
    kept_.clear();
    for (const TopologyMember& member : before) {
        if (is_replica(member.role) && may_stay(member.name, now) &&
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

void KeyGrace::remove_overdue(std::vector<TopologyMember>& members, Time now) {
    std::erase_if(members, [&](const TopologyMember& member) {
        return !may_stay(member.name, now) && kept_.erase(member.name) > 0;
    });
}

bool KeyGrace::may_stay(const std::string& member, Time now) const {
    return now < ends_at_ && responsive_.contains(member);
}

}  // namespace patroni::topology
