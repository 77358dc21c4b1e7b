// `drain`: moves the leaders away from a host before its maintenance, and prints which members
// remain while the host is down.
#include "advice/candidate_choice.hpp"
#include "advice/cluster_state.hpp"
#include "base/text.hpp"
#include "patctl/change_checks.hpp"
#include "patctl/cluster_changer.hpp"
#include "patctl/commands.hpp"
#include "patctl/console_client.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/failure.hpp"
#include "patctl/file_settings.hpp"
#include "patctl/render/words.hpp"

#include <patroni/diagnosis.hpp>

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

namespace patctl {
namespace {

using patroni::ClusterStatus;
using patroni::MemberHealth;
using patroni::Result;

constexpr std::chrono::milliseconds k_quorum_timeout{6000};

/// A member on the host.
struct LocalMember {
    std::string cluster;  ///< "demo" or "demo/0".
    std::string member;
    bool is_leader = false;
    std::string candidate = {};  ///< The new leader as it was announced; empty: there is none.
};

std::string count_text(std::ptrdiff_t count) {
    return std::to_string(count) + (count == 1 ? " cluster" : " clusters");
}

bool has_failed(const MemberHealth& member) {
    return member.state.find("failed") != std::string::npos;
}

class Drain {
public:
    Drain(const Options& options, Terminal& terminal)
        : options_(options),
          terminal_(terminal),
          access_(options, terminal),
          changer_(options, terminal, access_),
          target_(options.words.at(0)) {}

    int run() {
        if (auto found = find_members(); !found) {
            return changer_.fail(target_, "drain", found.error());
        }
        print_members();
        if (const auto checked = check_quorum(); !checked) {
            return changer_.fail(target_, "drain", checked.error());
        }
        const auto ready = check_clusters();
        if (ready.empty()) {
            return code_;
        }
        if (!options_.dry_run) {
            if (const auto confirmed = changer_.confirm("", false); !confirmed) {
                return report_failure(confirmed.error(), terminal_);
            }
            if (options_.server) {
                suppress_alerts();
            }
        }
        for (const LocalMember& leader : ready) {
            if (!access_.loop().is_cancelled()) {
                code_ = std::max(code_, replace(leader));
            }
        }
        print_result();
        return code_;
    }

private:
    std::ptrdiff_t leader_count() const {
        return std::ranges::count(members_, true, &LocalMember::is_leader);
    }

    void print_members() {
        std::set<std::string> clusters;
        for (const LocalMember& member : members_) {
            clusters.insert(member.cluster);
        }
        const auto leaders = leader_count();
        reporter_.say(
            render::safe(target_) +
            (leaders == 0 ? " has no leader" : " has the leader of " + count_text(leaders)) +
            (std::ssize(clusters) > leaders
                 ? ", and only replicas of " + count_text(std::ssize(clusters) - leaders)
                 : std::string()) +
            "\n");
        const patroni::Seeds& seeds = access_.source().seeds;
        if (seeds.kind == patroni::Seeds::Kind::kubernetes && seeds.name_space != "*") {
            std::string_view names = seeds.name_space;
            names.remove_suffix(names.ends_with(',') ? 1 : 0);
            reporter_.warn("", "only clusters in namespace " + render::safe(names) +
                                   " were checked. For others, use -A or -n A,B");
        }
        if (!skipped_.empty()) {
            reporter_.warn("", "leaders of other clusters stay on this host: " +
                                   patroni::joined(skipped_, ", ", &render::safe));
        }
    }

