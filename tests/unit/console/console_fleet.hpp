#pragma once

#include "console/fleet/fleet_monitor.hpp"
#include "console/pages/html_pages.hpp"
#include "console/site/site.hpp"
#include "entry_points/runtime_impl.hpp"
#include "support/event_loop.hpp"

#include <patroni/simulator.hpp>

#include <gmock/gmock.h>

#include <array>
#include <sys/socket.h>
#include <unistd.h>

namespace console {

/// A console that watches simulated clusters, and requests to it.
class ConsoleFleet : public patroni::testing::TestWithRuntime {
protected:
    void watch(const std::string& name = "eu1", const std::string& options = " --etcd3 HOST") {
        fleet_.add(name, patroni::Seeds::etcd3(sim_.etcd().text()).value(), {}, options);
        fleet_.start();
        ASSERT_TRUE(run_until([&] { return fleet_.stores().front()->is_complete(); }));
    }
    std::string page(const std::string& query = "") const {
        return document(fleet_page(FleetView(fleet_, query, k_page), query, 0));
    }
    std::string get(const std::string& target) {
        Site site(runtime_, fleet_, Access());
        return get(site, target);
    }
    std::string get(Site& site, const std::string& target, const std::string& headers = "") {
        return send(site, "GET " + target, headers);
    }
    std::string post(Site& site, const std::string& target, const std::string& user,
                     const std::string& body) {
        return send(site, "POST " + target,
                    "User: " + user + "\r\nX-Patctl: 1\r\nContent-Type: application/json\r\n" +
                        "Content-Length: " + std::to_string(body.size()) + "\r\n",
                    body);
    }
    static Access with_operator_anna() {
        Access access;
        access.set_proxy({.address = "", .user_header = "User", .operators = {"anna"}});
        return access;
    }
    std::string send(Site& site, const std::string& line, const std::string& headers,
                     const std::string& body = "") {
        std::array<int, 2> ends{};
        EXPECT_EQ(socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()), 0);
        site.serve({impl_of(runtime_).context, {AF_UNIX, 0}, ends[0]});
        const std::string request = line + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n" +
                                    headers + "\r\n" + body;
        EXPECT_EQ(write(ends[1], request.data(), request.size()), std::ssize(request));
        std::string text;
        EXPECT_TRUE(run_until([&] {
            std::array<char, 4096> some{};
            ssize_t size = 0;
            while ((size = recv(ends[1], some.data(), some.size(), MSG_DONTWAIT)) > 0) {
                text.append(some.data(), static_cast<std::size_t>(size));
            }
            return size == 0;
        }));
        close(ends[1]);
        return text;
    }

    patroni::Simulator sim_;
    std::set<std::string> changed_;
    FleetMonitor fleet_{runtime_, [this](const WatchedStore&, const WatchedCluster* cluster) {
                            changed_.insert(cluster != nullptr ? cluster->name() : "");
                        }};
};

}  // namespace console
