#include "postmortem/log_scanner.hpp"

#include <gmock/gmock.h>

namespace patroni::postmortem {
namespace {

using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::SizeIs;

Read<std::vector<Log>> read_of(std::string_view text) {
    LogScanner scanner(
        {.file = "a.log", .near = Timestamp::parse("2030-01-02T00:00:00Z")->time.value()});
    scanner.add(text);
    return scanner.finish();
}

Events scanned(std::string_view text) {
    const auto read = read_of(text);
    EXPECT_NE(read.whole(), nullptr) << read.failure().reason;
    Events events;
    for (const Log& log : read.seen() != nullptr ? *read.seen() : std::vector<Log>()) {
        std::ranges::copy_if(log.events, std::back_inserter(events),
                             [](const Event& event) { return event.kind != Kind::line; });
    }
    return events;
}

const std::string k_beat = " INFO: no action. I am (db1), the leader with the lock";

TEST(LogScanner, FindsEveryMessage) {
    for (const Message& message : messages()) {
        EXPECT_EQ(find_message("2030-01-01 03:04:05 INFO: " + std::string(message.text)), &message)
            << message.text;
    }
}

TEST(LogScanner, KnowsTheHeartbeatsOfEachVersion) {
    for (const auto& [text, kind] :
         {std::pair("no action.  i am the leader with the lock", Kind::leads),
          {"no action. I am (db1) the leader with the lock", Kind::leads},
          {"no action. I am a secondary (db2) and following a leader (db1)", Kind::follows},
          {"no action. I am (db2), a secondary, and following a standby leader (db1)",
           Kind::in_standby_cluster},
          {"PAUSE: no action. I am (db2) ", Kind::paused},
          {"Lock owner: None; I am db2", Kind::lock_free}}) {
        EXPECT_EQ(scanned(std::string("2030-01-01 03:04:05 INFO: ") + text).at(0).kind, kind)
            << text;
    }
}

TEST(LogScanner, ThePrefixNamesTheOrigin) {
    for (const std::string prefix :
         {"db-0  | ", "\x1b[36mdb-0 |\x1b[0m ", "[pod/db-0/postgres] ", "db-0 postgres ",
          "shop db-0 postgres ", "Jan  1 03:04:05 db-0 patroni@15-main[7]: ",
          "2030-01-01T03:04:05+01:00 db-0 patroni: "}) {
        EXPECT_EQ(read_of(prefix + "2030-01-01 03:04:05" + k_beat).whole()->at(0).origin, "db-0")
            << prefix;
    }
}

TEST(LogScanner, AMessageWithoutAClearDateMakesTheReadPartial) {
    const auto read = read_of("2030-01-01 03:04:05" + k_beat + "\n07/08/2030 03:04:15" + k_beat);
    EXPECT_THAT(read.failure().reason, HasSubstr("the first one in line 2"));
    EXPECT_FALSE(read.seen()->at(0).is_whole);
}

TEST(LogScanner, TheUnitsOfTwoClustersAreRefused) {
    const std::string line = "2030-01-01T03:04:05+0000 db1 patroni@15-";
    EXPECT_THAT(read_of(line + "a[7]:" + k_beat + "\n" + line + "b[8]:" + k_beat).failure().remedy,
                HasSubstr("journalctl -u"));
}

TEST(LogScanner, ReadsTheTimeInEveryForm) {
    for (
        const auto& [line, has_zone] :
        {std::pair("2029-12-31 03:04:05,000" + k_beat + "\r\n", false),
         {"\xef\xbb\xbf"
          "2029-12-31 03:04:05,000" +
              k_beat,
          false},
         {"31.12.2029 03:04:05" + k_beat, false},
         {"12/31/2029 03:04:05 AM" + k_beat, false},
         {"[31/Dec/2029:04:04:05 +0100]" + k_beat, true},
         {"2029-12-31 04:04:05 CET" + k_beat, true},
         {"2029-12-31 03:04:05 CST" + k_beat, false},
         {R"({"log":"2029-12-31 04:04:05,000)" + k_beat + R"(\n","time":"2029-12-31T03:04:05.1Z"})",
          true},
         {"1893380645.000" + k_beat, true},
         {"Dec 31 03:04:05 db1 patroni[7]:" + k_beat, false},
         {"2029-12-31T08:34:05+0530 db1 patroni[7]:" + k_beat, true},
         {"2029-12-31T03:04:05.000000001Z 2029-12-31 04:04:05,000" + k_beat, true},
         {R"({"message": "no action. I am (db1), the leader with the lock", "levelname": "INFO", "asctime": "2029-12-31 03:04:05,000"})",
          false}}) {
        const Event event = scanned(line).at(0);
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
        EXPECT_THAT(scanned(log), IsEmpty()) << log;
    }
}

TEST(LogScanner, KeepsTheFirstAndTheLastHeartbeat) {
    std::string log;
    for (char second = '0'; second <= '9'; ++second) {
        log += std::string("2030-01-01 03:04:0") + second + k_beat + "\n";
    }
    const Events events = scanned(log);
    ASSERT_THAT(events, SizeIs(2));
    EXPECT_EQ(events[1].line, 10);
    EXPECT_EQ(events[1].time - events[0].time, std::chrono::seconds(9));
}

TEST(LogScanner, AnEndpointHasNoPassword) {
    EXPECT_EQ(scanned("2030-01-01 03:04:05 ERROR: Request to server https://u:tiger@a:2379 failed")
                  .at(0)
                  .subject,
              "a:2379");
}

TEST(LogScanner, BadInputHasAClearMessage) {
    EXPECT_THAT(read_of(std::string("LPKSHHRH\0\0", 10)).failure().reason,
                HasSubstr("binary file"));
    EXPECT_THAT(read_of("\xff\xfe"
                        "2")
                    .failure()
                    .reason,
                HasSubstr("UTF-16"));
    EXPECT_THAT(read_of(k_beat).failure().reason, HasSubstr("no time stamps"));
    LogScanner endless({"a.log"});
    const std::string megabyte(std::size_t{1} << 20U, 'x');
    for (int i = 0; i < 100 && endless.add(megabyte); ++i) {
    }
    EXPECT_THAT(endless.finish().failure().reason, HasSubstr("line 1 is longer than 64 MB"));
}

// A power failure can leave zeros in a file.
TEST(LogScanner, FindsTheTimeAtTheEndOfALongLine) {
    const std::string line = R"({"message": "Error communicating with DCS\n)" +
                             std::string(9000, 'x') +
                             R"(", "@timestamp": "2030-01-01 03:04:05,000", "level": "ERROR"})"
                             "\n";
    for (const std::size_t part : {line.size(), std::size_t{1000}}) {
        LogScanner scanner({.file = "a.log"});
        for (std::size_t begin = 0; begin < line.size(); begin += part) {
            scanner.add(std::string_view(line).substr(begin, part));
        }
        const auto read = scanner.finish();
        ASSERT_NE(read.whole(), nullptr) << read.failure().reason;
        EXPECT_EQ(read.whole()->at(0).events.at(0).kind, Kind::dcs_lost);
    }
}

TEST(LogScanner, PatroniCanQuotePostgresInJson) {
    const std::string line =
        R"({"asctime": "2030-01-01 03:04:05,000", "levelname": "ERROR", )"
        R"("message": "It failed\nDiskFull: could not write to file: No space left"})";
    EXPECT_THAT(scanned("2030-01-01 03:04:04" + k_beat + "\n" + line + "\n"), SizeIs(1));
}

TEST(LogScanner, ALongLineAndZerosAreSkipped) {
    const std::string beat = "2030-01-01 03:04:05" + k_beat + "\n";
    EXPECT_THAT(scanned(std::string(5000, '\0') + beat + std::string(100'000, 'x') +
                        std::string(500, '\0') + "\n" + beat),
                SizeIs(2));
}

}  // namespace
}  // namespace patroni::postmortem
