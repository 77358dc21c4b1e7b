#include "base/cluster_name.hpp"
#include "base/proxy.hpp"
#include "base/text.hpp"
#include "client_config/known_members.hpp"
#include "entry_points/member_reads.hpp"
#include "patctl/commands/commands.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/failure.hpp"
#include "patctl/render/words.hpp"
#include "patctl/source/cluster_access.hpp"
#include "routing/freshness.hpp"
#include "routing/selection.hpp"

#include <patroni/monitor.hpp>

#include <algorithm>
#include <memory>
#include <mutex>

namespace patctl {
namespace {

using patroni::Result;
using patroni::Selection;
using patroni::Selector;
using std::chrono::milliseconds;
using std::chrono::steady_clock;

/// Long enough to notice that the DCS does not respond, and to query known members.
constexpr milliseconds k_default_limit{2500};

/// For a request whose result only improves the output.
constexpr milliseconds k_short_limit{500};

Selector selector_of(const Options& options, const patroni::ClusterName& cluster) {
    const std::string role =
        options.role.value_or(options.members_named.empty() ? "leader" : "any");
    return {.target = role == "replica"          ? Selector::Target::replica
                      : role == "any"            ? Selector::Target::any
                      : role == "standby-leader" ? Selector::Target::standby_leader
                                                 : Selector::Target::primary,
            .names = options.members_named,
            .or_primary = options.or_primary || options.uri,
            .scope = cluster.scope,
            .group = cluster.group};
}

/// Why the source does not respond, or which other cluster has the same name; usually empty. The
/// thread of the Monitor writes it.
struct SourceError {
    std::mutex mutex;
    std::string reason;
};

std::shared_ptr<SourceError> watch_source(patroni::Monitor& monitor) {
    auto error = std::make_shared<SourceError>();
    monitor.start_events([error](const patroni::TopologyEvent& event) {
        using Kind = patroni::TopologyEvent::Kind;
        if (event.kind == Kind::current || event.kind == Kind::store_lost ||
            event.kind == Kind::store_back) {
            const std::lock_guard lock(error->mutex);
            error->reason = event.why;
            if (event.now->store_lost && !event.why.empty()) {
                error->reason += "; the members that it listed earlier were queried instead";
            }
        }
    });
    return error;
}

/// Waits for a member, and prints at intervals why there is none yet.
Result<Selection> wait_for(patroni::Monitor& monitor, const Selector& selector, milliseconds limit,
                           const Reporter& reporter) {
    const auto begun = steady_clock::now();
    while (true) {
        const auto asked = steady_clock::now();
        const auto left = std::chrono::ceil<milliseconds>(begun + limit - asked);
        try {
            return monitor.select(selector, std::min(left, Reporter::k_progress_interval));
        } catch (const patroni::Failure& failure) {
            // An error before the end of the interval does not depend on time.
            if (left <= Reporter::k_progress_interval ||
                steady_clock::now() - asked < Reporter::k_progress_interval) {
                return failure.error();
            }
            reporter.progress(begun, "waiting: " + failure.error().message);
        }
    }
}

/// In a standby cluster the leader is the standby leader, and `selector` is changed to it.
Result<Selection> select_member(patroni::Monitor& monitor, Selector& selector,
                                const Options& options, const Reporter& reporter) {
    const milliseconds limit =
        options.patience.value_or(options.has_timeout ? options.timeout : k_default_limit);
    auto selection = wait_for(monitor, selector, limit, reporter);
    if (!selection && selection.error().kind == patroni::ErrorKind::unsupported &&
        options.role.value_or("leader") == "leader") {
        selector.target = Selector::Target::standby_leader;
        return wait_for(monitor, selector, limit, reporter);
    }
    return selection;
}

int report_no_member(patroni::Error error, ClusterAccess& access, Terminal& terminal) {
    // Without an endpoint, the error is about the state of the cluster.
    const bool is_timeout = error.kind == patroni::ErrorKind::timeout;
    if (is_timeout && error.endpoint.empty()) {
        return report_failure(refused(error.message), terminal);
    }
    if (is_timeout && error.delivery == patroni::Delivery::answered) {
        error.kind = patroni::ErrorKind::not_found;
    }
    return report_failure(error, terminal, access.source().advice());
}

/// A Monitor selects a member whose PostgreSQL accepts connections, even if its Patroni is hung.
void warn_of_hung_patroni(const patroni::TopologyMember& member, const ResolvedSource& source,
                          Terminal& terminal) {
    if (!member.api || patroni::is_behind_proxy(member.api)) {
        return;
    }
    try {
        patroni::read_member_status(*member.api, source.client, k_short_limit);
    } catch (const patroni::Failure& failure) {
        print_warning(terminal, "Patroni on " + render::safe(member.name) +
                                    " does not respond, but its PostgreSQL accepts connections: " +
                                    to_line(failure.error()));
    }
}

/// Such a replica is selected only if no other member matches.
void warn_of_old_data(const patroni::TopologyMember& member, const Selector& selector,
                      Terminal& terminal) {
    using patroni::routing::ReadRank;
    if (patroni::routing::read_rank(member, selector) > ReadRank::leader) {
        print_warning(
            terminal,
            render::safe(member.name) + " " + patroni::routing::rank_reason(member, selector) +
                (selector.or_primary ? "" : ". To prefer the leader then, add --or-primary"));
    }
}

/// Only its response shows how old the data of a replica is, and a selection needs just one.
std::shared_ptr<const patroni::Topology> with_all_responses(patroni::Monitor& monitor,
                                                            const Selection& selection,
                                                            Selector selector) {
    const auto matching = patroni::routing::matching_members(*selection.topology, selector);
    const auto deadline = steady_clock::now() + k_short_limit;
    for (const patroni::TopologyMember* member : matching) {
        selector.names = {member->name};
        try {
            monitor.select(selector,
                           std::chrono::ceil<milliseconds>(deadline - steady_clock::now()));
        } catch (const patroni::Failure&) {
            continue;  // An unknown age refuses nothing.
        }
    }
    const auto newest = monitor.topology(selector.scope, selector.group);
    return newest ? newest : selection.topology;
}

/// libpq tries the hosts in their order until the role is right, so the URI is correct after a
/// failover.
std::string uri(patroni::Monitor& monitor, const Selection& selection, const Selector& selector,
                bool is_pooler) {
    const auto cluster = selector.target == Selector::Target::primary
                             ? selection.topology
                             : with_all_responses(monitor, selection, selector);
    std::vector<std::string> hosts;
    std::vector<std::string> ips;  // Each can be empty.
    for (const patroni::TopologyMember* member :
         patroni::routing::members_to_try(*cluster, selection.member, selector)) {
        if (const auto& address = is_pooler ? member->pooler : member->postgres) {
            hosts.push_back(address->text());
            ips.push_back(address->ip);
        }
    }
    return "postgresql://" + patroni::joined(hosts, ",") + "/?target_session_attrs=" +
           (selector.target == Selector::Target::primary   ? "read-write"
            : selector.target == Selector::Target::replica ? "prefer-standby"
                                                           : "any") +
           (std::ranges::all_of(ips, &std::string::empty)
                ? ""
                : "&hostaddr=" + patroni::joined(ips, ","));
}

}  // namespace

int run_dsn(const Options& options, Terminal& terminal) {
    if (options.format && is_document(*options.format)) {
        return report_failure(misuse("this command prints one line: it has no JSON or YAML output"),
                              terminal);
    }
    ClusterAccess access(options, terminal);
    const auto name = access.open_cluster();
    if (!name) {
        return report_failure(name.error(), terminal);
    }
    const ResolvedSource& source = access.source();
    patroni::Seeds seeds = source.seeds;
    const auto cluster = patroni::ClusterName::parse(*name);
    seeds.scope = cluster.scope;
    auto known = load_known_members(seeds, terminal.environment);
    if (known.empty() && seeds.scope == source.seeds.scope) {
        known = source.client.known;  // It has the member of the configuration file.
    }
    patroni::Monitor monitor(seeds, {.member_tls = source.client.member_tls,
                                     .known = std::move(known),
                                     .log = source.client.log});
    const auto source_error = watch_source(monitor);
    Options wanted = options;
    if (source.pod) {
        wanted.members_named.push_back(*source.pod);
    }
    // The first state needs a dozen round trips to the API server.
    if (seeds.kind == patroni::Seeds::Kind::kubernetes && !options.has_timeout) {
        wanted.patience = options.patience.value_or(4 * k_default_limit);
    }
    Selector selector = selector_of(wanted, cluster);
    const auto selection = select_member(monitor, selector, wanted, access.reporter());
    if (!selection) {
        return report_no_member(selection.error(), access, terminal);
    }
    save_known_members(seeds, monitor.known(), terminal.environment);
    if (const std::lock_guard lock(source_error->mutex); !source_error->reason.empty()) {
        access.warn_of_unresponsive_source(source_error->reason);
    }
    warn_of_hung_patroni(selection->member, source, terminal);
    warn_of_old_data(selection->member, selector, terminal);
    if (options.pooler && !selection->member.pooler) {
        return report_failure(
            refused(
                patroni::in_quotes(selection->member.name) +
                " has no known pooler. Set postgresql.proxy_address in its patroni.yml, and use "
                "the DCS as the source"),
            terminal);
    }
    const patroni::HostPort& address =
        options.pooler ? *selection->member.pooler : selection->postgres;
    terminal.out(options.uri ? uri(monitor, *selection, selector, options.pooler) + "\n"
                             : "host=" + address.host +
                                   (address.ip.empty() ? "" : " hostaddr=" + address.ip) +
                                   " port=" + std::to_string(address.port) + "\n");
    return exit_done;
}

}  // namespace patctl