    /// Without a quorum, Patroni demotes the primaries of all clusters in this DCS. In Kubernetes,
    /// the DCS belongs to the control plane.
    Result<void> check_quorum() {
        using State = patroni::QuorumForecast::State;
        const ResolvedSource& source = access_.source();
        if (source.seeds.kind == patroni::Seeds::Kind::kubernetes || local_hosts_.empty()) {
            return {};
        }
        const auto forecast =
            patroni::forecast_quorum(source.seeds, {local_hosts_.begin(), local_hosts_.end()},
                                     {.timeout = std::min(options_.timeout, k_quorum_timeout),
                                      .trace = source.client.trace});
        const std::string text = "while " + render::safe(target_) + " is down, " + forecast.message;
        const bool stops_other_hosts = !std::ranges::includes(local_hosts_, managed_hosts_);
        if (forecast.state == State::lost && stops_other_hosts && !options_.anyway) {
            return refused(text +
                           ". Patroni then demotes the primaries. Repair or add a node of etcd "
                           "first, or pause the clusters. --anyway skips this check");
        }
        if (forecast.state == State::kept) {
            reporter_.say("  " + text + "\n");
        } else if (forecast.state != State::unaffected) {
            reporter_.warn("", text);
        }
        return {};
    }

    /// Returns the leaders that can be replaced. A refusal does not stop the other clusters.
    std::vector<LocalMember> check_clusters() {
        std::vector<LocalMember> ready;
        std::set<std::string> refused;
        for (LocalMember& member : members_) {
            if (refused.contains(member.cluster)) {
                continue;
            }
            if (const auto checked = check_cluster(member); !checked) {
                refused.insert(member.cluster);
                code_ = std::max(code_, changer_.fail(member.cluster, "drain", checked.error()));
            } else if (member.is_leader) {
                ready.push_back(member);
            }
        }
        return ready;
    }

    /// True if the user selected this cluster; without SCOPE, all are.
    bool is_selected(const std::string& cluster) const {
        return is_wanted(cluster, options_) &&
               (!options_.group || cluster.ends_with("/" + std::to_string(*options_.group)));
    }

    /// True if SCOPE or the configuration file names this cluster.
    bool is_named(const std::string& cluster) const {
        return !named_.empty() && (cluster == named_ || cluster.starts_with(named_ + "/"));
    }

    /// True if the member has the name `target_`, or is on that host. If the named cluster has a
    /// member `target_`, then in the other clusters it means the host of that member.
    template <class Member>
    bool is_local(const std::string& cluster, const Member& member,
                  const std::optional<patroni::Origin>& api) const {
        const bool is_other = !hosts_.empty() && !is_named(cluster);
        const auto is_host = [&](const std::string& host) {
            return host == target_ || (is_other && hosts_.contains(host));
        };
        return (member.name == target_ && !is_other) ||
               (member.postgres && is_host(member.postgres->host)) ||
               (api && (is_host(api->address.host) || on_node_.contains(api->address)));
    }
    bool is_local(const std::string& cluster, const MemberHealth& member) const {
        return is_local(cluster, member, member.discovered.api);
    }

    /// In Kubernetes, a host is a node, but members have the addresses of their pods. Returns why
    /// there is no such node; empty: there is one.
    std::string find_node() {
        patroni::Seeds seeds = access_.source().seeds;
        seeds.kubernetes.node = target_;
        patroni::ClientOptions client = access_.source().client;
        client.known = {};  // They can be on other nodes.
        try {
            for (const auto& member :
                 patroni::Client(seeds, client).discover(options_.timeout).members) {
                if (member.api) {
                    on_node_.insert(member.api->address);
                }
            }
            return {};
        } catch (const patroni::Failure& failure) {
            if (failure.error().kind != patroni::ErrorKind::not_found &&
                failure.error().kind != patroni::ErrorKind::unauthorized) {
                throw;
            }
            return failure.error().message;
        }
    }

