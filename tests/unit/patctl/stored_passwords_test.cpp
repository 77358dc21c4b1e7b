// Patroni 0.90 publishes its replication password in the DCS.
#include "patctl/render/store_event.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

TEST(StoredPasswords, AreNotPrinted) {
    using enum ::patctl::Format;
    const auto shows_only_address =
        AllOf(HasSubstr("postgres://...@127.0.0.1:1/postgres"), Not(HasSubstr("s3cret")));
    for (const char* value :
         {R"({"conn_url": "postgres://rep:s3cret@127.0.0.1:1/postgres", "role": "master"})",
          R"({"conn_url":"postgres://rep:s3cret a/@s3cret@127.0.0.1:1/postgres"})",
          "postgres://rep:s3cret@127.0.0.1:1/postgres?application_name=http://127.0.0.1:2"}) {
        const std::string name = "/service/batman/members/pg1";
        const StoredKey key{value, 7};
        StoreEvent event;
        event.kind = StoreEvent::Kind::keys;
        event.changes = {{name, std::nullopt, key}, {name, key, std::nullopt}};
        for (const auto format : {pretty, tsv, json, yaml}) {
            EXPECT_THAT(::patctl::render::dump_text("/service/", "etcd2", {{name, key}}, format),
                        shows_only_address);
            EXPECT_THAT(::patctl::render::event_line(event, {}, format, true), shows_only_address);
        }
    }
}

}  // namespace
}  // namespace patroni::testing
