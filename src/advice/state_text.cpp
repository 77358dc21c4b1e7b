#include "advice/state_text.hpp"

#include "advice/cluster_state.hpp"
#include "base/byte_size.hpp"
#include "base/text.hpp"

#include <algorithm>

namespace patroni::advice {

std::string missing_wal_text(const MemberHealth& member) {
    const std::string replay = member.replays_late()
                                   ? ", and must replay " + byte_size_text(member.bytes_to_replay())
                                   : "";
    if (!member.lag_bytes) {
        return "has an unknown lag" + replay;
    }
    const bool is_live = member.lag_source == FactSource::live;
    const std::string size = byte_size_text(*member.lag_bytes);
    return (*member.lag_bytes == 0
                ? (is_live ? "has all WAL" : "may be missing writes after the leader's last report")
                : "is " + size + " behind" +
                      (is_live ? ""
                               : " the leader's last report, and may be missing later writes")) +
           replay;
}

std::string verdict_text(Verdict verdict) {
    std::string text(to_string(verdict));
    for (char& c : text) {
        c = c == '_' ? ' ' : static_cast<char>(c - 'a' + 'A');
    }
    return text;
}

std::string ineligible_reasons(const ClusterStatus& cluster, const MemberHealth* candidate) {
    std::vector<std::string> reasons;
    for (const auto* member : cluster.successors()) {
        if (!member->obstacle.empty() && (candidate == nullptr || candidate == member)) {
            reasons.push_back(escape_untrusted(member->name) + " " +
                              escape_untrusted(member->obstacle));
        }
    }
    if (reasons.empty() && candidate != nullptr && candidate->has_reason(problem_kind::lagging)) {
        return escape_untrusted(candidate->name) + " " + missing_wal_text(*candidate);
    }
    return reasons.empty() ? "there is no synchronous standby" : joined(reasons, "; ");
}

std::string late_replay_line(const MemberHealth& member) {
    return escape_untrusted(member.name) + " must replay " +
           byte_size_text(member.bytes_to_replay()) +
           " of WAL before it accepts writes. Long queries there can block that";
}

std::string starting_line(const ClusterStatus& cluster) {
    const auto* leader = cluster.starting_leader();
    if (leader == nullptr) {
        return {};
    }
    if (cluster.paused == true) {
        return is_starting(*leader) ? "Wait for " + escape_untrusted(leader->name) : "";
    }
    const auto timeout = cluster.primary_start_timeout.count();
    return timeout == 0 && std::ranges::any_of(cluster.members, &MemberHealth::takes_over)
               ? "Wait for the automatic failover"
               : "Wait for " + escape_untrusted(leader->name) +
                     (timeout > 0 ? ", up to " + std::to_string(timeout) + " s" : "") +
                     ". A manual failover now would also wait for this start";
}

std::string fencing_line(const std::string& member) {
    return escape_untrusted(member) +
           " does not report its state, and its PostgreSQL may still accept writes, which are "
           "lost. "
           "Make sure it is stopped";
}

std::vector<std::string> fencing_lines(const ClusterStatus& cluster) {
    std::vector<std::string> lines;
    for (const auto& problem : cluster.problems) {
        if (problem.kind == problem_kind::unfenced_leader) {
            lines.push_back(escape_untrusted(problem.member) + " " +
                            escape_untrusted(problem.message));
        } else if (problem.kind == problem_kind::leader_unseen && problem.member.empty()) {
            lines.push_back(
                escape_untrusted(problem.message));  // The paused cluster has no lock holder.
        } else if (const auto* member = cluster.find(problem.member);
                   (problem.kind == problem_kind::leader_unseen ||
                    problem.kind == problem_kind::tls_failed) &&
                   member != nullptr && member->postgres_listens != false) {
            lines.push_back(
                escape_untrusted(problem.member) +
                " does not report its state, and its PostgreSQL may still accept writes. They "
                "are lost when another member becomes leader");
        }
    }
    return lines;
}

std::string lock_mismatch(const ClusterStatus& cluster) {
    const MemberHealth* leader = cluster.leader();
    if (leader == nullptr || cluster.lock_source == FactSource::none ||
        cluster.lock_holder == leader->name) {
        return {};
    }
    return escape_untrusted(leader->name) + " is running as " +
           (cluster.standby_leader ? "standby leader" : "primary") +
           (cluster.lock_holder
                ? ", but " + escape_untrusted(*cluster.lock_holder) + " has the leader lock"
                : " without the leader lock");
}

std::string state_changes(const Cluster& before, const Cluster& now) {
    std::vector<std::string> words;
    if (before.leader != now.leader) {
        words.push_back(now.leader ? escape_untrusted(*now.leader) + " holds the leader lock"
                                   : escape_untrusted(*before.leader) +
                                         " no longer holds the leader lock");
    }
    for (const PublishedMember& member : now.members) {
        const PublishedMember* old = before.find(member.name);
        if (old != nullptr &&
            (old->role_reported != member.role_reported || old->state != member.state)) {
            words.push_back(escape_untrusted(member.name) + " " +
                            escape_untrusted(member.role_reported) + ", " +
                            escape_untrusted(member.state));
        }
    }
    return joined(words, "; ");
}

std::string pending_restart_text(const MemberHealth& member) {
    std::string text = "restart pending";
    const auto* settings = member.pending_restart_reason.if_object();
    for (std::size_t i = 0; settings != nullptr && i < settings->size(); ++i) {
        const auto& [name, change] = (*settings)[i];
        const auto value = [&values = change](std::string_view key) {
            const auto* found = values.find(key);
            const auto* word = found != nullptr ? found->if_string() : nullptr;
            return word == nullptr ? "?" : word->empty() ? "''" : escape_untrusted(*word);
        };
        text += (i == 0 ? ": " : ", ") + escape_untrusted(name) + " " + value("old_value") +
                " -> " + value("new_value");
    }
    return text;
}

}  // namespace patroni::advice