    Result<void> find_members() {
        auto opened = access_.open_all();
        if (!opened) {
            return std::move(opened).error();
        }
        named_ = *std::move(opened);
        if (auto prepared = changer_.prepare(); !prepared) {
            return prepared;
        }
        const auto& seeds = access_.source().seeds;
        const bool is_kubernetes = seeds.kind == patroni::Seeds::Kind::kubernetes;
        const std::string node_error = is_kubernetes ? find_node() : "";
        is_known_ = is_kubernetes && node_error.empty();
        patroni::Client client(seeds, access_.source().client);
        if (!is_store(seeds.kind)) {
            find_reported_members(client);
        } else if (auto found = find_published_members(client); !found) {
            return found;
        }
        return is_known_ ? Result<void>()
                         : misuse("there is no member and no host " + render::safe(target_) + "; " +
                                  (node_error.empty() ? "" : node_error + "; ") +
                                  "the members are: " + render::safe(patroni::joined(names_)));
    }

    Result<void> find_published_members(patroni::Client& client) {
        const auto found = client.discover(options_.timeout);
        if (found.is_remembered) {
            return refused("the DCS does not respond, so the leaders on " + render::safe(target_) +
                           " are unknown: " + found.problems.front().message);
        }
        for (const auto& [name, cluster] : found.clusters) {
            const auto* member = is_named(name) ? cluster.find(target_) : nullptr;
            if (member != nullptr && member->api) {
                hosts_.insert(member->api->address.host);
            }
            if (member != nullptr && member->postgres) {
                hosts_.insert(member->postgres->host);
            }
        }
        for (const auto& [name, cluster] : found.clusters) {
            for (const auto& member : cluster.members) {
                const bool is_on_host = is_local(name, member, member.api);
                const bool is_leader = cluster.leader == member.name;
                add(name, member.name, is_on_host, is_leader);
                if (is_on_host) {
                    add_local_host(member, member.api);
                } else if (cluster.paused != true && member.api) {
                    managed_hosts_.insert(member.api->address.host);
                }
                if (is_on_host && is_leader && !is_selected(name)) {
                    skipped_.insert(name);
                }
            }
            for (const auto& member : cluster.gone) {
                if (is_local(name, member, member.api) && is_selected(name)) {
                    is_known_ = true;
                    members_.push_back({name, member.name});
                    add_local_host(member, member.api);
                }
            }
        }
        return {};
    }

    /// Without a DCS, only the members of one cluster are known.
    void find_reported_members(patroni::Client& client) {
        reporter_.warn("", "other clusters with a primary on " + render::safe(target_) +
                               " are not listed, because the source is not a DCS");
        for (const auto& cluster : client.status(options_.timeout).clusters) {
            for (const auto& member : cluster.members) {
                if (is_local(cluster.scope, member)) {
                    add_local_host(member, member.discovered.api);
                }
                // A hung member can still hold the leader lock.
                add(cluster.scope, member.name, is_local(cluster.scope, member),
                    cluster.is_led_by(member.name) || cluster.lock_holder == member.name);
            }
        }
    }

    template <class Member>
    void add_local_host(const Member& member, const std::optional<patroni::Origin>& api) {
        if (api) {
            local_hosts_.insert(api->address.host);
        }
        if (member.postgres) {
            local_hosts_.insert(member.postgres->host);
        }
    }

    void add(const std::string& cluster, const std::string& member, bool is_on_host,
             bool is_leader) {
        names_.insert(member);
        is_known_ = is_known_ || is_on_host;
        if (is_on_host && is_selected(cluster)) {
            members_.push_back({cluster, member, is_leader});
        }
    }

    /// Prints the new leader, the costs, and the members that remain. `refused` if commits would be
    /// blocked, or if there is no other candidate.
    Result<void> check_cluster(LocalMember& local) {
        const auto now = access_.status(local.cluster);
        if (!now) {
            return now.error();
        }
        if (const auto leader = patroni::advice::check_leader(*now); !leader) {
            if (!local.is_leader && is_led_elsewhere(local.cluster, *now)) {
                reporter_.warn(local.cluster, "its leader " + render::safe(*now->lock_holder) +
                                                  " is on another host and does not respond, so "
                                                  "the state of the others is unknown");
                return {};
            }
            return refused(render::safe(local.cluster) + ": " + leader.error().message);
        }
        is_paused_ = is_paused_ || now->paused == true;
        std::string refusal;
        if (local.is_leader) {
            if (options_.announced && now->paused == true) {
                return refused(std::string(k_not_announced_when_paused));
            }
            refusal = choose_new_leader(local);
        }
        if (auto checked = check_remaining_members(local, *now); !checked) {
            return checked;
        }
        reporter_.warn(now->scope, maintenance_risks(*now, is_store(access_.source().seeds.kind)));
        if (!refusal.empty()) {
            return refused(render::safe(local.cluster) + ": " + refusal);
        }
        return local.is_leader ? check_switchover(local, *now) : check_reboot(local, *now);
    }

