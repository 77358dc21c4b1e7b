#include "change_steps/read_partners.hpp"

#include "base/deadline_after.hpp"
#include "base/operation_of.hpp"
#include "codec/partnerships.hpp"
#include "codec/source_name.hpp"
#include "entry_points/call_loop.hpp"
#include "entry_points/shared_store.hpp"
#include "status/partner_search.hpp"

#include <algorithm>
#include <memory>
#include <utility>

namespace patroni::change_steps {
namespace {

Result<FoundClusters> search_partners(Session& session, PartnerQuery query) {
    // A list of the DCS, the status of its clusters, and that of the stored addresses.
    const auto timeout = std::min(3 * k_status_timeout, session.loop().time_left() / 2);
    const ClientOptions& options = session.client_options();
    CallLoop calls(&session.loop().runtime(), {.log = options.log});
    discovery::Request own{session.seeds(), std::make_shared<TlsSettings>(options.member_tls),
                           deadline_after(timeout)};
    std::unique_ptr<dcs::Backend> store;
    if (session.has_dcs()) {
        auto opened = open_store(calls, session.seeds());
        if (!opened) {
            return std::move(opened).error();
        }
        store = *std::move(opened);
        own.store = store.get();
    }
    PartnerConnections connections;
    return session.loop().run<FoundClusters>([&](Callback<void(Result<FoundClusters>)> done) {
        const auto search = std::make_shared<PartnerSearch>(
            calls.dispatcher(), own, std::move(query), connections, std::move(done));
        search->start();
        return operation_of(search);
    });
}

}  // namespace

PartnerRead read_partners(Session& session, const ClusterStatus& own, const std::string& upstream,
                          const std::optional<Seeds>& named) {
    const MaintenanceOptions& options = session.options();
    const report::SeenCluster seen{&own,
                                   codec::site_of(own, codec::source_of_site(session.seeds()))};
    const bool has_other_clusters =
        session.has_dcs() || session.seeds().kind == Seeds::Kind::registrator;
    const auto found =
        search_partners(session, {.known = report::known_partners(seen, options.known_partners),
                                  .named = named,
                                  .searches_own_source = has_other_clusters && !named,
                                  .own = own,
                                  .upstream = upstream});
    if (!found) {
        return {{}, found.error()};
    }
    auto partners = report::find_partners(seen, upstream, found->seen(), options.known_partners);
    for (const report::Partner& partner : partners) {
        if (const auto partnership = report::partnership_of(seen, partner);
            partnership && options.on_partner) {
            options.on_partner(*partnership);
        }
    }
    return {std::move(partners), found->error};
}

}  // namespace patroni::change_steps
