#include "follow/followed.hpp"

#include "client_config/known_members.hpp"
#include "codec/public_members.hpp"
#include "roster/merge.hpp"

#include <utility>

namespace follow {
namespace {

patroni::MonitorOptions with_access(patroni::MonitorOptions options,
                                    const patroni::ClientOptions& access) {
    options.member_tls = access.member_tls;
    options.known = access.known;
    options.trace = access.trace;
    return options;
}

}  // namespace

Followed::Followed(patroni::Runtime& loop, const patctl::ResolvedSource& source,
                   patroni::MonitorOptions options, patroni::config::Environment of_cache,
                   const patctl::Options& program)
    : runtime(loop),
      seeds(source.seeds),
      environment(std::move(of_cache)),
      monitor(loop, source.seeds, with_access(std::move(options), source.client)),
      reader(loop, monitor, source.seeds, source.client),
      commands(loop, program, environment) {}

void Followed::update_reader() {
    reader.client().remember(monitor.known());
    reader.client().remember(patroni::config::load_known_members(seeds, environment));
}

bool Followed::forget(const std::string& member, const std::string& cluster) {
    if (!reader.client().forget(member, cluster)) {
        return false;
    }
    patroni::config::save_forgotten_members(seeds, reader.client().known(), environment);
    return true;
}

void Followed::drop_cluster(const std::string& scope) {
    patroni::config::remove_known_cluster(seeds, scope, environment);
    auto known = to_roster_state(reader.client().known());
    reader.start_over(to_public(patroni::roster::without_cluster(std::move(known), scope)));
}

}  // namespace follow
