#include "console/history/cause_words.hpp"

#include "base/text.hpp"

#include <algorithm>
#include <array>

namespace console {
namespace {

struct CauseWords {
    std::string_view name;
    std::string_view words;
};

constexpr auto k_cause_words = std::to_array<CauseWords>({
    {"cluster_demoted", "the cluster was demoted"},
    {"cluster_promoted", "the cluster was promoted"},
    {"commits_blocked", "commits waited for a synchronous standby"},
    {"dcs_down", "the DCS was down"},
    {"dcs_unreachable_from_leader", "the leader could not reach the DCS"},
    {"host_lost", "the host was lost"},
    {"leader_isolated", "the leader was cut off"},
    {"manual_failover", "a failover was requested"},
    {"no_failover_lag", "the replicas were too far behind"},
    {"no_failover_paused", "a pause prevented the failover"},
    {"no_test_commit", "the test writes did not commit"},
    {"patroni_killed", "Patroni was killed"},
    {"patroni_stalled", "Patroni was hung"},
    {"patroni_stopped", "Patroni was stopped"},
    {"postgres_crashed", "PostgreSQL crashed"},
    {"postgres_restarted", "PostgreSQL was restarted"},
    {"promoted_without_patroni", "a member was promoted without Patroni"},
    {"standby_replaced", "a synchronous standby was replaced"},
    {"start_failed", "PostgreSQL did not start"},
    {"switchover", "a switchover was requested"},
    {"writes_refused", "the primary was running, but accepted no writes"},
});

}  // namespace

std::string cause_in_words(std::string_view cause) {
    return patroni::joined(patroni::split(cause, ' '), " ", [](std::string_view word) {
        const auto* found = std::ranges::find(k_cause_words, word, &CauseWords::name);
        return std::string(found != k_cause_words.end() ? found->words : word);
    });
}

std::string cause_in_one_line(std::string_view cause) {
    constexpr std::ptrdiff_t k_max_named = 2;
    const auto alternatives = std::ranges::count(patroni::split(cause, ' '), "or") + 1;
    if (alternatives <= k_max_named) {
        return cause_in_words(cause);
    }
    if (const auto end = cause.find(" after "); end != std::string_view::npos) {
        return cause_in_words(cause.substr(0, end));
    }
    return std::to_string(alternatives) + " possible causes";
}

}  // namespace console
