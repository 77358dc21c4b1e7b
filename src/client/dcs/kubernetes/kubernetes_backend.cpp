#include "dcs/kubernetes/kubernetes_backend.hpp"

#include "base/operation_of.hpp"
#include "dcs/http_backend.hpp"
#include "dcs/kubernetes/joined_read.hpp"
#include "dcs/kubernetes/joined_watch.hpp"
#include "dcs/kubernetes/kubernetes_dialogues.hpp"
#include "dcs/kubernetes/login_gate.hpp"

#include <utility>

namespace patroni::dcs::kubernetes {
namespace {

/// A watch of all clusters has seven streams for each namespace, and a client has 256 connections.
constexpr std::size_t k_max_namespaces = 30;

class Writes final : public Dialogues {
public:
    explicit Writes(Access access) : access_(std::move(access)) {}

    /// Only a write needs it, for its own key. See JoinedRead.
    std::unique_ptr<ReadDialogue> read(const std::string& key) const override {
        const KeyPath path = parse_key(key);
        Access access = access_.found_for(path.name_space, path.scope).value_or(access_);
        const Kind kind = object_of(path, access).kind;
        return std::make_unique<ReadObjects>(key, Listing{std::move(access), kind});
    }
    std::unique_ptr<WriteDialogue> write(StoreWrite write) const override {
        if (write.kind == StoreWrite::Kind::remove_prefix) {
            return std::make_unique<RemoveObjects>(write.key, access_);
        }
        return std::make_unique<WriteKey>(std::move(write), access_);
    }
    /// See JoinedWatch.
    std::unique_ptr<WatchDialogue> watch(const WatchRequest&,
                                         std::shared_ptr<StoreIdentity>) const override {
        return nullptr;
    }
    bool has_store_id() const override { return false; }

private:
    Access access_;
};

/// Writes like each DCS with HTTP. A read and a watch need several listings.
class KubernetesBackend final : public Backend {
public:
    KubernetesBackend(transport::HttpClient& http, Seeds seeds, Access access);
    ~KubernetesBackend() override;

    Operation start_read(std::string prefix, transport::SteadyTime deadline,
                         Callback<void(Result<Snapshot>)> done) override;
    Operation start_write(StoreWrite write, transport::SteadyTime deadline,
                          Callback<void(Result<StoreOutcome>)> done) override;
    Operation start_watch(WatchRequest request, Callback<void(WatchEvent)> on_event) override;
    Result<void> await_login() override { return access_.server()->tokens->await_token(); }

private:
    transport::HttpClient& http_;
    Seeds seeds_;
    Access access_;
    HttpBackend http_backend_;
    std::vector<std::weak_ptr<JoinedWatch>> watches_;
    /// A read drops its callback when this has expired with the backend.
    std::shared_ptr<char> alive_ = std::make_shared<char>();
    std::shared_ptr<RecentDetails> details_ = std::make_shared<RecentDetails>();
};

KubernetesBackend::KubernetesBackend(transport::HttpClient& http, Seeds seeds, Access access)
    : http_(http),
      seeds_(std::move(seeds)),
      access_(std::move(access)),
      http_backend_(http, seeds_, std::make_unique<Writes>(access_)) {}

KubernetesBackend::~KubernetesBackend() {
    for (const auto& watch : watches_) {
        if (const auto alive = watch.lock()) {
            alive->drop();
        }
    }
}

Operation KubernetesBackend::start_read(std::string prefix, transport::SteadyTime deadline,
                                        Callback<void(Result<Snapshot>)> done) {
    return read_joined(
        http_, access_of(http_, seeds_), {std::move(prefix), access_, details_}, deadline,
        [alive = std::weak_ptr(alive_), done = std::move(done)](Result<Snapshot> read) mutable {
            if (!alive.expired()) {
                done(std::move(read));
            }
        });
}

Operation KubernetesBackend::start_write(StoreWrite write, transport::SteadyTime deadline,
                                         Callback<void(Result<StoreOutcome>)> done) {
    if (auto refusal = WriteKey::check(write)) {
        return http_.wait(std::chrono::milliseconds(0),
                          [refusal = *std::move(refusal), done = std::move(done)]() mutable {
                              done(std::move(refusal));
                          });
    }
    const KeyPath path = parse_key(write.key);
    if (access_.found_for(path.name_space, path.scope)) {
        return http_backend_.start_write(std::move(write), deadline, std::move(done));
    }
    // A read finds the layout of the objects.
    const auto steps = std::make_shared<Operation>();
    std::string prefix = write.key.substr(0, write.key.find('/', write.key.find('/', 1) + 1) + 1);
    *steps =
        start_read(std::move(prefix), deadline,
                   [this, steps, write = std::move(write), deadline,
                    done = std::move(done)](Result<Snapshot> seen) mutable {
                       // Without the right to read, the response to the write is more useful.
                       if (!seen && seen.error().delivery != Delivery::answered) {
                           seen.error().delivery = Delivery::not_sent;
                           return done(std::move(seen).error());
                       }
                       *steps = http_backend_.start_write(
                           std::move(write), deadline,
                           [steps, done = std::move(done)](Result<StoreOutcome> outcome) mutable {
                               done(std::move(outcome));
                           });
                   });
    return operation_of(steps);
}

Operation KubernetesBackend::start_watch(WatchRequest request,
                                         Callback<void(WatchEvent)> on_event) {
    std::erase_if(watches_, [](const auto& watch) { return watch.expired(); });
    const auto watch = std::make_shared<JoinedWatch>(http_, seeds_, access_, std::move(request),
                                                     std::move(on_event));
    watches_.push_back(watch);
    watch->start();
    return operation_of(watch);
}

}  // namespace

Result<std::shared_ptr<Backend>> make_backend(transport::HttpClient& http, const Seeds& seeds) {
    if (const auto count = each_namespace(seeds.name_space).size(); count > k_max_namespaces) {
        return Error{.kind = ErrorKind::config,
                     .message = std::to_string(count) + " namespaces are too many; the limit is " +
                                std::to_string(k_max_namespaces) +
                                ". Use \"*\" for all namespaces"};
    }
    auto selector = codec::LabelSelector::parse(seeds.kubernetes.selector);
    if (!selector) {
        return std::move(selector).error();
    }
    auto tokens = TokenSource::shared(seeds);
    if (!tokens) {
        return std::move(tokens).error();
    }
    Seeds known = seeds;
    if (!seeds.kubernetes.token_command.empty()) {
        for (Origin& endpoint : known.endpoints) {
            endpoint.proxy = make_login_gate(*tokens);
        }
    }
    const Access access(known, *std::move(tokens), *std::move(selector));
    return std::shared_ptr<Backend>(
        std::make_shared<KubernetesBackend>(http, std::move(known), access));
}

}  // namespace patroni::dcs::kubernetes
