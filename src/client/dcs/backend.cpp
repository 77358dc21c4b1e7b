#include "dcs/backend.hpp"

#include "dcs/consul/consul_dialogues.hpp"
#include "dcs/etcd2/etcd2_dialogues.hpp"
#include "dcs/etcd3/etcd3_dialogues.hpp"
#include "dcs/find_endpoints.hpp"
#include "dcs/http_backend.hpp"
#include "dcs/kubernetes/kubernetes_backend.hpp"
#include "dcs/zookeeper/zookeeper_backend.hpp"

#include <algorithm>
#include <iterator>

namespace patroni::dcs {
namespace {

using Made = Result<std::shared_ptr<Backend>>;

template <std::unique_ptr<Dialogues> (*make_dialogues)(const Seeds&)>
Made make_http_backend(transport::HttpClient& http, const Seeds& seeds) {
    return std::shared_ptr<Backend>(
        std::make_shared<HttpBackend>(http, seeds, make_dialogues(seeds)));
}

Made make_zookeeper_backend(transport::HttpClient& http, const Seeds& seeds) {
    return zookeeper::make_backend(http, seeds);
}

struct StoreKind {
    Seeds::Kind kind;
    Made (*make)(transport::HttpClient& http, const Seeds& seeds);
};
constexpr StoreKind k_stores[] = {
    {Seeds::Kind::etcd2, make_http_backend<etcd2::make_dialogues>},
    {Seeds::Kind::etcd3, make_http_backend<etcd3::make_dialogues>},
    {Seeds::Kind::consul, make_http_backend<consul::make_dialogues>},
    {Seeds::Kind::zookeeper, make_zookeeper_backend},
    {Seeds::Kind::kubernetes, kubernetes::make_backend},
};

}  // namespace

Operation Backend::start_read_pages(std::string prefix, transport::SteadyTime deadline,
                                    Callback<void(Page)> page,
                                    Callback<void(Result<std::uint64_t>)> done) {
    return start_read(
        std::move(prefix), deadline,
        [page = std::move(page), done = std::move(done)](Result<Snapshot> snapshot) mutable {
            if (!snapshot) {
                return done(std::move(snapshot).error());
            }
            page({std::move(snapshot->entries), true, snapshot->hidden});
            done(snapshot->revision);
        });
}

Made make_backend(transport::HttpClient& http, const Seeds& seeds) {
    const auto* store = std::ranges::find(k_stores, seeds.kind, &StoreKind::kind);
    if (store == std::end(k_stores)) {
        return Error{.kind = ErrorKind::config,
                     .message = "seeds of kind " + std::string(to_string(seeds.kind)) +
                                " do not have Patroni's keys"};
    }
    if (seeds.endpoints.empty() && !must_find_endpoints(seeds)) {
        return Error{.kind = ErrorKind::config, .message = "the seeds have no endpoint"};
    }
    return store->make(http, seeds);
}

}  // namespace patroni::dcs
