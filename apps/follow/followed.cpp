#include "follow/followed.hpp"

#include "client_config/cache_files.hpp"
#include "client_config/known_members.hpp"
#include "codec/roster_types.hpp"
#include "monitor/monitor_impl.hpp"

#include <utility>

namespace follow {
namespace {

patroni::MonitorOptions with_access(patroni::MonitorOptions options,
                                    const patroni::ClientOptions& access) {
    options.member_tls = access.member_tls;
    options.known = access.known;
    options.log = access.log;
    return options;
}

std::unique_ptr<ReadThread> reads_of(patroni::Runtime& loop, const patctl::ResolvedSource& source,
                                     patroni::Monitor& monitor) {
    if (!patroni::RosterReads::supports(source.seeds.kind)) {
        return nullptr;
    }
    return std::make_unique<ReadThread>(
        loop, source.seeds, impl_of(monitor)->roster(),
        patroni::MemberOptions{.tls = source.client.member_tls, .log = source.client.log});
}

}  // namespace

Followed::Followed(patroni::Runtime& loop, const patctl::ResolvedSource& source,
                   patroni::MonitorOptions options, patroni::client_config::Environment of_cache,
                   const patctl::Options& program)
    : runtime(loop),
      seeds(source.seeds),
      environment(std::move(of_cache)),
      monitor(loop, source.seeds, with_access(std::move(options), source.client)),
      records(monitor, source.client),
      commands(loop, with_memory(program), environment, reads_of(loop, source, monitor)) {
    impl_of(monitor)->set_status_options(source.client);
}

void Followed::read_cache() {
    const auto changed_at = patroni::client_config::last_change_of_cache(environment);
    if (!changed_at || changed_at != std::exchange(read_cache_of, changed_at)) {
        monitor.remember(patroni::client_config::load_known_members(seeds, environment));
    }
}

bool Followed::forget_member(const std::string& member, const std::string& cluster) {
    if (!monitor.forget_member(member, cluster)) {
        return false;
    }
    patroni::client_config::save_forgotten_members(seeds, monitor.known(), environment);
    return true;
}

patctl::Options Followed::with_memory(patctl::Options program) {
    if (seeds.kind == patroni::Seeds::Kind::registrator) {
        program.known_containers = [roster = impl_of(monitor)->roster()](const std::string& scope) {
            return to_known(roster->known_for(scope));
        };
    }
    return program;
}

}  // namespace follow
