// In incidents that tests/servers/systemd has recorded, each read of a host fails or ends early in
// turn. The result may become less certain, but it is never OK, and never has a new cause.
#include "base/named_file.hpp"
#include "base/text.hpp"
#include "codec/fields.hpp"
#include "doctor/findings.hpp"
#include "doctor/member_reader.hpp"
#include "unit/patctl/reports.hpp"

#include <gmock/gmock.h>

#include <deque>
#include <map>
#include <set>

namespace patroni::doctor {
namespace {

using codec::list_field;
using codec::object_field;
using codec::text_field;

enum class Fault {
    none,
    denied,      ///< The script or the query fails, and later ones work.
    silent,      ///< The same without a message.
    ends_early,  ///< Half of the output arrives, and then the time is over.
};

struct Exchange {
    std::string request;
    ShellChannel::Reply reply;
};

/// Which read of a host has a fault, and what has happened.
struct Trial {
    Fault fault = Fault::none;
    int number = -1;
    int reads = 0;
    int unrecorded = 0;
};

/// Responds as the host did. A request that was not recorded fails.
class RecordedHost final : public ShellChannel {
public:
    RecordedHost(const std::vector<Exchange>& exchanges, Trial& trial)
        : exchanges_(exchanges), trial_(trial) {}

    Reply exchange(std::string_view input) override {
        const auto recorded = std::ranges::find_if(exchanges_, [&](const Exchange& one) {
            return input.starts_with(one.request) || input.ends_with(one.request);
        });
        const bool is_recorded = recorded != exchanges_.end();
        trial_.unrecorded += is_recorded ? 0 : 1;
        const Fault fault = trial_.reads++ == trial_.number ? trial_.fault : Fault::none;
        const bool is_query = input.ends_with(":SQLSTATE\n");
        if (has_ended_ || fault == Fault::ends_early) {
            const std::string text = is_recorded && !has_ended_ ? recorded->reply.text : "";
            has_ended_ = true;
            return {text.substr(0, text.size() / 2), std::nullopt};
        }
        if (fault == Fault::denied) {
            return is_query ? Reply{"", "58030"} : Reply{"\nMARKe\ncat: x: Permission denied", "1"};
        }
        if (fault == Fault::silent || !is_recorded) {
            return {"", is_query ? "57014" : "137"};
        }
        return recorded->reply;
    }

    const std::string& mark() const noexcept override { return mark_; }

private:
    const std::vector<Exchange>& exchanges_;
    Trial& trial_;
    bool has_ended_ = false;
    std::string mark_ = "MARK";
};

MemberHealth member_of(const Value& row) {
    const std::string host = text_field(row, "host");
    MemberHealth member =
        patroni::testing::healthy(text_field(row, "name"), 0, parse_role(text_field(row, "role")));
    member.discovered.api = Origin{false, {host, 8008}};
    member.postgres = HostPort{host, 5432};
    member.state = text_field(row, "state");
    member.healthy = list_field(row, "reasons").empty();
    for (const Value& reason : list_field(row, "reasons")) {
        member.reasons.push_back(*reason.if_string());
    }
    if (row.find("observed_at")->is_null()) {
        member.observed_at.reset();
        member.role = Role::gone;
        member.can_take_over = false;
    }
    return member;
}

ClusterStatus status_of(const Value& document) {
    ClusterStatus status;
    status.scope = text_field(document, "scope");
    status.system_identifier = text_field(document, "system_identifier");
    status.verdict = text_field(document, "verdict") == "ok" ? Verdict::ok : Verdict::degraded;
    status.primary = codec::string_field(document, "primary");
    status.lock_holder = codec::string_field(document, "lock_holder");
    std::ranges::transform(list_field(document, "members"), std::back_inserter(status.members),
                           member_of);
    for (const Value& problem : list_field(document, "problems")) {
        status.problems.push_back({text_field(problem, "kind"), text_field(problem, "member"),
                                   text_field(problem, "message")});
    }
    return status;
}

struct Conclusion {
    std::set<std::string> causes = {};  ///< "MEMBER KIND" of the failures and risks.
    std::set<std::string> kinds = {};
    bool is_complete = false;
};

struct MemberFacts {
    HostFacts host;
    std::optional<ServerFacts> server;
};

class FailedReads : public ::testing::TestWithParam<const char*> {
protected:
    FailedReads() {
        for (const MemberHealth& member : status_.members) {
            const Value hosts = object_field(recording_, "hosts");
            for (const Value& one : list_field(hosts, member.name)) {
                exchanges_[member.name].push_back(
                    {text_field(one, "request"),
                     {text_field(one, "text"), text_field(one, "status")}});
            }
        }
    }

