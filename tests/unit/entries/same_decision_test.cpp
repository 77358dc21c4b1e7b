// Every entry plans the same change in the same situation, and all must decide alike.
//
// $PLAN_PROGRAMS names those for other languages, with colons between them. `scripts/test bindings`
// sets it. Each gets SOURCE COMMAND [OPTION], and prints {"refusal", "warnings", "notes"}.
#include "base/run_program.hpp"
#include "base/text.hpp"
#include "codec/fields.hpp"
#include "daemon_support/patctl_process.hpp"
#include "support/own_file.hpp"
#include "unit/console/console_fleet.hpp"
#include "unit/console/serve_options.hpp"
#include "unit/entries/situations.hpp"
#include "unit/patctl/command_line.hpp"

#include <patroni/maintenance.hpp>

#include <cstdlib>
#include <filesystem>
#include <future>
#include <map>
#include <regex>
#include <set>

namespace patroni::testing {
namespace {

using ::testing::Contains;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using Words = std::vector<std::string>;

/// Without the name of the cluster, which some entries add, and without measured times.
std::string plain(const std::string& text) {
    static const std::regex k_ignored("^demo: | after [0-9]+ s");
    return std::regex_replace(text, k_ignored, "");
}

struct Answer {
    void add(const Finding& finding) {
        if (finding.severity == Finding::Severity::note) {
            notes.insert(plain(finding.message));
        } else if (finding.severity == Finding::Severity::refusal) {
            refusal = plain(finding.message);
        } else {
            warnings.insert(plain(finding.message));
        }
    }

    void add(const OperationPlan& plan) {
        for (const Finding& finding : plan.findings) {
            add(finding);
        }
        for (const std::string& warning : plan.warnings) {
            warnings.insert(plain(warning));
        }
        if (plan.refusal) {
            refusal = plain(plan.refusal->message);
        }
    }

    /// A step of patctl, or the output of a program.
    void add(const Value& document) {
        for (const char* field : {"notices", "warnings"}) {
            for (const Value& warning : codec::list_field(document, field)) {
                warnings.insert(plain(*warning.if_string()));
            }
        }
        for (const Value& note : codec::list_field(document, "notes")) {
            notes.insert(plain(*note.if_string()));
        }
        refusal += plain(codec::text_field(document, "refusal"));
        for (const char* field : {"outcome", "error"}) {
            refusal += plain(codec::text_field(codec::object_field(document, field), "message"));
        }
    }

    std::string refusal;
    std::set<std::string> warnings;
    std::set<std::string> notes;
};

class SameDecision : public console::ConsoleFleet, public ::testing::WithParamInterface<Situation> {
protected:
    SameDecision() {
        sim_.add_cluster({.scope = "demo"});
        situation_.prepare(sim_);
    }

    std::string source() const { return "etcd3://" + sim_.etcd().text(); }
    bool is_rolling() const { return situation_.command == "restart" && situation_.member.empty(); }
    const char* member_field() const {
        const bool is_leader_change =
            situation_.command == "switchover" || situation_.command == "failover";
        return is_leader_change ? "candidate" : "member";
    }

    Words words() const {
        if (is_rolling()) {
            return {"restart", "--rolling"};
        }
        if (situation_.member.empty()) {
            return {situation_.command};
        }
        Words words{situation_.command,
                    "--" + std::string(member_field()) + "=" + situation_.member};
        if (situation_.command == "failover") {
            words.emplace_back("--accept-data-loss");
        }
        return words;
    }

    Action action() const {
        const std::string& member = situation_.member;
        const WhichMembers which{.names = member.empty() ? Words() : Words{member}};
        const std::map<std::string, Action> actions{
            {"switchover",
             Switchover{.candidate = member.empty() ? std::nullopt : std::optional(member)}},
            {"failover", Failover{.candidate = member, .requires_catch_up = true}},
            {"restart", RestartMembers{which}},
            {"reinit", ReinitializeMembers{.which = which}},
            {"pause", SetPause{}},
            {"resume", SetPause{.on = false}}};
        return actions.at(situation_.command);
    }

