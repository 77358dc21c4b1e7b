#include "follow/followed.hpp"

#include "client_config/known_members.hpp"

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
                   patroni::MonitorOptions options, patroni::config::Environment of_cache)
    : runtime(loop),
      seeds(source.seeds),
      environment(std::move(of_cache)),
      monitor(loop, source.seeds, with_access(std::move(options), source.client)),
      client(loop, source.seeds, source.client),
      records(loop, source.seeds, source.client) {}

void Followed::update_client() {
    client.remember(monitor.known());
    client.remember(patroni::config::load_known_members(seeds, environment));
}

bool Followed::forget(const std::string& member, const std::string& cluster) {
    if (!client.forget(member, cluster)) {
        return false;
    }
    patroni::config::save_forgotten_members(seeds, client.known(), environment);
    return true;
}

}  // namespace follow
