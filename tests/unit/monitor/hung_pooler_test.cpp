// Reads that pass through a pooler, while the pooler or its PostgreSQL hangs.
#include "support/failure_of.hpp"
#include "unit/patroni-router/scripted_postgres.hpp"

#include <patroni/monitor.hpp>
#include <patroni/pool_guard.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;

/// pg2 publishes the pooler. The other members have none.
class ReadsThroughAPooler : public ::testing::Test {
protected:
    using Target = Selector::Target;

    ReadsThroughAPooler() {
        sim_.add_cluster({.members = {"pg1", "pg2"}});
        pooler_.set_scripts(
            std::vector<ScriptedPostgres::Script>(1000, [this](BlockingSocket& socket) {
                while (is_frozen_) {
                    std::this_thread::sleep_for(100ms);
                }
                socket.receive(k_gss_encryption_request.size());
                socket.send("N");
            }));
        publish_pooler(pooler_.port());
    }
    ~ReadsThroughAPooler() override { is_frozen_ = false; }

    void publish_pooler(std::uint16_t port) {
        sim_.put(SimulatedStore::etcd3, "/service/batman/members/pg2",
                 R"({"role": "replica", "state": "running", "conn_url": "postgres://)" +
                     sim_.postgres("pg2").text() + R"(/", "proxy_url": "postgres://127.0.0.1:)" +
                     std::to_string(port) + R"(/", "api_url": "http://)" + sim_.api("pg2").text() +
                     R"(/patroni"})");
    }

    /// Opens one connection, and lets the first probes end.
    void connect(const Selector& selector) {
        monitor_.emplace(Seeds::etcd3(sim_.etcd().text(), "batman").value());
        guard_.emplace(*monitor_, selector, PoolGuardOptions{.generation_per_connection = true});
        guard_->on_clear([this](const PoolClear& clear) {
            const std::lock_guard lock(mutex_);
            if (clear.cut_in_use) {
                cuts_ += clear.reason;
            }
        });
        server_ = monitor_->select(selector, 60s).postgres;
        generation_ = guard_->generation(server_);
        std::this_thread::sleep_for(1s);
    }

    /// Returns the reasons of all cuts.
    std::string cuts_after(std::chrono::seconds time) {
        std::this_thread::sleep_for(time);
        const std::lock_guard lock(mutex_);
        return cuts_;
    }

    std::string selected(const Selector& selector) {
        return monitor_->select(selector, 10s).member.name;
    }
    std::string hung_text() const {
        return "the pooler at 127.0.0.1:" + std::to_string(pooler_.port()) + " is not responding";
    }

    const Selector pooled_{.target = Target::replica, .pooler = true};
    Simulator sim_;
    std::atomic<bool> is_frozen_ = false;
    ScriptedPostgres pooler_;
    std::mutex mutex_;
    std::string cuts_;
    std::optional<Monitor> monitor_;
    std::optional<PoolGuard> guard_;
    HostPort server_;
    std::uint64_t generation_ = 0;
};

TEST_F(ReadsThroughAPooler, LeaveAFrozenPoolerUntilItResponds) {
    connect(pooled_);
    ASSERT_EQ(server_, sim_.postgres("pg2"));
    EXPECT_EQ(cuts_after(30s), "");

    is_frozen_ = true;
    EXPECT_EQ(cuts_after(20s), hung_text());
    EXPECT_FALSE(guard_->is_current(server_, generation_));
    EXPECT_EQ(guard_->generation(server_), 0U);
    EXPECT_EQ(selected(pooled_), "pg1");
    EXPECT_EQ(selected({.target = Target::replica}), "pg2") << "its PostgreSQL is healthy";

    const Selector only_replicas{.target = Target::replica, .or_primary = false, .pooler = true};
    EXPECT_THAT(failure_of([&] { monitor_->select(only_replicas, 1s); }).message,
                HasSubstr(hung_text()));
    is_frozen_ = false;
    EXPECT_EQ(selected(only_replicas), "pg2");
    EXPECT_TRUE(guard_->is_current(server_, guard_->generation(server_)));
}

/// All simulated members have one host, so this pooler is also that of the primary.
TEST_F(ReadsThroughAPooler, DoNotFallBackToAFrozenPoolerOfThePrimary) {
    const Selector selector{.target = Target::replica, .backend_port = pooler_.port()};
    is_frozen_ = true;
    connect(selector);
    EXPECT_EQ(cuts_after(15s), hung_text());
    EXPECT_EQ(failure_of([&] { selected(selector); }).kind, ErrorKind::timeout);
    EXPECT_EQ(selected({.backend_port = pooler_.port()}), "pg1") << "writes have no other member";
}

TEST_F(ReadsThroughAPooler, LeaveAHungPostgresBehindAResponsivePooler) {
    connect(pooled_);
    sim_.hang_postgres("pg2");
    EXPECT_THAT(cuts_after(20s), HasSubstr("PostgreSQL at " + server_.text()));
    EXPECT_EQ(selected(pooled_), "pg1");
}

/// The kernel drops the packets for a listener whose queue is full, as a firewall does.
TEST_F(ReadsThroughAPooler, StayIfTheirPortHasNeverBeenReached) {
    const int listener = ::socket(AF_INET, SOCK_STREAM, 0);
    const BlockingSocket owner(listener);
    sockaddr_in address{.sin_family = AF_INET, .sin_port = 0, .sin_addr = {}, .sin_zero = {}};
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t size = sizeof address;
    ASSERT_EQ(::bind(listener, reinterpret_cast<sockaddr*>(&address), size), 0);
    ASSERT_EQ(::listen(listener, 0), 0);
    ASSERT_EQ(::getsockname(listener, reinterpret_cast<sockaddr*>(&address), &size), 0);
    const std::uint16_t port = ntohs(address.sin_port);
    const BlockingSocket queued(port);

    publish_pooler(port);
    connect(pooled_);
    EXPECT_EQ(cuts_after(30s), "");
    EXPECT_EQ(selected(pooled_), "pg2");
}

}  // namespace
}  // namespace patroni::testing
