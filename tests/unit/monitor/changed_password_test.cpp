// The password of the DCS changes under a running client.
#include "support/test_with_folder.hpp"

#include <patroni/client.hpp>
#include <patroni/monitor.hpp>
#include <patroni/patroni_file.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>

#include <mutex>

namespace patroni::testing {
namespace {

class ChangedPassword : public TestWithFolder {
protected:
    static constexpr std::chrono::seconds k_patience{40};

    ChangedPassword() {
        sim_.add_cluster({.scope = "demo"});
        sim_.require_etcd_login("app", "first", "/service/");
        sim_.run_real_time();
    }

    std::string write_file(const std::string& password, const std::string& host = {}) const {
        return write("patroni.yml", "scope: demo\netcd3: {host: '" +
                                        (host.empty() ? sim_.etcd().text() : host) +
                                        "', username: app, password: " + password + "}\n");
    }
    Seeds first_seeds() const { return PatroniFile::read(write_file("first")).value().seeds; }
    void change_password() {
        sim_.require_etcd_login("app", "second", "/service/");
        sim_.forget_etcd_tokens();
        sim_.cut_etcd_watches();
    }

    Simulator sim_;
};

TEST_F(ChangedPassword, AMonitorWarnsOnceAndReturnsWhenItsFileHasChanged) {
    std::mutex mutex;
    std::vector<std::string> warnings;
    const auto collect = [&](const LogEvent& event) {
        const std::lock_guard lock(mutex);
        if (event.message.starts_with("the DCS cannot be read")) {
            warnings.push_back(event.message);
        }
    };
    const auto collected = [&] {
        const std::lock_guard lock(mutex);
        return warnings;
    };
    Monitor monitor(first_seeds(), {.log = {LogLevel::warning, collect}});
    monitor.select({}, k_patience);
    change_password();
    ASSERT_TRUE(sim_.wait_until([&] { return !collected().empty(); }, k_patience));
    write_file("second");
    EXPECT_TRUE(sim_.wait_until([&] { return !monitor.topology()->store_lost; }, k_patience));
    EXPECT_THAT(collected(), ::testing::ElementsAre(::testing::HasSubstr("password is wrong")));
}

TEST_F(ChangedPassword, EarlierSeedsWorkInTheirFirstCall) {
    const Seeds for_client = first_seeds();
    const Seeds for_monitor = first_seeds();
    change_password();
    write_file("second");
    EXPECT_EQ(Client(for_client).discover().members.size(), 3U);
    EXPECT_EQ(Monitor(for_monitor).select({}, k_patience).member.name, "pg1");
}

TEST_F(ChangedPassword, TheFileDoesNotReplaceAPasswordOfTheProgram) {
    Seeds seeds = first_seeds();
    seeds.password = Secret("own");
    change_password();
    write_file("second");
    EXPECT_THROW(Client(seeds).discover(), Failure);
}

TEST_F(ChangedPassword, ThePasswordOfAnotherDcsIsNotSent) {
    const Seeds seeds = first_seeds();
    change_password();
    write_file("second", "127.0.0.1:1");
    EXPECT_THROW(Client(seeds).discover(), Failure);
}

}  // namespace
}  // namespace patroni::testing
