#pragma once

#include "patctl/options/options.hpp"
#include "patctl/source/source.hpp"
#include "patctl/terminal.hpp"

#include <patroni/discovery.hpp>
#include <patroni/member.hpp>
#include <patroni/result.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace patctl {

struct ChosenMember {
    std::string name;  ///< Without a name in the source: HOST:PORT.
    patroni::Origin api;
    /// The member and its cluster as the source names them; may be empty. A write is only sent if
    /// the member reports the same names.
    std::string own_name = {};
    std::string scope = {};
};

/// Returns the members of the selected cluster. Error `config` if the source has several clusters
/// and there is no SCOPE, `not_found` if no member has an address. With registrator, the `name` of
/// a member can replace SCOPE, and must fit only one.
patroni::Result<std::vector<ChosenMember>> find_members(ResolvedSource& source,
                                                        const Options& options,
                                                        std::string_view name);

/// Returns the member with this name, HOST:PORT or URL. If the source has no names, the members are
/// queried for them, and `members` gets them. Error `config` lists the members that exist.
patroni::Result<ChosenMember> choose_member(const ResolvedSource& source, const Options& options,
                                            std::vector<ChosenMember>& members,
                                            std::string_view name);

/// Returns "pg1, pg2, pg3", escaped.
std::string names_of(const std::vector<ChosenMember>& members);

/// Returns the TLS settings of the source and the credentials of `--api-user`, or else of the
/// configuration.
patroni::Result<patroni::MemberOptions> member_options(const ResolvedSource& source,
                                                       const Options& options, Terminal& terminal);

}  // namespace patctl
