#pragma once

#include "entry_points/member_search.hpp"
#include "patctl/options/options.hpp"
#include "patctl/source/source.hpp"
#include "patctl/terminal.hpp"

#include <patroni/member.hpp>
#include <patroni/types/result.hpp>

namespace patctl {

/// `patroni::choose_members` with the cluster and the timeout of the options, and with the cache.
patroni::Result<patroni::ChosenMembers> find_members(const ResolvedSource& source,
                                                     const Options& options,
                                                     const Terminal& terminal,
                                                     patroni::MemberQuery query);

/// Returns the TLS settings of the source and the credentials of `--api-user`, or else of the
/// configuration.
patroni::Result<patroni::MemberOptions> member_options(const ResolvedSource& source,
                                                       const Options& options, Terminal& terminal);

}  // namespace patctl