    /// A failover accepts a loss of data, so that every entry shows its whole plan.
    Answer through_maintenance() const {
        Maintenance maintenance{source()};
        Answer answer;
        if (!is_rolling()) {
            const bool is_failover = situation_.command == "failover";
            const RunOptions options{
                .scope = "demo",
                .accept = {.data_loss = is_failover, .asynchronous = is_failover},
                .dry_run = true};
            std::visit([&](const auto& task) { answer.add(maintenance.run(task, options).plan); },
                       action());
            return answer;
        }
        const auto report = maintenance.run(RollingRestart{}, {.scope = "demo", .dry_run = true});
        for (const Finding& finding : report.findings) {
            answer.add(finding);
        }
        for (const ChangeReport& step : report.steps) {
            answer.add(step.plan);
        }
        return answer;
    }

    Answer through_patctl() const {
        Words arguments = words();
        arguments.insert(arguments.end(), {"--dry-run", "--format=json", source(), "demo"});
        const Printed printed = patctl(arguments);
        Answer answer;
        for (const Value& step : daemon_support::PatctlResult{.output = printed.out}.documents()) {
            answer.add(step);
        }
        return answer;
    }

    Answer through_program(const std::string& program) const {
        const std::string cache = own_file("cache-" + program.substr(program.rfind('/') + 1));
        Words arguments = words();
        arguments.insert(arguments.begin(), {program, source()});
        const std::atomic<bool> is_cancelled = false;
        const auto printed =
            run_program(arguments, {"XDG_CACHE_HOME=" + cache}, std::chrono::minutes(2),
                        is_cancelled, ProgramErrors::inherited);
        std::filesystem::remove_all(cache);
        Answer answer;
        answer.add(Value::parse(printed.value().output).value());
        return answer;
    }

    Answer through_console() {
        watch();
        console::Site site(runtime_, fleet_, with_operator_anna(),
                           {.sources = {{"eu1", console::serve_options({source()})}}});
        Value body =
            Value::object({{"store", "eu1"}, {"scope", "demo"}, {"action", situation_.command}});
        if (!situation_.member.empty()) {
            body.set(member_field(), situation_.member);
        }
        const std::string response = post(site, "/api/v1/plans", "anna", body.to_json());
        const Value plan = Value::parse(response.substr(response.find("\r\n\r\n"))).value();
        Answer answer;
        for (const Value& step : codec::list_field(plan, "steps")) {
            answer.add(step);
        }
        answer.refusal = plain(codec::text_field(plan, "refusal"));
        return answer;
    }

    /// Some checks wait for ten seconds, so all entries run at the same time.
    std::map<std::string, std::future<Answer>> start_entries() const {
        std::map<std::string, std::future<Answer>> answers;
        const auto start = [&](const std::string& name, auto entry) {
            answers[name] = std::async(std::launch::async, entry);
        };
        start("Maintenance", [this] { return through_maintenance(); });
        start("patctl", [this] { return through_patctl(); });
        if (const char* programs = std::getenv("PLAN_PROGRAMS")) {
            for (const std::string_view name : split(programs, ':')) {
                start(std::string(name),
                      [this, program = std::string(name)] { return through_program(program); });
            }
        }
        return answers;
    }

    const Situation& situation_ = GetParam();
};

TEST_P(SameDecision, ThroughEveryEntry) {
    auto running = start_entries();
    std::map<std::string, Answer> answers{{"console", through_console()}};
    for (auto& [name, answer] : running) {
        answers[name] = answer.get();
    }

    const Answer& library = answers.at("Maintenance");
    const bool is_refused = situation_.decision == Situation::Decision::refused;
    if (is_refused) {
        ASSERT_THAT(library.refusal, HasSubstr(situation_.text));
    } else if (situation_.text.empty()) {
        ASSERT_THAT(library.warnings, IsEmpty());
    } else {
        ASSERT_THAT(library.warnings, Contains(HasSubstr(situation_.text))) << library.refusal;
    }

    for (const auto& [name, answer] : answers) {
        SCOPED_TRACE(name);
        if (is_refused) {  // A program can add the command that helps.
            EXPECT_THAT(answer.refusal, HasSubstr(library.refusal));
            continue;
        }
        EXPECT_EQ(answer.refusal, "");
        EXPECT_EQ(answer.warnings, library.warnings);
        EXPECT_EQ(answer.notes, library.notes);
    }
}

INSTANTIATE_TEST_SUITE_P(Situations, SameDecision, ::testing::ValuesIn(situations()),
                         ::testing::PrintToStringParamName());

}  // namespace
}  // namespace patroni::testing
