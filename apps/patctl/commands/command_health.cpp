#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "codec/member_decoder.hpp"
#include "observe/dcs_contact.hpp"
#include "patctl/commands/commands.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/failure.hpp"
#include "patctl/render/command_output.hpp"
#include "patctl/render/words.hpp"
#include "patctl/source/member_choice.hpp"
#include "patctl/source/source.hpp"
#include "rest/failure_page.hpp"

#include <patroni/member.hpp>
#include <patroni/types/health_explanation.hpp>

#include <algorithm>
#include <chrono>

namespace patctl {
namespace {

using patroni::ChosenMember;
using patroni::Error;
using patroni::ErrorKind;
using patroni::Failure;
using patroni::HealthFacts;
using patroni::Member;
using std::chrono::steady_clock;

/// The cluster can change between the requests for the facts and the health check.
constexpr int k_tries = 3;

/// Reads the facts, then sends the health check, and compares its result with Patroni's rules.
class HealthCheckup {
public:
    HealthCheckup(const ChosenMember& chosen, const std::vector<ChosenMember>& others,
                  patroni::MemberOptions how, std::string target, steady_clock::time_point deadline)
        : chosen_(chosen),
          others_(others),
          how_(std::move(how)),
          member_(chosen.api, how_),
          deadline_(deadline) {
        answer_.member = chosen.name;
        answer_.api = chosen.api;
        answer_.target = std::move(target);
    }

    /// Throws Failure if the member does not respond, or the path is no health check.
    patroni::codec::HealthAnswer run() {
        for (int i = 0; i < k_tries; ++i) {
            check_once();
            const auto agrees = answer_.agrees();
            if (!agrees || *agrees) {
                break;
            }
        }
        return std::move(answer_);
    }

private:
    /// `share`: the limit is this part of the remaining time.
    patroni::CallOptions call(int share = 1) const {
        const auto left =
            std::chrono::ceil<std::chrono::milliseconds>(deadline_ - steady_clock::now());
        return {.timeout = std::max(left / share, std::chrono::milliseconds(1))};
    }

    void check_once() {
        answer_.not_known.clear();
        HealthFacts facts;
        facts.status = member_.call(patroni::GetStatus{}, call()).data;
        const std::string other =
            patroni::codec::identity_mismatch(facts.status, chosen_.scope, chosen_.own_name, "");
        if (!other.empty()) {
            throw Failure(Error{.kind = ErrorKind::conflict,
                                .message = "the address of " + patroni::in_quotes(chosen_.name) +
                                           " belongs to " + other +
                                           ", so the state of the member is unknown",
                                .endpoint = answer_.api.text(),
                                .delivery = patroni::Delivery::answered});
        }
        answer_.version = facts.status.patroni_version;
        if (!facts.status.name && answer_.member != answer_.api.address.text()) {
            facts.name = answer_.member;
        }
        // Paths such as /cluster always return 200.
        if (!patroni::explain_health_check(answer_.target, facts)) {
            throw Failure(misuse(render::safe(answer_.target) +
                                 " is not a health check; use patctl api GET"));
        }
        facts.dcs_lost =
            patroni::observe::has_lost_dcs(facts.status, {}, patroni::wall_now(), false);
        if (facts.dcs_lost) {
            answer_.not_known.push_back(to_line(patroni::observe::cluster_not_requested(
                answer_.api, patroni::observe::dcs_contact_of(facts.status, patroni::wall_now()))));
        } else {
            read_cluster(facts);
        }
        read_config(facts);
        read_leader_position(facts);
        const auto reply = member_.call(patroni::RawRequest{.target = answer_.target}, call());
        answer_.status = reply.status;
        answer_.explanation = *patroni::explain_health_check(answer_.target, facts);
    }

