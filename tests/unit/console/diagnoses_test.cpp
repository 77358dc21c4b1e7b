#include "console/actions/diagnoses.hpp"

#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "codec/roster_types.hpp"
#include "console/pages/html_pages.hpp"
#include "support/event_loop.hpp"
#include "support/own_file.hpp"
#include "unit/console/serve_options.hpp"

#include <patroni/simulator.hpp>

#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>

namespace console {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

/// A simulated cluster, with a script instead of patctl.
class ConsoleDiagnoses : public patroni::testing::TestWithRuntime {
protected:
    ConsoleDiagnoses() {
        sim_.add_cluster({.scope = "one", .members = {"a1", "a2"}});
        fleet_.add("eu1", patroni::Seeds::etcd3(sim_.etcd().text()).value(), {},
                   " -c /etc/patroni.yml");
        fleet_.start();
        run_until([&] { return fleet_.stores().front()->is_complete(); });
    }

    void write_program(const std::string& work) const {
        std::ofstream(program_) << "#!/bin/sh\necho \"$*\" >> " << program_ << ".runs\n"
                                << work << "\n";
        std::filesystem::permissions(program_, std::filesystem::perms::owner_all);
        std::filesystem::remove(program_ + ".runs");
    }
    std::string runs() const {
        std::ifstream file(program_ + ".runs");
        return {std::istreambuf_iterator<char>(file), {}};
    }
    Row row() const { return *fleet_.find("eu1", "one"); }
    const Diagnosis& diagnosed() {
        diagnoses_.start(row());
        EXPECT_TRUE(run_until([&] { return diagnoses_.find(row())->ended.has_value(); }));
        return *diagnoses_.find(row());
    }
    std::string page(bool is_operator) const {
        return document(
            diagnosis_page(row(), diagnosis_document(row(), diagnoses_.find(row()), is_operator)));
    }

    std::string program_ = patroni::testing::own_file("program");
    patroni::Simulator sim_;
    FleetMonitor fleet_{runtime_, [](const WatchedStore&, const WatchedCluster*) {}};
    std::string ended_;
    Diagnoses diagnoses_{
        runtime_,
        {.program = program_,
         .sources = {{"eu1", serve_options({"--etcd3=HOST", "--api-user=anna", "--test-write"})}}},
        [this](const std::string& path) { ended_ += path + ";"; },
        std::chrono::seconds(1)};
};

constexpr const char* k_report = R"sh(cat <<END
{"format": "patroni.doctor/1", "members": [{"name": "a2"}],
 "configuration": [{"key": "etcd3.password", "value": "(set)", "place": "/etc/patroni.yml:3"}],
 "findings": [{"kind": "replication_password", "severity": "critical", "member": "a2",
   "cause": "cannot log in to a1", "evidence": "log: password failed", "effect": null,
   "remedy": "Correct /etc/patroni.yml. Then restart Patroni",
   "command": "patctl reinit -c /etc/patroni.yml one a2 --dry-run"}],
 "not_examined": [{"member": "a1", "reason": "the log", "remedy": null}]
}
END)sh";

TEST_F(ConsoleDiagnoses, ShowFindingsAndHideEvidenceFromViewers) {
    write_program(k_report);
    EXPECT_EQ(diagnosed().error, "");
    EXPECT_EQ(ended_, "eu1/one;");
    EXPECT_EQ(runs(), "doctor --etcd3=HOST --test-write --timeout=2 --format=json -- one\n");
    EXPECT_THAT(page(true), AllOf(HasSubstr("a2 cannot log in to a1"), HasSubstr("log: password"),
                                  HasSubstr("Correct PATH. Then restart Patroni."),
                                  HasSubstr("<code>patctl reinit one a2 --dry-run</code>"),
                                  HasSubstr("a1: the log."), Not(HasSubstr("/etc/"))));
    EXPECT_THAT(page(false), AllOf(HasSubstr("a2 cannot log in to a1"),
                                   Not(HasSubstr("log: password")), Not(HasSubstr("/etc/"))));
    const auto finding = [&](bool is_operator) {
        const auto shown = diagnosis_document(row(), diagnoses_.find(row()), is_operator);
        EXPECT_EQ(shown.find("configuration"), nullptr);
        return patroni::codec::list_field(shown, "findings").front();
    };
    const patroni::Value for_viewer = finding(false);
    const patroni::Value for_operator = finding(true);
    EXPECT_TRUE(for_viewer.find("evidence")->is_null());
    EXPECT_FALSE(for_operator.find("evidence")->is_null());
}

TEST_F(ConsoleDiagnoses, AreSharedByAllWhoAsk) {
    write_program("sleep 0.3\n" + std::string(k_report));
    diagnoses_.start(row());
    EXPECT_THAT(page(false), HasSubstr("Examining PostgreSQL"));
    diagnosed();
    diagnosed();
    EXPECT_EQ(std::ranges::count(runs(), '\n'), 1);
}

TEST_F(ConsoleDiagnoses, GetTheMembersThatTheConsoleRemembers) {
    sim_.kill("a2");
    sim_.expire();
    ASSERT_TRUE(run_until([&] { return row().cluster->can_forget("a2"); }));
    ASSERT_TRUE(fleet_.forget(row(), "a2"));
    write_program("echo \"$PATCTL_KNOWN_MEMBERS\" > " + program_ + ".runs");
    diagnosed();
    const auto known = patroni::to_roster_state(patroni::known_from_json(runs()).value());
    ASSERT_EQ(known.members.size(), 2U);
    EXPECT_TRUE(known.members.front().was_primary());
    EXPECT_TRUE(known.members.back().memory.is_forgotten);
}

TEST_F(ConsoleDiagnoses, ShowKeysOfTheDcsAndOneFullStop) {
    write_program(R"sh(cat <<END
{"format": "patroni.doctor/1", "members": [{"name": "a2"}], "findings": [
 {"cause": "is gone (/service/one/status lists it)", "remedy": "Read /var/log/a. Start it."}]
}
END)sh");
    diagnosed();
    EXPECT_THAT(page(false), AllOf(HasSubstr("(/service/one/status lists it)"),
                                   HasSubstr("<p>Read PATH. Start it.</p>")));
}

TEST_F(ConsoleDiagnoses, OnlyRunWhenStarted) {
    write_program(k_report);
    EXPECT_EQ(diagnoses_.find(row()), nullptr);
    EXPECT_THAT(page(true), HasSubstr("has not been examined yet"));
    EXPECT_EQ(runs(), "");
}

TEST_F(ConsoleDiagnoses, ReportAFailure) {
    write_program("echo 'patctl: /etc/patroni.yml: no such file' >&2; exit 2");
    EXPECT_EQ(diagnosed().error, "The diagnosis failed: PATH: no such file.");
    EXPECT_THAT(page(false), HasSubstr("PATH: no such file."));
}

TEST_F(ConsoleDiagnoses, ReportAnUnreadableDcs) {
    write_program(R"(echo '{"format":"patroni.doctor/1","members":[],"store":{"message":null}}'
exit 5)");
    EXPECT_THAT(diagnosed().error, HasSubstr("the DCS cannot be read"));
}

TEST_F(ConsoleDiagnoses, EndAfterTheirLimit) {
    write_program("sleep 30");
    EXPECT_EQ(diagnosed().error, "The diagnosis did not end within 1 s.");
}

}  // namespace
}  // namespace console