    /// For a leader, this is a part of the checks of its switchover.
    Result<void> check_reboot(const LocalMember& local, const ClusterStatus& now) {
        const auto warnings =
            check_files_of({local.member}, now, terminal_.environment, options_.anyway);
        if (!warnings) {
            return warnings.error();
        }
        reporter_.warn(local.cluster, *warnings);
        return {};
    }

    /// Returns why there is no candidate; empty: there is one.
    std::string choose_new_leader(LocalMember& local) {
        const auto candidate = await_other_candidate(local.cluster);
        reporter_.say("  " + render::safe(local.cluster) + ": from " + render::safe(local.member) +
                      (candidate ? " to " + render::safe(candidate->name)
                                 : "; " + candidate.error().message) +
                      "\n");
        if (!candidate) {
            return candidate.error().message;
        }
        local.candidate = candidate->name;
        reporter_.warn(local.cluster, "writes are interrupted for a few seconds");
        return "";
    }

    Result<MemberHealth> await_other_candidate(const std::string& cluster) {
        return access_.await_candidate(
            cluster, [&](const MemberHealth& member) { return !is_local(cluster, member); });
    }

    Result<void> check_remaining_members(const LocalMember& local, const ClusterStatus& now) {
        const auto warn = [&](const std::string& text) { reporter_.warn(local.cluster, text); };
        const std::string host = render::safe(target_);
        const std::string leader = local.is_leader ? local.candidate : now.leader()->name;
        const auto copies = std::ranges::count_if(now.members, [&](const auto& member) {
            return member.healthy && !is_local(local.cluster, member) && member.name != leader;
        });
        if (copies == 0 && now.sync && now.sync->strict) {
            return refused(
                render::safe(local.cluster) + ": while " + host +
                " is down there is no standby, and synchronous_mode_strict then blocks all "
                "commits");
        }
        for (const patroni::ClusterProblem& problem : now.problems) {
            if (problem.severity == patroni::Severity::critical) {
                warn(render::safe(patroni::trim(problem.member + " " + problem.message)));
            }
        }
        for (const MemberHealth& member : now.members) {
            if (!member.healthy && !is_local(local.cluster, member)) {
                warn(render::safe(member.name) + " is unhealthy");
            }
        }
        const MemberHealth* remaining_leader = now.find(leader);
        if (std::ranges::all_of(
                now.members, [&](const auto& member) { return is_local(local.cluster, member); })) {
            warn("all members are on " + host + ": while it is down, so is the cluster");
        } else if (copies == 0 && remaining_leader != nullptr &&
                   !is_local(local.cluster, *remaining_leader)) {
            warn("while " + host + " is down, " + render::safe(leader) +
                 " has the only copy of the data");
        } else if (!local.is_leader) {
            reporter_.say("  " + render::safe(local.cluster) + ": " + render::safe(leader) +
                          " stays leader, with " + std::to_string(copies) +
                          " other healthy replica" + (copies == 1 ? "" : "s") + "\n");
        }
        return {};
    }

