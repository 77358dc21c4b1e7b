#include "client_config/kubernetes_login.hpp"
#include "codec/credential_file.hpp"
#include "dcs/kubernetes/token_source.hpp"
#include "support/test_with_folder.hpp"

namespace patroni::testing {
namespace {

using KubeconfigToken = TestWithFolder;

TEST_F(KubeconfigToken, IsReadAgain) {
    const auto write_token = [this](const std::string& token) {
        return write("config",
                     "current-context: c\n"
                     "contexts: [{name: c, context: {cluster: k, user: u}}]\n"
                     "clusters: [{name: k, cluster: {server: 'https://127.0.0.1:1'}}]\n"
                     "users: [{name: u, user: {token: " +
                         token + "}}]\n");
    };
    client_config::Environment environment;
    environment.variable = [file = write_token("first")](const std::string& name) {
        return name == "KUBECONFIG" ? std::optional(file) : std::nullopt;
    };
    const Seeds seeds = client_config::kubernetes_seeds("db", "", environment).value();
    const auto tokens = dcs::kubernetes::TokenSource::create(seeds).value();
    ASSERT_NE(seeds.credential_file, nullptr);
    EXPECT_FALSE(seeds.credential_file->read_again());
    write_token("second");
    EXPECT_TRUE(seeds.credential_file->read_again());
    EXPECT_EQ(tokens->get().reveal(), "second");
}

}  // namespace
}  // namespace patroni::testing
