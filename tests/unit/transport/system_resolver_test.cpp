#include "transport/system_resolver.hpp"

#include "support/hung_name_service.hpp"

#include <boost/asio/io_context.hpp>
#include <gmock/gmock.h>

#include <atomic>
#include <sstream>

namespace patroni::transport::test {
namespace {

using ::testing::HasSubstr;

std::string addresses_of(const Result<Endpoints>& result) {
    if (!result) {
        return std::string(to_string(result.error().kind)) + ": " + result.error().message;
    }
    std::ostringstream text;
    for (const auto& endpoint : *result) {
        text << endpoint << ' ';
    }
    return text.str();
}

HostAnswer found_at(const std::string& address) {
    return {.endpoints = {*numeric_endpoint(address, 0)}};
}

class SystemResolverTest : public ::testing::Test {
protected:
    /// The lookups get these answers, and all later ones hang.
    void answer_with(std::vector<HostAnswer> answers) {
        resolver_ = std::make_shared<SystemResolver>(
            context_, [answers, count = lookups_, hang = hung_->lookup()](const std::string& host) {
                const std::size_t index = (*count)++;
                return index < answers.size() ? answers[index] : hang(host);
            });
    }

    std::string resolve(const std::string& host) {
        std::string text;
        resolver_->resolve(host, 8008,
                           [&](Result<Endpoints> found) { text = addresses_of(found); });
        EXPECT_EQ(text, "") << "called from within resolve()";
        context_.restart();
        context_.run();
        return text;
    }

    std::optional<patroni::testing::HungNameService> hung_{std::in_place};
    std::shared_ptr<std::atomic<std::size_t>> lookups_ =
        std::make_shared<std::atomic<std::size_t>>();
    boost::asio::io_context context_{1};
    std::shared_ptr<SystemResolver> resolver_ = std::make_shared<SystemResolver>(context_);
};

TEST_F(SystemResolverTest, HostsFile) {
    EXPECT_THAT(resolve("localhost"), HasSubstr("127.0.0.1:8008 "));
    EXPECT_THAT(resolve("LOCALHOST"), HasSubstr("127.0.0.1:8008 "));
}

TEST_F(SystemResolverTest, KeepsTheLastAddressWhileLookupsFailOrHang) {
    answer_with({found_at("127.0.0.7"), found_at("127.0.0.8"), {.status = EAI_AGAIN}});
    EXPECT_EQ(resolve("pg1"), "127.0.0.7:8008 ");
    for (int i = 0; i < 6; ++i) {
        EXPECT_EQ(resolve("pg1"), "127.0.0.8:8008 ");
    }
    EXPECT_LE(*lookups_, 4U);
}

TEST_F(SystemResolverTest, ForgetsANameThatNoLongerExists) {
    answer_with({found_at("127.0.0.7"), {.status = EAI_NONAME}, {.status = EAI_AGAIN}});
    resolve("pg1");
    EXPECT_THAT(resolve("pg1"), HasSubstr("resolve: the host name pg1 does not exist"));
    EXPECT_THAT(resolve("pg1"), HasSubstr("resolve: no name server responded"));
}

struct FixedWitness : HostWitness {
    bool knows(const std::string& host) override { return host == "pg1"; }
    void confirm(const DeniedHost& host, Done done) override {
        done(confirms ? std::optional(host.last_addresses.front()) : std::nullopt);
    }

    bool confirms = true;
};

TEST_F(SystemResolverTest, AMissingNameKeepsItsAddressOnlyWhileAWitnessConfirmsIt) {
    answer_with({found_at("127.0.0.7"), {.status = EAI_NONAME}, {.status = EAI_NONAME}});
    const auto witness = std::make_shared<FixedWitness>();
    resolver_->add_witness(witness);
    resolve("pg1");
    EXPECT_EQ(resolve("pg1"), "127.0.0.7:8008 ");
    witness->confirms = false;
    EXPECT_THAT(resolve("pg1"), HasSubstr("does not respond at its last address"));
    EXPECT_THAT(resolve("pg1"), HasSubstr("resolve: ")) << "a hung lookup needs the witness too";
    witness->confirms = true;
    EXPECT_EQ(resolve("pg1"), "127.0.0.7:8008 ");
}

TEST_F(SystemResolverTest, FurtherNamesWaitForAThread) {
    answer_with({});
    int answers = 0;
    for (int i = 0; i < 100; ++i) {
        resolver_->resolve("pg" + std::to_string(i), 1, [&](Result<Endpoints>) { ++answers; });
    }
    context_.run_for(std::chrono::milliseconds(50));
    EXPECT_LE(*lookups_, SystemResolver::k_max_lookups);
    hung_.reset();
    context_.run();
    EXPECT_EQ(answers, 100);
    EXPECT_EQ(*lookups_, 100U);
}

TEST_F(SystemResolverTest, AHungLookupOutlivesItsRequestAndTheLoop) {
    answer_with({});
    resolver_->resolve("pg1", 1, [](Result<Endpoints>) { FAIL(); }).cancel();
    context_.run();
    resolver_->resolve("pg2", 1, [](Result<Endpoints>) { FAIL(); });
    resolver_.reset();
    context_.restart();
    context_.run();
}

}  // namespace
}  // namespace patroni::transport::test
