#pragma once

#include "patctl/source/source.hpp"

#include <optional>

namespace patctl {

/// The source of `--partner`; nullopt without that option.
patroni::Result<std::optional<patroni::Seeds>> partner_source(const Options& options,
                                                              const ResolvedSource& own,
                                                              Terminal& terminal);

}  // namespace patctl
