#pragma once

#include <patroni/types/value.hpp>

namespace patroni::change_rules {

/// Replaces each value of `patch` by that of `config` if both have the same meaning, so that
/// another spelling is no change: `off` is false, and 1GB is 1024MB. An invalid value equals none.
void keep_stored_spelling(Value& patch, const Value& config);

}  // namespace patroni::change_rules
