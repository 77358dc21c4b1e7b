#pragma once

#include "base/system.hpp"
#include "patroni-router/router.hpp"
#include "unit/patroni-router/scripted_postgres.hpp"

#include <patroni/simulator.hpp>

#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <csignal>
#include <mutex>
#include <netinet/in.h>
#include <string>
#include <sys/socket.h>
#include <thread>
#include <unistd.h>
#include <vector>

namespace patroni::testing {

/// Binds the socket to a free port without listening. The router can still listen there, but no
/// other socket gets the port in the meantime.
inline std::uint16_t reserve_port(const Descriptor& socket) {
    const int on = 1;
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    auto* any = reinterpret_cast<sockaddr*>(&address);
    socklen_t size = sizeof address;
    EXPECT_EQ(::setsockopt(socket.number(), SOL_SOCKET, SO_REUSEADDR, &on, sizeof on), 0);
    EXPECT_EQ(::bind(socket.number(), any, size), 0);
    EXPECT_EQ(::getsockname(socket.number(), any, &size), 0);
    return ntohs(address.sin_port);
}

class RouterWithPostgres : public ::testing::Test {
protected:
    RouterWithPostgres() {
        sim_.add_cluster({});
        thread_ = std::thread([this] {
            const auto started = router_.start();
            EXPECT_TRUE(started) << (started ? "" : to_line(started.error()));
            router_.run();
        });
        // The router may not listen yet.
        ScriptedPostgres::Script ready = [](BlockingSocket& socket) {
            socket.send(k_authentication_ok);
        };
        postgres_.set_scripts({ready});
        const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(15);
        while (postgres_.remaining_scripts() > 0 && std::chrono::steady_clock::now() < end) {
            BlockingSocket socket(port_);
            socket.send(k_startup_message);
            socket.receive(1);
            std::this_thread::sleep_for(std::chrono::milliseconds(10));
        }
    }
    ~RouterWithPostgres() override {
        runtime_.stop();
        thread_.join();
    }

    router::RouterSettings settings() {
        router::RouterSettings settings;
        settings.limits.sessions = max_sessions_;
        settings.limits.waiting = settings.limits.connects = max_logins_;
        settings.status = std::nullopt;
        settings.control = ::testing::TempDir() + "router-" + std::to_string(port_) + "/control";
        auto ports = router::default_ports("batman");
        ports.pop_back();
        ports[0].selector.target = target_;
        ports[0].selector.max_lag_seconds =
            max_lag_seconds_ < 0 ? std::nullopt : std::optional<double>(max_lag_seconds_);
        ports[0].listen = {{{"127.0.0.1", port_}, ""}};
        ports[0].wait = std::chrono::milliseconds(1500);
        ports[0].selector.backend_port = postgres_.port();
        settings.clusters.push_back({.name = "batman",
                                     .seeds = Seeds::etcd3(sim_.etcd().text(), "batman").value(),
                                     .monitor = {},
                                     .ports = ports,
                                     .source = {}});
        return settings;
    }

    void reload() {
        const auto count = [this] {
            const std::lock_guard lock(log_mutex_);
            return std::ranges::count(log_, "the configuration was reloaded");
        };
        const auto before = count();
        ::kill(::getpid(), SIGHUP);
        for (int i = 0; i < 1000 && count() == before; ++i) {
            std::this_thread::sleep_for(std::chrono::milliseconds(10));
        }
        EXPECT_GT(count(), before);
    }

    std::atomic<std::size_t> max_sessions_ = 100;
    std::atomic<std::size_t> max_logins_ = 100;
    std::atomic<Selector::Target> target_ = Selector::Target::primary;
    std::atomic<double> max_lag_seconds_ = -1;  ///< Negative: the default.
    std::mutex log_mutex_;
    std::vector<std::string> log_;
    Simulator sim_;
    ScriptedPostgres postgres_;
    Descriptor reservation_ = open_stream_socket(AF_INET);
    std::uint16_t port_ = reserve_port(reservation_);
    Runtime runtime_;
    router::Router router_{runtime_, [this] { return Result<router::RouterSettings>(settings()); },
                           [this](const std::string& line) {
                               const std::lock_guard lock(log_mutex_);
                               log_.push_back(line);
                           }};
    std::thread thread_;
};

}  // namespace patroni::testing