    MemberFacts read(const MemberHealth& member, Trial& trial) {
        HostShell shell(std::make_unique<RecordedHost>(exchanges_[member.name], trial));
        const FoundConfig found = find_member_config(shell, status_.scope, member);
        HostFacts host{
            .member = member.name, .config = found.config, .invalid_file = found.invalid_file};
        examine_host(shell, status_, member, Value(), std::nullopt, host);
        auto server = read_server_on_host(shell, host);
        return {std::move(host), std::move(server)};
    }

    Conclusion conclude(const std::vector<const MemberFacts*>& members) const {
        ClusterFacts cluster{.status = status_};
        for (const MemberFacts* member : members) {
            cluster.hosts.push_back(member->host);
            if (member->server) {
                cluster.servers.push_back(*member->server);
            }
        }
        cluster.dynamic = cluster.leader() != nullptr ? cluster.leader()->dynamic : Value();
        Conclusion result{.is_complete = unexamined_parts(cluster, "").empty()};
        for (const Finding& finding : findings_of(cluster)) {
            if ((finding.severity || finding.is_risk) && !is_problem_of_status(finding)) {
                result.causes.insert(finding.member + " " + finding.kind);
            }
            result.kinds.insert(finding.kind);
        }
        return result;
    }

    /// A problem is shown as it is if its cause is unknown.
    bool is_problem_of_status(const Finding& finding) const {
        return std::ranges::count(status_.problems, finding.kind, &ClusterProblem::kind) > 0;
    }

    const Value recording_ =
        Value::parse(
            read_named_file(std::string(PATRONI_TEST_DATA "/doctor/") + GetParam() + ".json")
                .value())
            .value();
    const ClusterStatus status_ = status_of(object_field(recording_, "status"));
    std::map<std::string, std::vector<Exchange>> exchanges_;
};

TEST_P(FailedReads, NeverGiveOkOrANewCause) {
    std::vector<Trial> plain(status_.members.size());
    std::deque<MemberFacts> facts;
    std::vector<const MemberFacts*> all;
    for (std::size_t i = 0; i < plain.size(); ++i) {
        all.push_back(&facts.emplace_back(read(status_.members[i], plain[i])));
        ASSERT_EQ(plain[i].unrecorded, 0)
            << "a read has changed: see tests/servers/systemd/README.md";
        ASSERT_GT(plain[i].reads, 10);
    }
    const Conclusion truth = conclude(all);
    ASSERT_THAT(truth.kinds, ::testing::Contains(text_field(recording_, "cause")));
    for (std::size_t i = 0; i < plain.size(); ++i) {
        for (int number = 0; number < plain[i].reads; ++number) {
            for (const Fault fault : {Fault::denied, Fault::silent, Fault::ends_early}) {
                SCOPED_TRACE(status_.members[i].name + ", read " + std::to_string(number) +
                             ", fault " + std::to_string(static_cast<int>(fault)));
                Trial trial{fault, number};
                const MemberFacts damaged = read(status_.members[i], trial);
                std::vector<const MemberFacts*> members = all;
                members[i] = &damaged;
                const Conclusion result = conclude(members);
                EXPECT_THAT(result.causes, ::testing::IsSubsetOf(truth.causes));
                EXPECT_TRUE(!result.is_complete || result.causes == truth.causes);
            }
        }
    }
}

INSTANTIATE_TEST_SUITE_P(Recorded, FailedReads,
                         ::testing::Values("stopped_unit", "killed_leader", "stop_timeout",
                                           "disconnected_replica", "paused_replay",
                                           "refused_application"),
                         [](const auto& one) { return std::string(one.param); });

}  // namespace
}  // namespace patroni::doctor
