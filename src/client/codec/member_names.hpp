// Finds the member that a user has named. With registrator, a member has several names, and two
// members can have one in common.
#pragma once

#include "codec/roster_types.hpp"

#include <patroni/status.hpp>
#include <patroni/types/cluster.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/topology.hpp>

#include <array>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::codec {

/// Separates the host that tells two equal names apart: "patroni@host1".
constexpr char k_host_mark = '@';

/// Points into a member.
struct MemberNames {
    std::string_view shown;
    std::string_view in_patroni = {};
    std::string_view container = {};  ///< With or without its host.
    const HostPort* api = nullptr;

    /// All names but the address. Some can be empty.
    std::array<std::string_view, 4> texts() const noexcept;
    bool has(std::string_view name) const noexcept;
};

MemberNames all_names(const RosterEntry& member) noexcept;
MemberNames all_names(const MemberHealth& member) noexcept;
MemberNames all_names(const PublishedMember& member) noexcept;
MemberNames all_names(const TopologyMember& member) noexcept;

/// Returns nullptr unless exactly one member has this among its names.
template <class Member>
const Member* find_by_any_name(const std::vector<Member>& members, std::string_view name) noexcept {
    const Member* found = nullptr;
    for (const Member& member : members) {
        if (!all_names(member).has(name)) {
            continue;
        }
        if (found != nullptr) {
            return nullptr;
        }
        found = &member;
    }
    return found;
}

/// An Error of kind `config` that lists the choices.
Error ambiguous_name(std::string_view name, const std::vector<MemberNames>& choices);

/// Returns that error if the name fits a container and another member.
Result<void> check_unambiguous(std::vector<MemberNames> members, std::string_view name);

template <class Member>
Result<void> check_unambiguous(const std::vector<Member>& members, std::string_view name) {
    std::vector<MemberNames> names;
    names.reserve(members.size());
    for (const Member& member : members) {
        names.push_back(all_names(member));
    }
    return check_unambiguous(std::move(names), name);
}

}  // namespace patroni::codec
