#pragma once

#include "console/history/event.hpp"
#include "console/text/kinds.hpp"

#include <string_view>
#include <vector>

namespace console {

std::vector<std::string_view> problem_kinds();
std::vector<std::string_view> event_kinds();
/// True for what users have done or tried in the console.
bool is_audited(const Event& event);
/// False for a running change, and for a leader change, which has no end.
bool is_open_problem(const Event& event);

}  // namespace console
