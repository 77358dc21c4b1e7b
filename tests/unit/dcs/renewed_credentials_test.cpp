#include "dcs/endpoint_turns.hpp"

#include <gtest/gtest.h>

#include <memory>

namespace patroni::testing {
namespace {

TEST(RenewedCredentials, CountForEachRequestThatHasUsedTheOldOnes) {
    Seeds seeds = Seeds::etcd3("127.0.0.1:1", "demo").value();
    seeds.password = Secret("first");
    dcs::StoreAccess access;
    access.credential_file =
        std::make_shared<CredentialFile>(seeds, [&] { return Result<Seeds>(seeds); });
    const DcsCredentials* first = access.current_credentials();
    EXPECT_FALSE(access.renew_credentials(first));
    seeds.password = Secret("second");
    EXPECT_TRUE(access.renew_credentials(first));
    EXPECT_TRUE(access.renew_credentials(first));
    EXPECT_FALSE(access.renew_credentials(access.current_credentials()));
}

}  // namespace
}  // namespace patroni::testing
