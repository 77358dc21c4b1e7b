#pragma once

#include "console/history/event.hpp"
#include "console/text/kinds.hpp"

#include <string_view>
#include <vector>

namespace console {

std::vector<std::string_view> problem_kinds();
/// The values of `kind:` in a search.
std::vector<std::string_view> event_kinds();
/// `kind`: one of `event_kinds`.
bool has_kind(const Event& event, std::string_view kind);
/// True for what users have done or tried in the console.
bool is_audited(const Event& event);
/// False for a running change, and for a leader change, which has no end.
bool is_open_problem(const Event& event);

}  // namespace console
