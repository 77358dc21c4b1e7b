#include "console/watch/write_sample.hpp"

#include "observe/member_notes.hpp"

#include <algorithm>
#include <chrono>
#include <tuple>

namespace console {
namespace {

using patroni::ClusterStatus;
using patroni::advice::Writes;

/// A primary is busy if a standby has replayed a commit that is newer than this.
constexpr std::chrono::milliseconds k_fresh_commit{1500};

auto urgent_part(const patroni::sql_check::Evidence& evidence) {
    return std::tuple(evidence.member, evidence.login, evidence.test, evidence.is_read_only,
                      evidence.statistics.commit_wait.is_blocked(),
                      evidence.statistics.connections.is_exhausted());
}

}  // namespace

Writes writes_in(const patroni::sql_check::Evidence& evidence) {
    using patroni::sql_check::LoginResult;
    using patroni::sql_check::TestResult;
    if (evidence.login == LoginResult::server_down || evidence.login == LoginResult::not_ready ||
        evidence.is_read_only == true || evidence.test == TestResult::waited ||
        evidence.test == TestResult::failed) {
        return Writes::refused;
    }
    return evidence.test == TestResult::committed ? Writes::accepted : Writes::unknown;
}

Writes write_sample(const ClusterStatus& status,
                    const std::optional<patroni::sql_check::Evidence>& evidence,
                    bool is_standby_cluster) {
    const Writes writes = patroni::advice::writes_of(status);
    if (writes == Writes::accepted && evidence && evidence->member == status.primary &&
        writes_in(*evidence) == Writes::refused) {
        return Writes::unknown;  // Only the next login can end that outage.
    }
    if (status.has_problem(patroni::problem_kind::no_writable_site)) {
        return Writes::refused;
    }
    return writes == Writes::refused && is_standby_cluster ? Writes::unknown : writes;
}

patroni::sql_check::Evidence with_earlier_facts(patroni::sql_check::Evidence now,
                                                const patroni::sql_check::Evidence& before) {
    if (now.login == patroni::sql_check::LoginResult::unknown && now.member == before.member) {
        now.is_read_only = before.is_read_only;
    }
    return now;
}

bool is_untestable(const patroni::sql_check::Evidence& evidence) {
    const bool is_only_login = evidence.error.empty() && writes_in(evidence) == Writes::unknown;
    return evidence.is_role_unusable || is_only_login;
}

bool differs_urgently(const patroni::sql_check::Evidence& before,
                      const patroni::sql_check::Evidence& now) {
    return urgent_part(before) != urgent_part(now);
}

/// The times of commits are from the primary's clock.
bool has_fresh_commit(const ClusterStatus& status) {
    const patroni::MemberHealth* primary = status.leader();
    if (primary == nullptr) {
        return false;
    }
    const auto clock_lag =
        patroni::observe::notes_of(*primary).clock_lag.value_or(std::chrono::seconds(0));
    return std::ranges::any_of(status.members, [&](const patroni::MemberHealth& member) {
        return member.observed_at && member.replayed_at &&
               member.replayed_at->time > *member.observed_at - clock_lag - k_fresh_commit;
    });
}

}  // namespace console
