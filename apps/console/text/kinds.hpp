#pragma once

#include "report/without_keys.hpp"

#include <string_view>

namespace console {

// Kinds of events, besides the kinds of problems.
inline constexpr std::string_view k_leader = "leader";  ///< A leader change, an outage, or both.
inline constexpr std::string_view k_change = "change";
inline constexpr std::string_view k_work = "work";
inline constexpr std::string_view k_login_failed = "login_failed";
inline constexpr std::string_view k_store_lost = "store_lost";
inline constexpr std::string_view k_store_fragile = "store_fragile";
inline constexpr std::string_view k_host_lost = "host_lost";  ///< `member` is the host.
inline constexpr std::string_view k_console_unseen = "console_unseen";
/// A row of the history that is no event: a member without a key. Its text is JSON.
inline constexpr std::string_view k_vanished = "vanished";

// Only searches have these kinds. Each selects some events of the kind `k_leader`.
inline constexpr std::string_view k_leader_change = "leader_change";
inline constexpr std::string_view k_outage = "outage";

// Kinds of problems that only the console reports, because they need time.
inline constexpr std::string_view k_restless = "restless";
inline constexpr std::string_view k_paused_long = "paused_long";
using patroni::report::k_keys_lost;

}  // namespace console
