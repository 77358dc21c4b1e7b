#pragma once

#include "serve/patctl_process.hpp"

#include <patroni/value.hpp>

namespace follow {

/// The answer to "prepare" and "execute", for a run of patctl. Unless it is a plan, `result` or
/// `failure` describes the whole command, so that no client has to interpret the steps or the exit
/// code.
patroni::Value change_answer(const patroni::serve::PatctlResult& run, bool is_plan);

}  // namespace follow
