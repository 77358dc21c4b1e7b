#include "dcs/kubernetes/token_source.hpp"

#include "support/own_file.hpp"

#include <gmock/gmock.h>

#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <thread>
#include <tuple>

namespace patroni::testing::kubernetes {
namespace {

using dcs::kubernetes::TokenSource;
using std::chrono::milliseconds;
using ::testing::HasSubstr;

/// The shell prints the token.
Seeds with_program(const std::string& script) {
    Seeds seeds;
    seeds.kubernetes.token_command = {"sh", "-c", script};
    return seeds;
}

std::shared_ptr<TokenSource> logged_in(Result<std::shared_ptr<TokenSource>> source) {
    source.value()->await_token().value();
    return *source;
}

TEST(KubernetesToken, AProgramPrintsIt) {
    ::setenv("PATRONI_TEST_WORD", "of the process", 1);
    Seeds seeds = with_program(R"(echo "{'status':{'token':'$PATRONI_TEST_WORD'}}" | tr "'" '"')");
    seeds.kubernetes.token_environment = {"PATRONI_TEST_WORD=abc"};
    EXPECT_EQ(logged_in(TokenSource::create(seeds))->get().reveal(), "abc");
}

TEST(KubernetesToken, AProgramCanPrintACertificate) {
    const auto source = logged_in(
        TokenSource::create(with_program(R"(echo '{"status":{"clientCertificateData":"cert",)"
                                         R"("clientKeyData":"key"}}')")));
    EXPECT_TRUE(source->get().empty());
    std::stringstream held;
    held << std::ifstream(source->certificate_file()).rdbuf();
    EXPECT_EQ(held.str(), "cert\nkey\n");
}

TEST(KubernetesToken, AProgramThatGivesNoneIsAnError) {
    constexpr milliseconds k_ample{30'000};
    constexpr milliseconds k_short{300};
    for (const auto& [script, limit, why] :
         {std::tuple{"exit 3", k_ample, "sh failed"},
          std::tuple{"echo x", k_ample, "printed no ExecCredential"},
          std::tuple{"exec >&-; sleep 60", k_short, "did not finish"},
          std::tuple{"sleep 60", k_short, "did not finish"}}) {
        const auto refused =
            TokenSource::create(with_program(script), limit).value()->await_token();
        ASSERT_FALSE(refused);
        EXPECT_EQ(refused.error().kind, ErrorKind::config);
        EXPECT_THAT(refused.error().message, HasSubstr(why));
    }
}

TEST(KubernetesToken, ANewOneReplacesAnExpiredOrRefusedOne) {
    // Each run prints another number. The program does not run again before this limit.
    constexpr milliseconds k_limit{3000};
    const auto counting = [&](const std::string& name, const std::string& more) {
        const std::string file = own_file(name);
        std::ofstream(file) << "";
        return logged_in(TokenSource::create(
            with_program("echo x >>" + file + "; n=$(wc -l <" + file +
                         R"(); echo "{\"status\":{\"token\":\"$n\")" + more + R"(}}")"),
            k_limit, k_limit));
    };
    const auto ended = counting("ended", R"(,\"expirationTimestamp\":\"2020-01-01T00:00:00Z\")");
    const auto refused = counting("refused", "");
    EXPECT_EQ(refused->get().reveal(), "1");
    std::this_thread::sleep_for(k_limit);
    ended->await_token().value();
    EXPECT_EQ(ended->get().reveal(), "2") << "the old one is of no use, so the request waits";
    EXPECT_EQ(refused->get().reveal(), "1");
    refused->renew();
    for (int i = 0; i < 150 && refused->get().reveal() == "1"; ++i) {
        std::this_thread::sleep_for(milliseconds(20));
    }
    EXPECT_EQ(refused->get().reveal(), "2");
}

TEST(KubernetesToken, OneThatHasExpiredUnusedIsReplacedAtOnce) {
    constexpr milliseconds k_limit{3000};
    const std::string file = own_file("runs");
    std::ofstream(file) << "";
    const auto source =
        TokenSource::create(
            with_program(
                R"(echo '{"status":{"token":"a","expirationTimestamp":"2020-01-01T00:00:00Z"}}'; echo x >>)" +
                file),
            std::chrono::minutes(1), k_limit)
            .value();
    while (std::filesystem::file_size(file) == 0) {
        std::this_thread::sleep_for(milliseconds(20));
    }
    std::this_thread::sleep_for(2 * k_limit);
    source->await_token().value();
    EXPECT_EQ(std::filesystem::file_size(file), 4U) << "two runs";
}

TEST(KubernetesToken, AFileIsReadAgain) {
    Seeds seeds;
    seeds.kubernetes.token_file = own_file("token");
    std::filesystem::remove(seeds.kubernetes.token_file);  // Of an earlier run.
    const auto missing = TokenSource::create(seeds);
    ASSERT_FALSE(missing);
    EXPECT_EQ(missing.error().endpoint, seeds.kubernetes.token_file);
    std::ofstream(seeds.kubernetes.token_file) << "first";
    const auto source = TokenSource::create(seeds).value();
    for (const char* token : {"one", "two"}) {
        std::ofstream(seeds.kubernetes.token_file) << token << "\n";
        EXPECT_EQ(source->get().reveal(), token);
    }
}

TEST(TokenSource, IsSharedWhileItIsInUse) {
    const Seeds seeds = with_program(R"(echo "{\"status\":{\"token\":\"$$\"}}")");
    auto first = logged_in(TokenSource::shared(seeds));
    const std::string token = first->get().reveal();
    EXPECT_EQ(logged_in(TokenSource::shared(seeds))->get().reveal(), token);

    Seeds other_user = seeds;
    other_user.kubernetes.token_environment.emplace_back("PROFILE=other");
    EXPECT_NE(logged_in(TokenSource::shared(other_user))->get().reveal(), token);

    first.reset();
    EXPECT_NE(logged_in(TokenSource::shared(seeds))->get().reveal(), token);
}

}  // namespace
}  // namespace patroni::testing::kubernetes
