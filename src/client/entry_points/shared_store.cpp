#include "entry_points/shared_store.hpp"

#include "dcs/backend.hpp"
#include "entry_points/runtime_impl.hpp"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

namespace patroni {

struct SharedStore {
    SharedStore(boost::asio::io_context& context, Seeds seeds_in,
                transport::HttpClient::Options options)
        : seeds(std::move(seeds_in)), http(context, std::move(options)) {}

    Seeds seeds;
    transport::HttpClient http;
    std::shared_ptr<dcs::Backend> backend;
};

namespace {

/// One user's part of a shared backend. It owns the callbacks of that user.
class StoreShare final : public dcs::Backend {
public:
    explicit StoreShare(std::shared_ptr<SharedStore> shared) : shared_(std::move(shared)) {}
    StoreShare(const StoreShare&) = delete;
    StoreShare& operator=(const StoreShare&) = delete;
    ~StoreShare() override {
        std::vector<Operation> operations;
        if (shared_.use_count() > 1) {  // Otherwise the operations end with the backend.
            for (const auto& pending : *pending_) {
                operations.push_back(pending->operation);
            }
        }
        pending_.reset();
        std::ranges::for_each(operations, &Operation::cancel);
    }

    Operation start_read(std::string prefix, transport::SteadyTime deadline,
                         Callback<void(Result<dcs::Snapshot>)> done) override {
        return run(std::move(done), [&](auto next) {
            return backend().start_read(std::move(prefix), deadline, std::move(next));
        });
    }

    Operation start_read_pages(std::string prefix, transport::SteadyTime deadline,
                               Callback<void(dcs::Page)> on_page,
                               Callback<void(Result<std::uint64_t>)> done) override {
        const auto pages = std::make_shared<Callback<void(dcs::Page)>>(std::move(on_page));
        return run(Callback<void(Result<std::uint64_t>)>(
                       [pages, done = std::move(done)](Result<std::uint64_t> revision) mutable {
                           done(std::move(revision));
                       }),
                   [&](auto next) {
                       return backend().start_read_pages(
                           std::move(prefix), deadline,
                           [weak = std::weak_ptr(pages)](dcs::Page page) {
                               if (const auto receiver = weak.lock()) {
                                   (*receiver)(std::move(page));
                               }
                           },
                           std::move(next));
                   });
    }

    Operation start_write(StoreWrite write, transport::SteadyTime deadline,
                          Callback<void(Result<StoreOutcome>)> done) override {
        return run(std::move(done), [&](auto next) {
            return backend().start_write(std::move(write), deadline, std::move(next));
        });
    }

    Operation start_watch(dcs::WatchRequest request,
                          Callback<void(dcs::WatchEvent)> on_event) override {
        return run(std::move(on_event), [&](auto next) {
            return backend().start_watch(std::move(request), std::move(next));
        });
    }

    bool has_alarms() const override { return backend().has_alarms(); }
    Operation start_read_alarm(transport::SteadyTime deadline,
                               Callback<void(Result<StoreAlarm>)> done) override {
        return run(std::move(done), [&](auto next) {
            return backend().start_read_alarm(deadline, std::move(next));
        });
    }

    Result<void> await_login() override { return backend().await_login(); }
    void find_nodes() override { backend().find_nodes(); }
    void choose_random_endpoint() override { backend().choose_random_endpoint(); }
    KnownStore known() const override { return backend().known(); }
    void set_known(const KnownStore& store) override { backend().set_known(store); }
    dcs::RemovalHold removal_hold() const override { return shared_->backend->removal_hold(); }

private:
    struct Pending {
        Pending() = default;
        Pending(const Pending&) = delete;
        Pending& operator=(const Pending&) = delete;
        virtual ~Pending() = default;

        Operation operation;
    };
    template <class T>
    struct PendingCallback final : Pending {
        explicit PendingCallback(Callback<void(T)> done_in) : done(std::move(done_in)) {}

        Callback<void(T)> done;
    };

    dcs::Backend& backend() const { return *shared_->backend; }

