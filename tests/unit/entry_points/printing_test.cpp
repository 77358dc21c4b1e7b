#include <patroni/maintenance.hpp>
#include <patroni/status.hpp>
#include <patroni/types/url.hpp>

#include <gtest/gtest.h>

namespace {

// Outside of the namespace patroni, as in a user's test.
TEST(Printing, GoogleTestShowsEnumsAndAddresses) {
    using testing::PrintToString;
    EXPECT_EQ(PrintToString(patroni::Verdict::no_leader), "no_leader");
    EXPECT_EQ(PrintToString(patroni::Progress::Kind::skipped), "skipped");
    EXPECT_EQ(PrintToString(patroni::HealthCheck::read_only), "read_only");
    EXPECT_EQ(PrintToString(patroni::HostPort{"::1", 5432}), "[::1]:5432");
    EXPECT_EQ(PrintToString(patroni::Origin{true, {"db1", 8008}}), "https://db1:8008");
    EXPECT_EQ(PrintToString(patroni::Lsn(0x10)), "0/10");
}

TEST(Printing, ShowsAnErrorAndATimestamp) {
    using testing::PrintToString;
    const patroni::Error error{.kind = patroni::ErrorKind::config, .message = "no file"};
    EXPECT_EQ(PrintToString(error), to_line(error));
    const patroni::Timestamp time = patroni::Timestamp::parse("2016-07-08 06:03:11 UTC").value();
    EXPECT_EQ(PrintToString(time), time.iso());
    EXPECT_EQ(PrintToString(patroni::Timestamp{.text = "noon\n", .time = {}}), "noon\\n");
}

TEST(Printing, ShowsNoPasswordAndNoControlCharacter) {
    using testing::PrintToString;
    EXPECT_EQ(PrintToString(patroni::parse_url("http://me:hush@db1:1").value()).find("hush"),
              std::string::npos);
    EXPECT_EQ(PrintToString(patroni::HostPort{"a\nb", 1}), "a\\nb:1");
}

}  // namespace
