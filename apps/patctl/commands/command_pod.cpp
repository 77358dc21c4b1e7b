// `psql` and `logs`, which hand over to kubectl.
#include "base/cluster_name.hpp"
#include "base/start_program.hpp"
#include "base/text.hpp"
#include "codec/kubectl.hpp"
#include "codec/pod_text.hpp"
#include "patctl/commands/commands.hpp"
#include "patctl/commands/member_for_reads.hpp"
#include "patctl/failure.hpp"
#include "patctl/source/cluster_access.hpp"

#include <algorithm>
#include <chrono>
#include <unistd.h>

namespace patctl {
namespace {

using patroni::PublishedMember;
using patroni::codec::PodAccess;

/// The first state needs a dozen round trips to the API server.
constexpr std::chrono::milliseconds k_selection_limit{10'000};

patroni::Selector read_selector(const std::string& role, const patroni::ClusterName& cluster) {
    using Target = patroni::Selector::Target;
    return {.target = role == "any" ? Target::any : Target::replica,
            .or_primary = false,
            .scope = cluster.scope,
            .group = cluster.group};
}

/// A named member need not be running: its log shows why it is not.
patroni::Result<const PublishedMember*> chosen_member(const patroni::Cluster& cluster,
                                                      const std::vector<std::string>& names,
                                                      const std::string& role) {
    if (names.size() > 1) {
        return misuse("give only one MEMBER");
    }
    const auto found = std::ranges::find_if(cluster.members, [&](const PublishedMember& member) {
        const bool is_leader = cluster.leader == member.name;
        return !names.empty() ? member.name == names.front()
               : role == "replica" || role == "any"
                   ? (role == "any" || !is_leader) && !patroni::codec::is_down(member.pod)
                   : is_leader;
    });
    if (found != cluster.members.end()) {
        return &*found;
    }
    return refused(
        patroni::in_quotes(cluster.scope) + " has no " +
        (!names.empty()     ? "member " + patroni::in_quotes(names.front())
         : role == "leader" ? role
                            : "running " + role) +
        ". Name one of its members: " +
        patroni::escape_untrusted(patroni::joined(cluster.members, ", ", &PublishedMember::name)));
}

patroni::Result<PodAccess> chosen_pod(const Options& options, Terminal& terminal, bool is_session) {
    ClusterAccess access(options, terminal);
    const auto name = access.open_cluster();
    if (!name) {
        return name.error();
    }
    const ResolvedSource& source = access.source();
    if (source.seeds.kind != patroni::Seeds::Kind::kubernetes) {
        return misuse(
            "this command is for Kubernetes. Elsewhere, use psql \"$(patctl dsn)\" or patctl "
            "doctor --ssh");
    }
    const auto found = access.discover(patroni::ClusterName::parse(*name).scope);
    if (!found) {
        return found.error();
    }
    auto names = options.members_named;
    if (source.pod) {
        names.push_back(*source.pod);
    }
    // Of a Citus cluster, the coordinator is the first group.
    const auto has_member = [&](const auto& one) {
        return !names.empty() && patroni::selects_cluster(*name, one.first) &&
               one.second.find(names.front()) != nullptr;
    };
    auto cluster = std::ranges::find_if(found->clusters, has_member);
    cluster = cluster != found->clusters.end() ? cluster : found->clusters.lower_bound(*name);
    if (cluster == found->clusters.end() || !patroni::selects_cluster(*name, cluster->first)) {
        return refused("there is no cluster " + patroni::in_quotes(*name));
    }
    const std::string role = options.role.value_or("leader");
    if (is_session && names.empty() && (role == "replica" || role == "any")) {
        const auto reader = member_for_reads(
            source, read_selector(role, patroni::ClusterName::parse(cluster->first)),
            options.has_timeout ? options.timeout : k_selection_limit);
        if (!reader) {
            return reader.error();
        }
        names.push_back(*reader);
    }
    const auto member = chosen_member(cluster->second, names, role);
    if (!member) {
        return member.error();
    }
    // kubectl would fail obscurely, or wait for a lost node.
    if (const auto& pod = (*member)->pod;
        patroni::codec::is_down(pod) && (is_session || !pod->is_running.has_value())) {
        return refused(patroni::in_quotes((*member)->name) + " " +
                       patroni::codec::pod_problem(*pod));
    }
    return PodAccess(source.seeds, cluster->first, (*member)->name,
                     (*member)->pod.value_or(patroni::Pod()));
}

int hand_over(const PodAccess& pod, PodAccess::Words words, Terminal& terminal) {
    return report_failure(
        patroni::replace_program(std::move(words), patroni::environment_with(pod.variables())),
        terminal);
}

}  // namespace

int run_psql(const Options& options, Terminal& terminal) {
    const auto pod = chosen_pod(options, terminal, true);
    if (!pod) {
        return report_failure(pod.error(), terminal);
    }
    PodAccess::Words psql{"psql", "--username=postgres"};
    psql.insert(psql.end(), options.passed_on.begin(), options.passed_on.end());
    const bool is_interactive = terminal.out_is_terminal && ::isatty(STDIN_FILENO) == 1;
    return hand_over(*pod, pod->exec(psql, {is_interactive ? "-it" : "-i"}), terminal);
}

int run_logs(const Options& options, Terminal& terminal) {
    const auto pod = chosen_pod(options, terminal, false);
    if (!pod) {
        return report_failure(pod.error(), terminal);
    }
    PodAccess::Words words = options.passed_on;
    if (options.follows) {
        words.emplace_back("--follow");
    }
    if (options.previous) {
        words.emplace_back("--previous");
    }
    if (options.tail) {
        words.push_back("--tail=" + *options.tail);
    }
    return hand_over(*pod, pod->logs(words), terminal);
}

}  // namespace patctl
