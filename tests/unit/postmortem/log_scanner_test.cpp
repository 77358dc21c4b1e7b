#include "postmortem/log_scanner.hpp"

#include <gmock/gmock.h>

namespace patroni::postmortem {
namespace {

using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::SizeIs;

Result<Events> scanned(std::string_view log) {
    LogScanner scanner(
        {.file = "a.log", .now = Timestamp::parse("2030-01-02T00:00:00Z")->time.value()});
    scanner.add(log);
    return scanner.finish();
}

const std::string k_beat = " INFO: no action. I am (db1), the leader with the lock";

TEST(LogScanner, FindsEveryMessage) {
    for (const Message& message : messages()) {
        ASSERT_GE(message.text.size(), 12) << "the search needs that length: " << message.text;
        const std::string line = "2030-01-01 03:04:05 " +
                                 std::string(is_of_postgres(message.kind) ? "LOG:  " : "INFO: ") +
                                 std::string(message.text) + "db1) 2030-01-01 03:04:05 forked off";
        EXPECT_THAT(scanned(line).value(), SizeIs(message.kind == Kind::name ? 0 : 1)) << line;
    }
}

TEST(LogScanner, ReadsTheTimeInEveryForm) {
    for (
        const auto& [line, has_zone] :
        {std::pair("2029-12-31 03:04:05,000" + k_beat + "\r\n", false),
         {"\xef\xbb\xbf"
          "2029-12-31 03:04:05,000" +
              k_beat,
          false},
         {"1893380645.000" + k_beat, true},
         {"Dec 31 03:04:05 db1 patroni[7]:" + k_beat, false},
         {"2029-12-31T08:34:05+0530 db1 patroni[7]:" + k_beat, true},
         {"2029-12-31T03:04:05.000000001Z 2029-12-31 04:04:05,000" + k_beat, true},
         {R"({"message": "no action. I am (db1), the leader with the lock", "levelname": "INFO", "asctime": "2029-12-31 03:04:05,000"})",
          false}}) {
        const Event event = scanned(line).value().at(0);
        EXPECT_EQ(to_iso(event.time), "2029-12-31T03:04:05.000Z") << line;
        EXPECT_EQ(event.has_zone, has_zone) << line;
        EXPECT_EQ(event.kind, Kind::leads) << line;
        EXPECT_EQ(event.member, "db1") << line;
    }
}

TEST(LogScanner, AClientCannotForgeAnEvent) {
    const std::string forged = "2030-01-01 03:04:05 UTC [1] LOG:  received fast shutdown request";
    const std::string columns =
        ",,,7,,a,1,,b,,0,LOG,00000,\"statement: \n" + forged + "\n\",,,,,,,,,,,";
    for (
        const std::string& log : std::vector<std::string>{
            "2030-01-01 03:04:05 UTC [7] LOG:  statement: -- " + forged,
            "2030-01-01 03:04:05 UTC [7] LOG:  statement: --" + k_beat,
            "2030-01-01 03:04:05 UTC [7] STATEMENT:  \n\t" + forged + "\n\t2030-01-01 03:04:05" +
                k_beat,
            "Jan 01 03:04:05 db1 patroni[7]: \t" + forged,
            "first\n2030-01-01 03:04:05 UTC,,,7,,a,1,,b,,0,ERROR,0,\"promoted self to leader\"",
            "2030-01-01 03:04:05 UTC [7] app@shop LOG:  received fast shutdown request",
            R"({"timestamp":"2030-01-01 03:04:05 UTC","error_severity":"LOG","message":"received promote request","backend_type":"client backend"})",
            "2030-01-01 03:04:05 UTC [7] ERROR:  received fast shutdown request",
            "2030-01-01 03:04:05 UTC,,,7,,a,1,,b,,0,LOG,00000,\"a\",,,,,,,,,,,\n2030-01-01 "
            "03:04:05 "
            "UTC" +
                columns,
            R"({"timestamp":"2030-01-01 03:04:05 UTC","error_severity":"ERROR","message":"a INFO: promoted self to leader"})"}) {
        EXPECT_THAT(scanned(log).value(), IsEmpty()) << log;
    }
}

TEST(LogScanner, KeepsTheFirstAndTheLastHeartbeat) {
    std::string log;
    for (char second = '0'; second <= '9'; ++second) {
        log += std::string("2030-01-01 03:04:0") + second + k_beat + "\n";
    }
    const Events events = scanned(log).value();
    ASSERT_THAT(events, SizeIs(2));
    EXPECT_EQ(events[1].line, 10);
    EXPECT_EQ(events[1].time - events[0].time, std::chrono::seconds(9));
}

TEST(LogScanner, AnEndpointHasNoPassword) {
    EXPECT_EQ(scanned("2030-01-01 03:04:05 ERROR: Request to server https://u:tiger@a:2379 failed")
                  .value()
                  .at(0)
                  .subject,
              "a:2379");
}

TEST(LogScanner, BadInputHasAClearMessage) {
    EXPECT_THAT(scanned(std::string("LPKSHHRH\0\0", 10)).error().message,
                HasSubstr("a.log: it is a binary file"));
    EXPECT_THAT(scanned("\xff\xfe"
                        "2")
                    .error()
                    .message,
                HasSubstr("UTF-16"));
    EXPECT_THAT(scanned(k_beat).error().message, HasSubstr("no time stamps"));
    LogScanner endless({"a.log"});
    const std::string megabyte(std::size_t{1} << 20U, 'x');
    for (int i = 0; i < 100 && endless.add(megabyte); ++i) {
    }
    EXPECT_THAT(endless.finish().error().message, HasSubstr("line 1 is longer than 64 MB"));
}

// A power failure can leave zeros in a file.
TEST(LogScanner, ALongLineAndZerosAreSkipped) {
    const std::string beat = "2030-01-01 03:04:05" + k_beat + "\n";
    EXPECT_THAT(scanned(std::string(5000, '\0') + beat + std::string(100'000, 'x') +
                        std::string(500, '\0') + "\n" + beat)
                    .value(),
                SizeIs(2));
}

}  // namespace
}  // namespace patroni::postmortem