    /// Only a watch has more than one callback.
    static bool is_last(const dcs::WatchEvent& event) {
        return std::holds_alternative<dcs::WatchEnded>(event);
    }
    template <class T>
    static bool is_last(const T&) {
        return true;
    }

    template <class T, class Start>
    Operation run(Callback<void(T)> done, const Start& start) {
        const auto added = std::make_shared<PendingCallback<T>>(std::move(done));
        pending_->insert(added);
        added->operation = start(Callback<void(T)>(
            [all = std::weak_ptr(pending_), weak = std::weak_ptr(added)](T result) {
                const auto pending = weak.lock();
                if (!pending) {
                    return;
                }
                if (is_last(result)) {
                    all.lock()->erase(pending);
                }
                pending->done(std::move(result));
            }));
        return added->operation;
    }

    std::shared_ptr<SharedStore> shared_;
    std::shared_ptr<std::set<std::shared_ptr<Pending>>> pending_ =
        std::make_shared<std::set<std::shared_ptr<Pending>>>();
};

/// The structured bindings do not compile when Seeds get another field, which must be considered
/// here.
bool is_same_store(const Seeds& left, const Seeds& right) {
    const auto fields = [](const Seeds& seeds) {
        const auto& [kind, endpoints, scope, name_space, addresses, user, password, token,
                     credential_file, tls, etcd, consul, zookeeper, kubernetes, registrator] =
            seeds;
        const auto& [uses_proxies, srv_domain, srv_suffix, srv_with_tls] = etcd;
        const auto& [datacenter] = consul;
        const auto& [chroot, auth_data, acl, exhibitors, exhibitor_poll_interval,
                     exhibitor_with_tls] = zookeeper;
        const auto& [labels, scope_label, uses_endpoints, selector, node, token_file, token_command,
                     token_environment, impersonation, login, login_place, path, through_api_server,
                     uses_kubectl, context, kubeconfig] = kubernetes;
        return std::tie(kind, endpoints, name_space, user, password.reveal(), token.reveal(),
                        datacenter, chroot, acl, srv_domain, srv_suffix, exhibitors,
                        exhibitor_poll_interval, srv_with_tls, exhibitor_with_tls, labels,
                        scope_label, uses_endpoints, token_file, token_command, token_environment,
                        through_api_server, path, node, uses_kubectl, selector, impersonation, tls,
                        uses_proxies);
    };
    return fields(left) == fields(right) &&
           (left.credential_file == nullptr) == (right.credential_file == nullptr) &&
           std::ranges::equal(left.zookeeper_options.auth_data, right.zookeeper_options.auth_data,
                              [](const auto& a, const auto& b) {
                                  return a.first == b.first &&
                                         a.second.reveal() == b.second.reveal();
                              });
}

}  // namespace

Result<std::unique_ptr<dcs::Backend>> open_store(CallLoop& loop, const Seeds& seeds) {
    auto& runtime = impl_of(loop.runtime());
    std::erase_if(runtime.stores, [](const auto& store) { return store.expired(); });
    std::shared_ptr<SharedStore> store;
    for (auto known = runtime.stores.begin(); known != runtime.stores.end() && !store; ++known) {
        store = known->lock();
        if (loop.log().write || !is_same_store(store->seeds, seeds)) {
            store.reset();
        }
    }
    if (!store) {
        store = std::make_shared<SharedStore>(runtime.context, seeds,
                                              transport::HttpClient::Options{.log = loop.log()});
        auto made = dcs::make_backend(store->http, seeds);
        if (!made) {
            return std::move(made).error();
        }
        store->backend = *std::move(made);
        if (auto login = runtime.awaits_logins ? store->backend->await_login() : Result<void>();
            !login) {
            return std::move(login).error();
        }
        if (!loop.log().write) {
            runtime.stores.push_back(store);
        }
    }
    return std::unique_ptr<dcs::Backend>(std::make_unique<StoreShare>(std::move(store)));
}

}  // namespace patroni
