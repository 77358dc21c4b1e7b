#include "advice/state_text.hpp"

#include "advice/cluster_state.hpp"
#include "base/byte_size.hpp"
#include "base/text.hpp"
#include "observe/member_notes.hpp"

#include <algorithm>
#include <utility>

namespace patroni::advice {
namespace {

std::string receive_lag_text(const MemberHealth& member) {
    if (!member.lag_bytes) {
        return "has an unknown lag";
    }
    const bool is_live = member.lag_source == FactSource::live;
    if (*member.lag_bytes == 0) {
        return is_live ? "has all WAL" : "may be missing writes after the leader's last report";
    }
    const std::string behind = "is " + byte_size_text(*member.lag_bytes) + " behind";
    return is_live ? behind : behind + " the leader's last report, and may be missing later writes";
}

/// Empty if the problem is no reason to suspect a running primary.
std::string fencing_line_of(const ClusterStatus& cluster, const ClusterProblem& problem) {
    const MemberHealth* member = cluster.find(problem.member);
    const bool still_listens = problem.kind == problem_kind::former_leader_unseen &&
                               member != nullptr &&
                               observe::notes_of(*member).postgres_refuses_logins;
    if (problem.kind == problem_kind::unfenced_leader || still_listens) {
        return escape_untrusted(problem.member) + " " + escape_untrusted(problem.message);
    }
    if (problem.kind == problem_kind::leader_unseen && problem.member.empty()) {
        return escape_untrusted(problem.message);  // The paused cluster has no lock holder.
    }
    if (problem.kind != problem_kind::leader_unseen && problem.kind != problem_kind::tls_failed) {
        return "";
    }
    if (member == nullptr || member->postgres_listens == false) {
        return "";
    }
    return escape_untrusted(problem.member) +
           " does not report its state, and its PostgreSQL may still accept writes. They are lost "
           "when another member becomes leader";
}

/// `key` is "old_value" or "new_value".
std::string pending_value(const Value& change, std::string_view key) {
    const Value* value = change.find(key);
    if (value == nullptr || value->if_string() == nullptr) {
        return "?";
    }
    return value->if_string()->empty() ? "''" : escape_untrusted(*value->if_string());
}

}  // namespace

std::string missing_wal_text(const MemberHealth& member) {
    std::string text = receive_lag_text(member);
    if (member.replays_late()) {
        text += ", and must replay " + byte_size_text(member.bytes_to_replay());
    }
    return text;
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
    if (timeout == 0 && std::ranges::any_of(cluster.members, &MemberHealth::takes_over)) {
        return "Wait for the automatic failover";
    }
    std::string line = "Wait for " + escape_untrusted(leader->name);
    if (timeout > 0) {
        line += ", up to " + std::to_string(timeout) + " s for each start";
    }
    return line + ". A manual failover now would also wait for this start";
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
        if (std::string line = fencing_line_of(cluster, problem); !line.empty()) {
            lines.push_back(std::move(line));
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
    const std::string role = cluster.standby_leader ? "standby leader" : "primary";
    const std::string running = escape_untrusted(leader->name) + " is running as " + role;
    if (!cluster.lock_holder) {
        return running + " without the leader lock";
    }
    return running + ", but " + escape_untrusted(*cluster.lock_holder) + " has the leader lock";
}

std::string state_changes(const Cluster& before, const Cluster& now) {
    std::vector<std::string> words;
    if (now.leader && now.leader != before.leader) {
        words.push_back(escape_untrusted(*now.leader) + " holds the leader lock");
    } else if (!now.leader && before.leader) {
        words.push_back(escape_untrusted(*before.leader) + " no longer holds the leader lock");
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

std::string partner_text(const PartnerStatus& partner) {
    const std::string name = "the partner " + in_quotes(partner.scope);
    if (partner.lag_bytes == 0U) {
        return "the standby leader has all WAL that " + name + " last reported";
    }
    if (partner.lag_bytes) {
        return "the standby leader is " + byte_size_text(*partner.lag_bytes) + " behind " + name;
    }
    if (!partner.has_primary) {
        return "it is unknown whether " + name + " accepts writes";
    }
    return name + (*partner.has_primary ? " has a primary" : " is a standby cluster");
}

std::string pending_restart_text(const MemberHealth& member) {
    const auto* settings = member.pending_restart_reason.if_object();
    if (settings == nullptr || settings->empty()) {
        return "restart pending";
    }
    return "restart pending: " + joined(*settings, ", ", [](const Value::Field& setting) {
               const auto& [name, change] = setting;
               return escape_untrusted(name) + " " + pending_value(change, "old_value") + " -> " +
                      pending_value(change, "new_value");
           });
}

std::string evidence_text(WriteEvidence evidence) {
    switch (evidence) {
        case WriteEvidence::test_write:
            return "has committed a test write";
        case WriteEvidence::login:
            return "responds to SQL";
        case WriteEvidence::patroni:
            break;
    }
    return "is running";
}

std::string unchecked_text(const ClusterStatus& cluster) {
    const bool hides_setting = std::ranges::count(cluster.unchecked, problem_kind::read_only) > 0;
    return "Unknown with this login: " + joined(cluster.unchecked) +
           ". Use a role with pg_monitor" +
           (hides_setting ? " that does not set default_transaction_read_only" : "");
}

}  // namespace patroni::advice
