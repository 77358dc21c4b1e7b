#include "dcs/etcd2/etcd2_dialogues.hpp"

#include "dcs/etcd2/etcd2_requests.hpp"
#include "dcs/find_endpoints.hpp"

#include <utility>

namespace patroni::dcs::etcd2 {
namespace {

/// The v2 API names a directory without its trailing slash.
std::string directory(const std::string& prefix) {
    return prefix.substr(0, prefix.size() - (prefix.ends_with('/') ? 1 : 0));
}

class ReadNodes final : public ReadDialogue {
public:
    explicit ReadNodes(Credentials credentials) : credentials_(std::move(credentials)) {}

    http_protocol::Request start() override {
        return api_request("GET", "/v2/members", credentials_);
    }
    Step resume(const http_protocol::Response& response) override {
        if (response.status != 200) {
            return explain(response, "/v2/members");
        }
        Snapshot snapshot = store_state(response);
        snapshot.nodes = client_urls(response.body);
        return snapshot;
    }

private:
    Credentials credentials_;
};

class Etcd2 final : public Dialogues {
public:
    explicit Etcd2(Credentials credentials) : credentials_(std::move(credentials)) {}

    std::unique_ptr<ReadDialogue> read(const std::string& prefix) const override {
        return std::make_unique<ReadTree>(directory(prefix), credentials_, Missing::empty);
    }
    std::unique_ptr<WriteDialogue> write(StoreWrite write) const override {
        return std::make_unique<WriteKey>(std::move(write), credentials_);
    }
    std::unique_ptr<ReadDialogue> nodes() const override {
        return std::make_unique<ReadNodes>(credentials_);
    }
    std::unique_ptr<WatchDialogue> watch(const WatchRequest& request,
                                         std::shared_ptr<StoreIdentity> identity) const override {
        return std::make_unique<WatchTree>(directory(request.prefix), credentials_,
                                           std::move(identity), request.resumption);
    }

private:
    Credentials credentials_;
};

}  // namespace

std::unique_ptr<Dialogues> make_dialogues(const Seeds& seeds) {
    return std::make_unique<Etcd2>(credentials_of(seeds));
}

}  // namespace patroni::dcs::etcd2