    Result<void> check_switchover(const LocalMember& local, const ClusterStatus& now) {
        const MemberHealth* candidate = now.find(local.candidate);
        if (candidate == nullptr) {
            return {};
        }
        const auto stopping = patroni::advice::standby_with_lower_limits(now, *candidate);
        if (!stopping.empty()) {
            reporter_.warn(local.cluster, render::safe(stopping) +
                                              " needs a restart to raise its limits to those of " +
                                              render::safe(local.candidate) +
                                              ", and will stop when that becomes leader");
        }
        const auto warnings = changer_.warnings(
            local.cluster, now,
            patroni::SwitchLeader{.leader = local.member, .candidate = local.candidate});
        if (!warnings) {
            return warnings.error();
        }
        reporter_.warn(local.cluster, *warnings);
        return {};
    }

    /// True if the lock holder is on another host and no member can be reached from here. If other
    /// members respond, the lock holder itself may have failed, and a drain could remove the only
    /// failover candidate.
    bool is_led_elsewhere(const std::string& name, const ClusterStatus& cluster) const {
        const MemberHealth* holder = cluster.find(cluster.lock_holder.value_or(""));
        return holder != nullptr && !is_local(name, *holder) &&
               cluster.verdict == patroni::Verdict::unknown &&
               std::ranges::none_of(cluster.members, &patroni::advice::is_responding);
    }

    int replace(const LocalMember& old) {
        // Another switchover may be in progress.
        const auto now = access_.settle(old.cluster, [](const ClusterStatus& seen) {
            const auto leader = patroni::advice::check_leader(seen);
            return leader ? std::nullopt : std::optional(leader.error().message);
        });
        if (!now) {
            return fail(old, to_line(now.error()));
        }
        if (const auto leader = patroni::advice::check_leader(*now); !leader) {
            return fail(old, leader.error().message);
        }
        if (!now->is_led_by(old.member)) {
            reporter_.say(render::safe(old.cluster) + ": " + render::safe(now->leader()->name) +
                          " is already the leader\n");
            moved_.push_back(old);
            return await_replica(old);
        }
        auto candidate = patroni::advice::choose_candidate(
            *now, [&](const MemberHealth& member) { return member.name == old.candidate; });
        candidate = candidate ? candidate : await_other_candidate(old.cluster);
        if (!candidate) {
            return fail(old, candidate.error().message);
        }
        if (const std::string reason = unsafe_restart_reason(old, *now); !reason.empty()) {
            return fail(old, reason);
        }
        is_synchronous_ = is_synchronous_ || now->sync.has_value();
        const int code = changer_.run_step(
            old.cluster, "drain", old.cluster,
            patroni::SwitchLeader{.leader = old.member, .candidate = candidate->name});
        if (changer_.has_lost_commits()) {
            moved_.push_back(old);
        }
        if (code != exit_done) {
            is_uncertain_ = is_uncertain_ || code == exit_unknown;
            return code;
        }
        moved_.push_back(old);
        return options_.dry_run || options_.no_wait ? exit_done : await_replica(old);
    }

    int fail(const LocalMember& old, const std::string& reason) {
        return changer_.fail(old.cluster, "drain",
                             refused(render::safe(old.cluster) + ": " + reason));
    }

    /// The switchover restarts the old leader with its pending settings. They can be the reason why
    /// another member is down.
    std::string unsafe_restart_reason(const LocalMember& old, const ClusterStatus& now) const {
        const MemberHealth* member = now.find(old.member);
        const auto down = std::ranges::find_if(now.members, [&](const MemberHealth& other) {
            return other.has_reason("not_running") && !is_local(old.cluster, other);
        });
        return member != nullptr && member->pending_restart == true && down != now.members.end()
                   ? "PostgreSQL on " + render::safe(down->name) + " is stopped, and " +
                         render::safe(old.member) + " would restart with new settings. Repair " +
                         render::safe(down->name) + " first"
                   : "";
    }

