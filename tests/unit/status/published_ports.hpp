#pragma once

#include "codec/json.hpp"
#include "support/scripted_server.hpp"

#include <patroni/member.hpp>
#include <patroni/seeds.hpp>
#include <patroni/simulator.hpp>

#include <gtest/gtest.h>

#include <array>
#include <map>
#include <string>

namespace patroni::testing {

/// A cluster whose member keys have addresses at which no server listens.
class PublishedPorts : public ::testing::Test {
protected:
    static constexpr std::array k_names{"pg1", "pg2", "pg3"};

    explicit PublishedPorts(SimulatedCluster cluster = {}) {
        sim.add_cluster(std::move(cluster));
        for (const char* name : k_names) {
            ports_.try_emplace(
                name, [this, name](const SeenRequest& request) { return forward(name, request); });
        }
        publish_private_addresses("http");
    }

    static std::string private_host(const std::string& name) { return "127.0.9." + name.substr(2); }

    void publish_private_addresses(const std::string& scheme) {
        for (const std::string name : k_names) {
            const std::string host = private_host(name);
            const Value key =
                Value::object({{"conn_url", "postgres://" + host + ":" + port + "/postgres"},
                               {"api_url", scheme + "://" + host + ":" + port + "/patroni"},
                               {"state", "running"},
                               {"role", name == "pg1" ? "primary" : "replica"},
                               {"timeline", 1}});
            sim.put(SimulatedStore::etcd3, "/service/batman/members/" + name, key.to_json());
        }
    }

    /// Returns the response of a member, with private addresses in `GET /cluster`.
    std::string forward(const std::string& name, const SeenRequest& request) const {
        const auto reply = Member(sim.api(name).text())
                               .call(RawRequest{.method = request.method,
                                                .target = request.target,
                                                .body = request.body},
                                     {.timeout = std::chrono::seconds(30)});
        if (request.target != "/cluster") {
            return python_answer(reply.status, reply.body);
        }
        Value overview = codec::parse_json(reply.body).value();
        for (Value& row : *overview.find("members")->if_array()) {
            const std::string host = private_host(*row.find("name")->if_string());
            row.set("api_url", "http://" + host + ":" + port + "/patroni");
            row.set("host", host);
            row.set("port", std::stoi(port));
        }
        return python_answer(reply.status, overview.to_json());
    }

    /// The port on the Docker host.
    std::string url(const std::string& name) const { return ports_.at(name).text(); }
    Seeds all_seeds() const { return Seeds::api(all_urls()).value(); }
    Seeds etcd() const { return Seeds::etcd3(sim.etcd().text(), "batman").value(); }
    std::string all_urls() const { return url("pg1") + "," + url("pg2") + "," + url("pg3"); }
    Seeds mapped(Seeds seeds) const {
        for (const char* name : k_names) {
            seeds.addresses[name] = {sim.postgres(name), ports_.at(name).address()};
        }
        return seeds;
    }

    Simulator sim;
    const std::string port = std::to_string(closed_port().port);

private:
    std::map<std::string, ScriptedServer> ports_;
};

}  // namespace patroni::testing
