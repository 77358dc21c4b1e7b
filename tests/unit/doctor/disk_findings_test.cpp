#include "unit/doctor/findings_fixture.hpp"

namespace patroni::doctor {
namespace {

using ::testing::HasSubstr;
using ::testing::IsEmpty;

class Disks : public Findings {
protected:
    static constexpr std::uint64_t k_gb = std::uint64_t{1} << 30U;

    std::vector<Finding> findings_with(const Volume& volume) {
        cluster.hosts = {{.member = "pg1", .volumes = std::vector{volume}}};
        return disk_findings(cluster);
    }
};

TEST_F(Findings, AHungArchiveCommandMustBeEnded) {
    primary().archiver =
        Archiver{.waiting_files = 2, .longest_wait = std::chrono::hours(1), .command = "scp %p a:"};
    const std::string remedy = disk_findings(cluster).at(0).remedy;
    EXPECT_THAT(remedy, ::testing::HasSubstr("end the process"));
    EXPECT_THAT(remedy, ::testing::Not(::testing::HasSubstr("log")));
}

TEST_F(Disks, HaveLimitsThatFitTheirSize) {
    EXPECT_THAT(findings_with({.bytes = 10 * k_gb, .free_bytes = 2 * k_gb}), IsEmpty());
    EXPECT_THAT(findings_with({.bytes = 10'000 * k_gb, .free_bytes = 400 * k_gb}), IsEmpty());
    EXPECT_TRUE(findings_with({.bytes = 10'000 * k_gb, .free_bytes = 100 * k_gb}).at(0).is_risk);
    EXPECT_EQ(findings_with({.bytes = 200 * k_gb, .free_bytes = 2 * k_gb}).at(0).severity,
              Severity::warning);
    EXPECT_FALSE(is_cause(disk_findings(cluster).at(0)));
}

TEST_F(Disks, GetTheRemedyForWhatKeepsTheMostWal) {
    const Volume full{.bytes = 100 * k_gb, .free_bytes = k_gb, .wal_bytes = 80 * k_gb};
    primary().version = 180000;
    primary().wal = {.segment_bytes = k_gb, .max_bytes = 80 * k_gb};
    EXPECT_THAT(findings_with(full).at(0).remedy, HasSubstr("max_wal_size"));
    primary().wal.kept_bytes = 50 * k_gb;
    EXPECT_THAT(findings_with(full).at(0).remedy, HasSubstr("wal_keep_size"));
    primary().archiver = Archiver{.waiting_files = 60};
    EXPECT_THAT(findings_with(full).at(0).remedy, HasSubstr("archive_command"));
    primary().slots = std::vector<Slot>{{.name = "feed", .retained_bytes = 70 * k_gb}};
    EXPECT_THAT(findings_with(full).at(0).remedy, HasSubstr("pg_drop_replication_slot('feed')"));
}

TEST_F(Disks, OfAReplicaKeepWalForItsOwnSlots) {
    replica().slots = std::vector<Slot>{{.name = "feed", .retained_bytes = k_gb}};
    cluster.dynamic = Value::parse(R"({"slots": {"feed": null}})").value();
    EXPECT_THAT(disk_findings(cluster), IsEmpty()) << "it is a copy";
    cluster.dynamic = Value::parse(R"({"ignore_slots": [{"type": "physical"}]})").value();
    EXPECT_EQ(disk_findings(cluster).at(0).member, "pg2");
}

TEST_F(Disks, OfABusyServerAllowAConsumerMoreLag) {
    primary().slots =
        std::vector<Slot>{{.name = "feed", .is_active = true, .retained_bytes = k_gb}};
    EXPECT_TRUE(disk_findings(cluster).at(0).is_risk);
    primary().wal.max_bytes = 16 * k_gb;
    EXPECT_THAT(disk_findings(cluster), IsEmpty());
}

}  // namespace
}  // namespace patroni::doctor
