#include "transport/cares_resolver.hpp"

#include "support/descriptors.hpp"
#include "unit/transport/client_test.hpp"
#include "unit/transport/dns_server.hpp"
#include "virtual_clock/real_time.hpp"

#include <boost/asio/io_context.hpp>

namespace patroni::transport::test {
namespace {

constexpr const char* k_record = "10 1 2379 a.example";

class CaresResolverTest : public ::testing::Test {
protected:
    void TearDown() override {
        resolver_.reset();
        context_.reset();
        EXPECT_EQ(patroni::testing::open_descriptors(), descriptors_before_);
    }

    std::string best_host(const std::string& host) {
        std::optional<Result<ServiceRecords>> answer;
        operation_ = resolver_->find_services(host, [&](Result<ServiceRecords> result) {
            EXPECT_FALSE(answer.has_value());
            answer = std::move(result);
        });
        EXPECT_FALSE(answer.has_value()) << "called from within find_services()";
        context_->restart();
        context_->run_for(std::chrono::seconds(20));
        EXPECT_TRUE(context_->stopped());
        return answer ? answer->value().at(0).host : "no answer";
    }

    patroni::testing::RealTime real_time_;  ///< c-ares has its own timers.
    std::size_t descriptors_before_ = patroni::testing::open_descriptors();
    std::optional<boost::asio::io_context> context_{std::in_place, 1};
    std::optional<CaresResolver> resolver_{std::in_place, *context_};
    Operation operation_;
};

TEST_F(CaresResolverTest, ServicesAreSortedByPriorityAndWeight) {
    const DnsServer server([](const std::string& name) -> std::string {
        if (name == "_etcd-client._tcp.example") {
            return "20 1 2379 c.example,10 1 2380 b.example,10 5 2379 a.example";
        }
        return name == "silent.example" ? "silent" : name == "host.example" ? "192.0.2.7" : "";
    });
    resolver_.emplace(*context_, server.address());
    const auto find = [&](const std::string& name) {
        std::optional<Result<ServiceRecords>> answer;
        operation_ = resolver_->find_services(
            name, [&](Result<ServiceRecords> found) { answer = std::move(found); });
        EXPECT_FALSE(answer.has_value()) << "called from within find_services()";
        context_->restart();
        context_->run_for(std::chrono::seconds(20));
        return answer.value_or(Error{});
    };
    const auto found = find("_etcd-client._tcp.example");
    ASSERT_TRUE(found);
    EXPECT_EQ(*found, (ServiceRecords{{"a.example", 2379, 10, 5},
                                      {"b.example", 2380, 10, 1},
                                      {"c.example", 2379, 20, 1}}));
    for (const auto* name : {"nosuch.example", "host.example"}) {
        const auto none = find(name);
        ASSERT_TRUE(none) << name;
        EXPECT_TRUE(none->empty());
    }
    const auto silent = find("silent.example");
    ASSERT_FALSE(silent);
    EXPECT_EQ(silent.error().kind, ErrorKind::resolve);
}

TEST_F(CaresResolverTest, ManyQueriesAtTheSameTime) {
    const DnsServer server([](const std::string&) { return std::string(k_record); });
    resolver_.emplace(*context_, server.address());
    int answers = 0;
    for (int i = 0; i < 50; ++i) {
        resolver_->find_services("h" + std::to_string(i) + ".example",
                                 [&](Result<ServiceRecords> result) {
                                     EXPECT_TRUE(result);
                                     ++answers;
                                 });
    }
    context_->run_for(std::chrono::seconds(10));
    EXPECT_EQ(answers, 50);
}

TEST_F(CaresResolverTest, LostPacketsAreSentAgain) {
    std::atomic<int> questions = 0;
    const DnsServer server([&](const std::string&) {
        return ++questions <= 2 ? std::string("silent") : std::string(k_record);
    });
    resolver_.emplace(*context_, server.address());
    EXPECT_EQ(best_host("pg1.example"), "a.example");
}

TEST_F(CaresResolverTest, CancelEndsTheQueryAndTheLoop) {
    const DnsServer server([](const std::string&) { return std::string("silent"); });
    resolver_.emplace(*context_, server.address());
    bool called = false;
    operation_ =
        resolver_->find_services("pg1.example", [&](Result<ServiceRecords>) { called = true; });
    context_->run_for(milliseconds(30));
    operation_.cancel();
    operation_.cancel();
    context_->restart();
    context_->run_for(milliseconds(400));
    EXPECT_TRUE(context_->stopped());
    EXPECT_FALSE(called);
}

TEST_F(CaresResolverTest, CancelDoesNotAffectOtherQueries) {
    const DnsServer server([](const std::string& name) {
        return std::string(name == "pg1.example" ? "silent" : k_record);
    });
    resolver_.emplace(*context_, server.address());
    Operation first =
        resolver_->find_services("pg1.example", [&](Result<ServiceRecords>) { FAIL(); });
    first.cancel();
    EXPECT_EQ(best_host("pg2.example"), "a.example");
}

TEST_F(CaresResolverTest, DestructionDropsTheCallback) {
    const DnsServer server([](const std::string&) { return std::string("silent"); });
    resolver_.emplace(*context_, server.address());
    operation_ = resolver_->find_services("pg1.example", [&](Result<ServiceRecords>) { FAIL(); });
    resolver_.reset();
    operation_.cancel();
    context_->run_for(milliseconds(400));
    EXPECT_TRUE(context_->stopped());
}

TEST(NumericEndpoint, ParsesAddressesOnly) {
    EXPECT_EQ(numeric_endpoint("10.0.0.1", 1)->address().to_string(), "10.0.0.1");
    EXPECT_EQ(numeric_endpoint("::1", 1)->port(), 1);
    EXPECT_TRUE(numeric_endpoint("fe80::1%lo", 1)->address().to_v6().scope_id() != 0);
    EXPECT_FALSE(numeric_endpoint("localhost", 1));
    EXPECT_FALSE(numeric_endpoint("10.0.0", 1));
}

}  // namespace
}  // namespace patroni::transport::test