    /// Waits until the old leader is running as a replica: otherwise the cluster has one copy less.
    int await_replica(const LocalMember& old) {
        const auto now = access_.await(old.cluster, [&](const ClusterStatus& cluster) {
            const MemberHealth* member = cluster.find(old.member);
            return member != nullptr && patroni::advice::is_responding(*member) &&
                           (member->state == "running" || has_failed(*member))
                       ? std::nullopt
                       : std::optional(render::safe(old.member) + " is not a replica yet");
        });
        const MemberHealth* member = now ? now->find(old.member) : nullptr;
        if (member != nullptr && !has_failed(*member)) {
            return exit_done;
        }
        terminal_.err("patctl: " + render::safe(old.cluster) + ": " + render::safe(old.member) +
                      " is no longer the leader, but is not running as a replica" +
                      (member != nullptr ? ": " + render::safe(member->state) : "") + "\n");
        return exit_failed;
    }

    /// The host will be down on purpose.
    void suppress_alerts() {
        constexpr std::chrono::hours k_maintenance{1};
        for (const LocalMember& member : members_) {
            const auto until = silence(options_, terminal_, options_.peer_token_file.value_or(""),
                                       member.cluster, member.member, k_maintenance);
            if (!until) {
                reporter_.warn(member.cluster, "alerts were not suppressed in the console: " +
                                                   to_line(until.error()));
            }
        }
    }

    void print_result() const {
        if (options_.dry_run) {
            return reporter_.say("nothing was changed (--dry-run)\n");
        }
        const auto left = leader_count() - std::ssize(moved_);
        const std::string leaders = " the leader of " + count_text(left);
        reporter_.say(render::safe(target_) +
                      (is_uncertain_ ? " may still have" + leaders + ". Check it:  patctl status" +
                                           access_.source().described
                       : left == 0 ? " no longer has a leader"
                                   : " still has" + leaders) +
                      "\n");
        if (moved_.empty()) {
            return;
        }
        reporter_.say(
            std::string(is_paused_
                            ? ""
                            : "! While its members are running, Patroni may promote them after a "
                              "failure. The nofailover tag prevents that.\n") +
            "To switch back" +
            std::string(is_synchronous_ ? ", once the member is a synchronous standby" : "") +
            ":\n");
        for (const LocalMember& old : moved_) {
            reporter_.say("  " + access_.command_line("switchover", old.cluster) + " --candidate " +
                          patroni::shell_word(old.member) +
                          (options_.announced ? " --announce" : "") + "\n");
        }
    }

    const Options& options_;
    Terminal& terminal_;
    ClusterAccess access_;
    ClusterChanger changer_;
    Reporter& reporter_ = access_.reporter();
    std::string target_;                   ///< A host, a member or a Kubernetes node.
    std::string named_;                    ///< The cluster that the user named; empty: none.
    std::set<std::string> hosts_;          ///< Of the member `target_` in that cluster.
    std::set<patroni::HostPort> on_node_;  ///< REST APIs of the members on the node `target_`.
    std::set<std::string> local_hosts_;    ///< Names and addresses of the drained host.
    std::set<std::string> managed_hosts_;  ///< Of the other members, unless they are paused.
    std::set<std::string> names_;          ///< All members.
    bool is_known_ = false;                ///< `target_` exists.
    std::vector<LocalMember> members_;
    std::set<std::string> skipped_;  ///< Other clusters whose leader is on the host.
    std::vector<LocalMember> moved_;
    bool is_paused_ = false;       ///< At least one cluster is.
    bool is_uncertain_ = false;    ///< The result of a switchover is unknown.
    bool is_synchronous_ = false;  ///< At least one cluster is.
    int code_ = exit_done;         ///< The worst of all clusters.
};

}  // namespace

int run_drain(const Options& options, Terminal& terminal) {
    if (options.announced && options.no_wait) {
        return report_failure(
            misuse("--no-wait cannot be used with --announce: the host has the leader until "
                   "the announced switchover is done"),
            terminal);
    }
    try {
        return Drain(options, terminal).run();
    } catch (const patroni::Failure& failure) {
        return report_failure(failure.error(), terminal);
    }
}

}  // namespace patctl
