#include "patctl/cluster_changer.hpp"

#include "advice/state_text.hpp"
#include "base/text.hpp"
#include "change/plan_match.hpp"
#include "patctl/change_checks.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/failure.hpp"
#include "patctl/file_settings.hpp"
#include "patctl/member_choice.hpp"
#include "patctl/pod_change.hpp"
#include "patctl/render/change.hpp"
#include "patctl/render/words.hpp"

#include <algorithm>
#include <iterator>
#include <memory>
#include <utility>

namespace patctl {

using patroni::Error;
using patroni::ErrorKind;
using patroni::OperationPlan;
using patroni::Outcome;
using patroni::OutcomeKind;
using patroni::Result;
using patroni::codec::OperationReport;
using std::chrono::milliseconds;
using std::chrono::steady_clock;

Result<void> ClusterChanger::prepare() {
    if (operations_) {
        return {};
    }
    if (auto named = access_.use_member_names(); !named) {
        return named;
    }
    patroni::OperationsOptions options{.member = access_.member_options()};
    if (options_.has_timeout) {
        options.store_timeout = std::min(options_.timeout, options.store_timeout);
        options.member_timeout = options_.timeout;
    }
    operations_.emplace(access_.loop().runtime(), access_.source().seeds, std::move(options));
    return {};
}

Result<OperationPlan> ClusterChanger::plan(const std::string& cluster, patroni::Action action) {
    if (auto prepared = prepare(); !prepared) {
        return std::move(prepared).error();
    }
    catch_up_.reset();
    const std::size_t slash = cluster.find('/');
    const auto group =
        slash == std::string::npos
            ? std::nullopt
            : patroni::parse_integer<int>(std::string_view(cluster).substr(slash + 1));
    auto planned = access_.loop().run<OperationPlan>([&](auto done) {
        return operations_->start_prepare(group ? cluster.substr(0, slash) : cluster,
                                          std::move(action), group, std::move(done));
    });
    if (!planned) {
        planned.error().message += "; nothing was changed";
        planned.error().delivery = patroni::Delivery::not_sent;
        return planned;
    }
    if (planned->refusal && planned->refusal->reason == patroni::Reason::no_cluster && !group) {
        // The error of a status ends with the clusters that exist.
        if (const auto seen = access_.status(cluster);
            !seen && seen.error().kind == ErrorKind::not_found) {
            const std::string& text = seen.error().message;
            planned->refusal->message += text.substr(std::min(text.rfind("; "), text.size()));
        }
    }
    if (options_.announced) {
        check_announcement(*planned);
    }
    for (const auto& request : planned->requests) {
        if (auto trusted = check_trust(access_.source(), access_.member_options(), request.api);
            !trusted) {
            return std::move(trusted).error();
        }
    }
    return planned;
}

void ClusterChanger::check_approval(OperationPlan& plan) {
    if (plan.refusal || fingerprints_.contains(plan.seen.scope)) {
        return;
    }
    if (!options_.approved_plans.empty()) {
        plan.refusal = patroni::change::find_mismatch(plan, options_.approved_plans);
    }
    if (!plan.refusal) {
        fingerprints_[plan.seen.scope] = patroni::change::fingerprint(plan);
    }
}

std::string ClusterChanger::fingerprint_for(const OperationPlan& plan) const {
    const auto found = fingerprints_.find(plan.seen.scope);
    return found == fingerprints_.end() || plan.refusal ? "" : found->second;
}

Result<std::vector<std::string>> ClusterChanger::warnings(const std::string& cluster,
                                                          const patroni::ClusterStatus& now,
                                                          patroni::Action action) {
    auto planned = plan(cluster, std::move(action));
    if (!planned) {
        return planned.error();
    }
    check_approval(*planned);
    if (auto checked = check_replication(*planned); !checked) {
        return checked.error();
    }
    if (planned->refusal) {
        return refused(render::safe(cluster) + ": " + planned->refusal->message);
    }
    std::ranges::copy(risks_of(*planned, now, options_.announced.has_value()),
                      std::back_inserter(planned->warnings));
    const auto files = check_files_before(*planned, now, terminal_.environment, options_.anyway);
    if (!files) {
        return files.error();
    }
    std::ranges::copy(*files, std::back_inserter(planned->warnings));
    return std::move(planned->warnings);
}

Result<void> ClusterChanger::confirm(const std::string& name, bool is_destructive) {
    if (options_.yes) {
        return {};
    }
    const auto answer = terminal_.ask(is_destructive ? "Type the cluster name (" +
                                                           render::safe(name) + ") to continue: "
                                                     : "Continue? [y/N] ");
    if (!answer) {
        return misuse("cannot ask for confirmation without a terminal: use --yes");
    }
    if (is_destructive ? *answer != name : *answer != "y" && *answer != "yes" && *answer != "Y") {
        return Error{.kind = ErrorKind::cancelled, .message = "nothing was changed"};
    }
    access_.loop().restart_limit();
    catch_up_.reset();
    return {};
}

Result<void> ClusterChanger::execute(OperationReport& report) {
    OperationLoop& loop = access_.loop();
    loop.begin_change();
    if (auto checked = catch_up_ ? Result<void>() : check_replication(report.plan); !checked) {
        return checked;
    }
    if (report.plan.refusal) {
        report.outcome = report.plan.refusal;
        return {};
    }
    // The source of a standby cluster keeps all commits.
    if (catch_up_ && !report.plan.leader_request->scheduled_at && !options_.no_wait &&
        !report.plan.seen.standby_cluster) {
        loss_check_ = std::make_shared<patroni::change::LossCheck>(operations_->io(), report.plan,
                                                                   catch_up_->primary);
        loss_check_->start();
    }
    catch_up_.reset();
    if (options_.announced) {
        announce(report.plan);
    }
    patroni::Operation watch = start_watch(report.plan);
    auto done = send(report);
    if (loss_check_) {
        report_loss(report);
        std::exchange(loss_check_, nullptr)->cancel();
    }
    watch.cancel();
    return done;
}

Result<void> ClusterChanger::send(OperationReport& report) {
    OperationLoop& loop = access_.loop();
    const auto& requests = report.plan.requests;
    auto result = loop.run<patroni::OperationResult>(
        [&](auto done) { return operations_->start_execute(report.plan, std::move(done)); },
        requests.size() == 1 ? "the response of " + render::safe(requests.front().member)
                             : "responses");
    if (!result) {
        return result.error();
    }
    // The API server of Kubernetes removes passwords.
    const bool lacks_password = result->outcome.reason == patroni::Reason::not_authenticated &&
                                access_.source().seeds.kubernetes.through_api_server;
    // A Role can allow pods/exec, but neither pods/proxy nor writes to the DCS.
    const bool lacks_permission = result->outcome.reason == patroni::Reason::access_denied &&
                                  access_.source().seeds.kind == patroni::Seeds::Kind::kubernetes &&
                                  report.plan.leader_request && result->store;
    const bool needs_pod = lacks_password || lacks_permission ||
                           result->outcome.reason == patroni::Reason::certificate_required;
    if (!needs_pod || !change_in_pod(report.plan, *result)) {
        report.steps = result->steps;
    }
    report.outcome = result->outcome;
    access_.forget_overview();
    const bool may_have_begun = result->outcome.kind != OutcomeKind::rejected &&
                                result->outcome.kind != OutcomeKind::unsupported;
    if (!options_.no_wait && !loop.is_cancelled() && may_have_begun) {
        verify(report, *result);
    }
    report.elapsed = std::chrono::ceil<milliseconds>(steady_clock::now() - loop.change_begun());
    return {};
}

bool ClusterChanger::change_in_pod(const OperationPlan& plan, patroni::OperationResult& result) {
    const auto command = pod_command(plan, access_.source().seeds, options_.kubeconfig);
    if (!command) {
        return false;
    }
    access_.reporter().progress(access_.loop().change_begun(),
                                "members require credentials that their pods have: running "
                                "patronictl in a pod with kubectl exec");
    const auto left =
        std::chrono::ceil<milliseconds>(access_.loop().deadline() - steady_clock::now());
    auto outcome = run_in_pod(*command, std::max(milliseconds(1), left));
    if (!outcome) {
        result.outcome.message += ". " + outcome.error().message;
        return false;
    }
    result.outcome = *std::move(outcome);
    if (result.outcome.kind == OutcomeKind::done && is_scheduled(plan.action)) {
        result.outcome.kind = OutcomeKind::scheduled;
    }
    return true;
}

void ClusterChanger::verify(OperationReport& report, const patroni::OperationResult& result) {
    OperationLoop& loop = access_.loop();
    const auto left = std::chrono::ceil<milliseconds>(loop.deadline() - steady_clock::now());
    auto verified = loop.run<Outcome>(
        [&](auto done) {
            return operations_->start_verify(report.plan, result, std::max(milliseconds(1), left),
                                             std::move(done));
        },
        "the result in the cluster");
    if (verified) {
        // The cluster does not show a reload or a restart; its member reports it.
        const auto& action = report.plan.action;
        const bool is_visible = !std::holds_alternative<patroni::ReloadMembers>(action) &&
                                !std::holds_alternative<patroni::RestartMembers>(action);
        report.is_verified = is_visible && verified->kind != OutcomeKind::unknown;
        report.outcome = *std::move(verified);
    }
    if (options_.announced && report.outcome->kind == OutcomeKind::scheduled) {
        await_announced(report);
    } else if (options_.announced && report.outcome->kind == OutcomeKind::unknown &&
               report.outcome->http_status != 0) {
        report.outcome->reason = patroni::Reason::no_answer;
        report.outcome->message = "the member accepted the request, but the DCS does not show it";
    }
}

/// Prints what happens in the cluster. After a leader change, the last state is needed too.
patroni::Operation ClusterChanger::start_watch(const OperationPlan& plan) {
    last_seen_ = nullptr;
    if (options_.no_wait || (!plan.leader_request && !access_.reporter().shows_progress())) {
        return {};
    }
    return operations_->start_watch(plan, [this](std::shared_ptr<const patroni::Cluster> now) {
        const std::string changes =
            last_seen_ ? patroni::advice::state_changes(*last_seen_, *now) : "";
        last_seen_ = std::move(now);
        if (loss_check_) {
            loss_check_->on_cluster(*last_seen_);
        }
        if (!changes.empty()) {
            access_.reporter().progress(access_.loop().change_begun(), changes);
        }
    });
}

int ClusterChanger::run_step(const std::string& about, std::string_view command,
                             const std::string& cluster, patroni::Action action) {
    OperationReport report;
    report.action = command;
    auto planned = plan(cluster, std::move(action));
    Result<void> done = planned ? Result<void>() : Result<void>(planned.error());
    if (access_.loop().is_cancelled() && planned) {
        done = Error{.kind = ErrorKind::cancelled, .message = "cancelled before anything was sent"};
    } else if (planned) {
        report.plan = *std::move(planned);
        check_approval(report.plan);
        report.outcome = report.plan.refusal;
        done = report.outcome || options_.dry_run ? std::move(done) : execute(report);
    }
    if (!done) {
        report.error = std::move(done).error();
    } else if (report.outcome && (report.outcome->reason == patroni::Reason::nothing_to_do ||
                                  report.outcome->reason == patroni::Reason::conditions_not_met)) {
        report.outcome->kind = OutcomeKind::done;
    }
    has_lost_commits_ = report.outcome && report.outcome->reason == patroni::Reason::data_lost;
    const int code = report.outcome ? exit_code(*report.outcome)
                     : report.error ? exit_code(*report.error)
                                    : int{exit_done};
    print_step(about, std::move(report));
    return code;
}

void ClusterChanger::print_step(const std::string& about, OperationReport report) const {
    report.notices = std::exchange(terminal_.warnings, {});
    report.fingerprint = fingerprint_for(report.plan);
    report.advice = report.outcome ? advice_for(*report.outcome) : "";
    terminal_.out(render::step_line(about, report, access_.reporter().format()));
    print_advice(terminal_, report.advice);
}

int ClusterChanger::fail(const std::string& about, std::string_view command,
                         const Error& error) const {
    if (is_document(access_.reporter().format()) && error.kind != ErrorKind::config) {
        OperationReport report;
        report.action = command;
        report.error = error;
        print_step(about, std::move(report));
    }
    return report_failure(error, terminal_, access_.source().tls_advice());
}

std::string ClusterChanger::advice_for(const Outcome& outcome) const {
    if (outcome.reason == patroni::Reason::already_scheduled) {
        return "patctl status shows the scheduled restart: wait for it, or cancel it with patctl "
               "flush";
    }
    if (outcome.reason == patroni::Reason::candidate_behind) {
        return "to find the cause, run patctl doctor with the same source. To accept the loss, use "
               "patctl failover --anyway";
    }
    if (outcome.reason != patroni::Reason::not_authenticated) {
        return "";
    }
    if (access_.source().seeds.kubernetes.through_api_server) {
        return "members require a password, but the Kubernetes API server removes it. Run the "
               "change inside the Kubernetes cluster, for example with kubectl exec POD -- "
               "patronictl";
    }
    return options_.api_user
               ? "the members refused the user " + patroni::in_quotes(*options_.api_user) +
                     ": check its name and password"
               : "members require credentials: use --api-user NAME --api-password-file FILE, or "
                 "-c FILE with restapi.authentication";
}

}  // namespace patctl
