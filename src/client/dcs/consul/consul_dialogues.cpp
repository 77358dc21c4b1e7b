#include "dcs/consul/consul_dialogues.hpp"

#include <chrono>
#include <utility>

namespace patroni::dcs::consul {
namespace {

class Consul final : public Dialogues {
public:
    explicit Consul(Access access) : access_(std::move(access)) {}

    std::unique_ptr<ReadDialogue> read(const std::string& prefix) const override {
        return std::make_unique<ReadPrefix>(prefix, access_);
    }
    std::unique_ptr<WriteDialogue> write(StoreWrite write) const override {
        return std::make_unique<WriteKey>(std::move(write), access_);
    }
    std::unique_ptr<WatchDialogue> watch(const WatchRequest& request,
                                         std::shared_ptr<StoreIdentity>) const override {
        return std::make_unique<WatchPrefix>(request.prefix, access_, request.silence);
    }

    bool has_store_id() const override { return false; }

    /// When the `ttl` of a cluster changes, each Patroni opens a new session. The keys of the old
    /// session are removed and return after 0 to 4 ms.
    RemovalHold removal_hold() const override {
        return {.leader = std::chrono::milliseconds(50), .member = std::chrono::milliseconds(50)};
    }

private:
    Access access_;
};

}  // namespace

std::unique_ptr<Dialogues> make_dialogues(const Seeds& seeds) {
    return std::make_unique<Consul>(access_of(seeds));
}

}  // namespace patroni::dcs::consul
