#include "report/standby_progress.hpp"

#include "base/text.hpp"
#include "cluster_settings/member_tags.hpp"
#include "observe/member_kind.hpp"
#include "observe/member_notes.hpp"
#include "observe/wal_position.hpp"
#include "report/analysis/severity.hpp"

namespace patroni::report {

bool is_only_stalled(const MemberHealth& member) {
    return observe::notes_of(member).receipt == observe::Movement::stands_still &&
           !observe::is_sync(member.role) && member.reasons.size() == 1 &&
           member.has_reason(problem_kind::not_streaming);
}

bool has_lost_stream(const MemberHealth& member) {
    return observe::notes_of(member).is_waiting ||
           (member.has_reason(problem_kind::not_streaming) && !is_only_stalled(member));
}

bool may_receive_wal(const MemberHealth& member) {
    return (member.healthy || is_only_stalled(member)) && !observe::notes_of(member).is_waiting;
}

bool lacks_wal(const MemberHealth& member, const ClusterStatus& cluster) {
    const MemberHealth* leader = cluster.leader();
    const auto target =
        leader != nullptr ? observe::position_of(observe::last_position(*leader)) : std::nullopt;
    const bool should_stream =
        may_receive_wal(member) && !cluster_settings::is_archive_replica(member.tags);
    return target && should_stream &&
           !observe::has_caught_up(observe::position_of(observe::last_position(member)), *target);
}

std::string paused_promotion(const MemberHealth& member) {
    const std::int64_t version = member.server_version.value_or(130000);
    if (member.replay_paused != true || version >= 130000) {
        return {};
    }
    return "the replay of " + escape_untrusted(member.name) +
           " is paused, so its promotion does not end until you run " +
           (version < 100000 ? "pg_xlog_replay_resume()" : "pg_wal_replay_resume()") + " there";
}

void mark_stalled(MemberHealth& member, ClusterStatus& cluster) {
    observe::MemberNotes notes = observe::notes_of(member);
    notes.is_stalled = true;
    observe::set_notes(member, std::move(notes));
    member.takes_over_without_loss = false;
    add_late_reason(member, cluster, problem_kind::not_streaming,
                    "seems to be streaming, but receives no WAL although the leader has more");
}

}  // namespace patroni::report
