#include "dcs/etcd3/etcd3_dialogues.hpp"

#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "dcs/find_endpoints.hpp"

#include <utility>

namespace patroni::dcs::etcd3 {
namespace {

class ReadNodes final : public ReadDialogue {
public:
    explicit ReadNodes(Credentials credentials) : session_(std::move(credentials)) {}

    http_protocol::Request start() override {
        return session_.start("/cluster/member/list", Value::object({}));
    }
    Step resume(const http_protocol::Response& response) override {
        const std::string what = "list the members of etcd";
        if (auto detour = session_.handle(response, what)) {
            return step_of<Step>(*std::move(detour));
        }
        if (response.status != 200) {
            return explain(response, what);
        }
        Snapshot snapshot;
        if (const auto document = codec::parse_json(response.body)) {
            snapshot.store =
                codec::text_field(codec::object_field(*document, "header"), "cluster_id");
        }
        snapshot.nodes = client_urls(response.body);
        return snapshot;
    }

private:
    Session session_;
};

/// Any user may list the alarms. They are the same on all nodes.
class ReadAlarm final : public ReadDialogue {
public:
    explicit ReadAlarm(Credentials credentials) : session_(std::move(credentials)) {}

    http_protocol::Request start() override {
        return session_.start("/maintenance/alarm", Value::object({{"action", "GET"}}));
    }
    Step resume(const http_protocol::Response& response) override {
        const std::string what = "list the alarms of etcd";
        // A proxy may not offer this path. Each older URL prefix would cost another login.
        if (response.status == 404) {
            return Refusal{failed_request("etcd", response, what)};
        }
        if (auto detour = session_.handle(response, what)) {
            return step_of<Step>(*std::move(detour));
        }
        if (response.status != 200) {
            return explain(response, what);
        }
        const auto document = codec::parse_json(response.body);
        if (!document) {
            return Refusal{undecodable(response, document.error().message)};
        }
        return Snapshot{.alarm = worst_alarm(*document)};
    }

private:
    static StoreAlarm worst_alarm(const Value& document) {
        StoreAlarm worst = StoreAlarm::none;
        for (const Value& row : codec::list_field(document, "alarms")) {
            const std::string name = codec::text_field(row, "alarm");
            if (name == "CORRUPT") {
                return StoreAlarm::corrupt;
            }
            if (name == "NOSPACE") {
                worst = StoreAlarm::no_space;
            }
        }
        return worst;
    }

    Session session_;
};

class Etcd3 final : public Dialogues {
public:
    explicit Etcd3(Credentials credentials) : credentials_(std::move(credentials)) {}

    std::unique_ptr<ReadDialogue> read(const std::string& prefix) const override {
        return std::make_unique<ReadPrefix>(prefix, credentials_);
    }
    std::unique_ptr<WriteDialogue> write(StoreWrite write) const override {
        return std::make_unique<WriteKey>(std::move(write), credentials_);
    }
    std::unique_ptr<ReadDialogue> nodes() const override {
        return std::make_unique<ReadNodes>(credentials_);
    }
    std::unique_ptr<ReadDialogue> alarm() const override {
        return std::make_unique<ReadAlarm>(credentials_);
    }
    std::unique_ptr<WatchDialogue> watch(const WatchRequest& request,
                                         std::shared_ptr<StoreIdentity> identity) const override {
        return std::make_unique<WatchPrefix>(request.prefix, credentials_, std::move(identity));
    }

private:
    Credentials credentials_;
};

}  // namespace

std::unique_ptr<Dialogues> make_dialogues(const Seeds& seeds) {
    Credentials credentials = credentials_of(seeds);
    // A login takes a tenth of a second, so all dialogues share its token.
    credentials.last_token = std::make_shared<LoginToken>();
    return std::make_unique<Etcd3>(std::move(credentials));
}

}  // namespace patroni::dcs::etcd3