    /// Reads the leader and the member's published state. Without them, conditions are unknown.
    void read_cluster(HealthFacts& facts) {
        try {
            facts.cluster = member_.call(patroni::GetCluster{}, call(4)).data;
            name_by_address(facts);
        } catch (const Failure& failure) {
            facts.dcs_lost = patroni::rest::may_lack_dcs(failure.error());
            answer_.not_known.push_back(to_line(failure.error()));
        }
    }

    /// Patroni reports its name since 3.2. For older versions, `GET /cluster` has the name for the
    /// address.
    void name_by_address(HealthFacts& facts) const {
        if (facts.status.name || !facts.name.empty()) {
            return;
        }
        for (const auto& row : facts.cluster->members) {
            if (row.api == answer_.api) {
                facts.name = row.name;
            }
        }
    }

    /// Without its DCS, Patroni would block a thread for this too.
    void read_config(HealthFacts& facts) {
        if (facts.dcs_lost) {
            return;
        }
        try {
            facts.config = member_.call(patroni::GetConfig{}, call(3)).data;
        } catch (const Failure& failure) {
            answer_.not_known.push_back(to_line(failure.error()));
        }
    }

    /// The exact lag needs the position that the leader reports.
    void read_leader_position(HealthFacts& facts) const {
        const bool wanted = answer_.target.find("lag=") != std::string::npos ||
                            answer_.target.starts_with("/readiness");
        const auto* leader = wanted && facts.cluster ? facts.cluster->leader() : nullptr;
        if (leader == nullptr) {
            return;
        }
        const auto found = std::ranges::find_if(others_, [&](const ChosenMember& other) {
            return other.name == leader->name || other.api == leader->api;
        });
        if (found == others_.end() || found->api == answer_.api) {
            return;
        }
        try {
            patroni::Member other(found->api, how_);
            facts.leader_position = other.call(patroni::GetStatus{}, call(2)).data.location;
        } catch (const Failure&) {
            return;  // The published position is used instead.
        }
    }

    const ChosenMember& chosen_;
    const std::vector<ChosenMember>& others_;
    patroni::MemberOptions how_;
    Member member_;
    steady_clock::time_point deadline_;
    patroni::codec::HealthAnswer answer_;
};

int fail(const Error& error, const ChosenMember& chosen, const std::string& target, Format format,
         Terminal& terminal) {
    if (is_document(format) && error.kind != ErrorKind::config) {
        patroni::codec::HealthAnswer answer;
        answer.member = chosen.name;
        answer.api = chosen.api;
        answer.target = target;
        answer.error = error;
        terminal.out(render::health_text(answer, format));
    }
    return report_failure(error, terminal);
}

}  // namespace

int run_health(const Options& options, Terminal& terminal) {
    const std::string& target = options.words[1];
    if (!target.starts_with('/')) {
        return report_failure(misuse("the path must start with a slash: /" + target), terminal);
    }
    auto source = resolve_source(options, terminal);
    if (!source) {
        return report_failure(source.error(), terminal);
    }
    const auto deadline = steady_clock::now() + options.timeout;
    if (options.words[0].empty()) {
        return report_failure(misuse("the name of the member is empty"), terminal);
    }
    const auto members = find_members(*source, options, terminal, {.member = options.words[0]});
    if (!members) {
        return report_failure(members.error(), terminal);
    }
    const ChosenMember& chosen = *members->named;
    patroni::MemberOptions how;
    how.tls = source->client.member_tls;
    how.log = source->client.log;
    const auto format = options.format_for(terminal.out_is_terminal);
    try {
        const auto answer = HealthCheckup(chosen, members->of_cluster, how, target, deadline).run();
        terminal.out(render::health_text(answer, format));
        if (format == Format::tsv && answer.agrees() == false) {
            terminal.err("patctl: the response differs from the expected one: HTTP " +
                         std::to_string(answer.status) + "\n");
        }
        return answer.status == 200 ? exit_done : exit_failed;
    } catch (const Failure& failure) {
        return fail(failure.error(), chosen, target, format, terminal);
    }
}

}  // namespace patctl
