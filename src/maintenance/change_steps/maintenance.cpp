#include "change_rules/fingerprint.hpp"
#include "change_rules/plan.hpp"
#include "change_steps/address_advice.hpp"
#include "change_steps/announced_change.hpp"
#include "change_steps/drain.hpp"
#include "change_steps/plan_checks.hpp"
#include "change_steps/removal_plan.hpp"
#include "change_steps/rolling_restart.hpp"
#include "change_steps/task_threads.hpp"
#include "change_steps/wait.hpp"
#include "change_steps/wait_memory.hpp"
#include "entry_points/inherited.hpp"
#include "entry_points/runtime_impl.hpp"
#include "entry_points/user_callback.hpp"
#include "monitor/monitor_impl.hpp"
#include "observe/member_identity.hpp"

#include <patroni/maintenance.hpp>

#include <algorithm>
#include <array>
#include <concepts>
#include <optional>
#include <set>
#include <type_traits>
#include <utility>

namespace patroni {
namespace change_steps {
namespace {

[[noreturn]] void refuse_task(std::string message) {
    throw Failure(Error{.kind = ErrorKind::config, .message = std::move(message)});
}

/// Shows the plan. If it `has_work`, also asks for the confirmation, unless this is a dry run.
/// Returns true if the user was asked: that can take hours, so the task must be planned again.
/// Throws Failure (cancelled).
template <class Report>
bool ask_user(Changer& changer, const Dialog<Report>& dialog, const Report& report, bool has_work) {
    if (dialog.on_plan) {
        dialog.on_plan(report);
    }
    if (!dialog.confirm || !has_work || changer.session().loop().options().dry_run) {
        return false;
    }
    if (!dialog.confirm(report)) {
        throw Failure(Error{.kind = ErrorKind::cancelled, .message = "nothing was changed"});
    }
    changer.on_confirmed();
    return true;
}

const std::string& scope_of(Changer& changer) {
    return changer.session().loop().options().scope;
}

ChangeReport checked_plan(Changer& changer, const Action& action) {
    const std::string& scope = scope_of(changer);
    const auto* removal = std::get_if<RemoveCluster>(&action);
    ChangeReport report;
    report.plan =
        (removal != nullptr ? plan_removal(changer, scope, *removal) : changer.plan(scope, action))
            .value();
    change_rules::refuse_ambiguous_names(report.plan, action);
    if (const auto* restart = std::get_if<RestartMembers>(&action);
        restart != nullptr && restart->restarts_any) {
        report.plan = changer.plan_any_restart(std::move(report.plan)).value();
    }
    changer.check(report).value();
    add_address_advice(changer.session(), report);
    return report;
}

ChangeReport carry_out(Changer& changer, const Action& action, const Dialog<ChangeReport>& dialog,
                       const Seeds& /*seeds*/) {
    const RunOptions& options = changer.session().loop().options();
    if (options.announce && !can_be_announced(action)) {
        refuse_task("only a switchover or restart without a time of its own can be announced");
    }
    ChangeReport report = checked_plan(changer, action);
    if (ask_user(changer, dialog, report, !report.plan.refusal)) {
        report = checked_plan(changer, action);
    }
    if (!report.plan.refusal && !options.dry_run) {
        changer.execute_checked(report, report.plan.findings).value();
    }
    changer.conclude(options.scope, report);
    add_address_advice(changer.session(), report);
    return report;
}

/// For a RollingRestarter or a Drainer.
template <class Steps, class Task, class... More>
typename Task::Report carry_out_steps(Changer& changer, const Task& task,
                                      const Dialog<typename Task::Report>& dialog,
                                      const More&... more) {
    std::optional<Steps> steps(std::in_place, changer, task, more...);
    steps->plan().value();
    const auto report = [&] {
        auto current = steps->report();
        add_address_advice(changer.session(), current);
        return current;
    };
    if (ask_user(changer, dialog, report(), steps->has_work())) {
        steps.emplace(changer, task, more...);
        steps->plan().value();
    }
    steps->execute();
    auto result = report();
    const auto has_changed = [](const ChangeReport& step) {
        return step.outcome && step.outcome->has_had_effect();
    };
    if (result.outcome == OutcomeKind::rejected && std::ranges::any_of(result.steps, has_changed)) {
        result.outcome = OutcomeKind::incomplete;
    }
    return result;
}

RollingRestartReport carry_out(Changer& changer, const RollingRestart& task,
                               const Dialog<RollingRestartReport>& dialog, const Seeds& /*seeds*/) {
    return carry_out_steps<RollingRestarter>(changer, task, dialog);
}

DrainReport carry_out(Changer& changer, const Drain& task, const Dialog<DrainReport>& dialog,
                      const Seeds& seeds) {
    const std::string& named = scope_of(changer).empty() ? seeds.scope : scope_of(changer);
    return carry_out_steps<Drainer>(changer, task, dialog, named);
}

ClusterStatus carry_out(Changer& changer, const WaitFor& task,
                        const Dialog<ClusterStatus>& /*dialog*/, const Seeds& /*seeds*/) {
    return observe::with_source_names(wait_for(changer, task).value());
}

MemberHealth carry_out(Changer& changer, const ChooseCandidate& task,
                       const Dialog<MemberHealth>& /*dialog*/, const Seeds& /*seeds*/) {
    changer.session().use_member_names();
    return changer.session().await_candidate(scope_of(changer), task.filter).value();
}

/// Returns the seeds for a task, and completes its scope.
template <class Task>
Seeds choose_scope(Seeds seeds, const Task& /*task*/, std::string& scope) {
    if (scope.empty()) {
        scope = seeds.scope;
    }
    return seeds;
}

/// A drain is about all clusters of a DCS.
Seeds choose_scope(Seeds seeds, const Drain& /*task*/, std::string& /*scope*/) {
    if (is_store(seeds.kind)) {
        seeds.scope.clear();
    }
    return seeds;
}

/// A change needs the members' own reports, and reads a partner only for its checks.
template <class Task>
Session::Options session_options(const Task& /*task*/, const std::string& scope,
                                 const MaintenanceOptions& options, WaitMemory& memory) {
    return {.maintenance = memory.for_change(options, scope)};
}

Session::Options session_options(const WaitFor& task, const std::string& scope,
                                 const MaintenanceOptions& options, WaitMemory& memory) {
    Session::Options session{.maintenance = memory.attach(options, scope),
                             .accepts_published = task.accepts_published};
    if (task.state == WaitFor::State::healthy) {
        session.partners = {.are_read = true, .known = options.known_partners};
    }
    return session;
}

bool has_removed_cluster(const ChangeReport& report) {
    return std::holds_alternative<RemoveCluster>(report.plan.action) && report.outcome &&
           report.succeeded();
}

/// All actions share one instance of the templates here.
template <class Task>
using Stored = std::conditional_t<std::same_as<typename Task::Report, ChangeReport>, Action, Task>;

/// Throws Failure.
template <class Task, class Report>
Report run_task(const Seeds& seeds, const MaintenanceOptions& options, WaitMemory& memory,
                const Task& task, RunOptions run_options, const Dialog<Report>& dialog) {
    if (run_options.announce && !run_options.waits) {
        refuse_task("an announced change must be awaited: set RunOptions::waits");
    }
    if (run_options.stop.stop_requested()) {
        throw Failure(cancelled_early());
    }
    if constexpr (std::derived_from<Report, StepsReport>) {
        run_options.accept.data_loss = false;  // Planned work can always stop instead.
    }
    const Seeds read_seeds = choose_scope(seeds, task, run_options.scope);
    Session::Options of_session = session_options(task, run_options.scope, options, memory);
    of_session.run = std::move(run_options);
    Session session(read_seeds, std::move(of_session));
    Changer changer(session);
    try {
        Report report = carry_out(changer, task, dialog, seeds);
        if constexpr (std::same_as<Report, ChangeReport>) {
            if (has_removed_cluster(report) && !session.loop().options().dry_run) {
                memory.forget_cluster(seeds, options, cluster_of(report.plan));
            }
            memory.on_change(report);
        } else if constexpr (std::derived_from<Report, StepsReport>) {
            for (const ChangeReport& step : report.steps) {
                memory.on_change(step);
            }
        }
        return report;
    } catch (const Failure& failure) {
        Error error = failure.error();
        add_address_advice(session, error.message);
        throw Failure(std::move(error));
    }
}

}  // namespace

}  // namespace change_steps

std::string_view to_string(Progress::Kind kind) noexcept {
    constexpr std::array<std::string_view, 4> k_names{"state", "skipped", "step", "refused"};
    return k_names[static_cast<std::size_t>(kind)];
}

std::vector<std::string> StepsReport::fingerprints() const {
    std::set<std::string> found;
    for (const ChangeReport& step : steps) {
        if (!step.fingerprint.empty()) {
            found.insert(step.fingerprint);
        }
    }
    if (found.empty()) {
        return {change_rules::k_approves_nothing};
    }
    return {found.begin(), found.end()};
}

class [[gnu::visibility("hidden")]] Maintenance::Impl {
public:
    Impl(Runtime* runtime, Seeds seeds, MaintenanceOptions options,
         const std::shared_ptr<Monitor::Impl>& monitor = nullptr)
        : runtime_(runtime),
          seeds_(std::move(seeds)),
          options_(std::move(options)),
          memory_(seeds_.kind, monitor) {
        if (runtime_ != nullptr) {
            refuse_if_inherited(impl_of(*runtime_).owner());
        }
    }

    const OwningProcess& owner() const noexcept { return owner_; }

    template <class Task, class Report>
    Report run(const Task& task, RunOptions options, const Dialog<Report>& dialog) {
        refuse_if_inherited(owner_);
        return change_steps::run_task(seeds_, options_, memory_, task, std::move(options), dialog);
    }

    void forget_cluster(std::string_view scope) {
        refuse_if_inherited(owner_);
        memory_.forget_cluster(seeds_, options_, scope.empty() ? seeds_.scope : std::string(scope));
    }

    bool forget_member(std::string_view member, std::string_view scope) {
        refuse_if_inherited(owner_);
        return memory_.forget_member(seeds_of(scope), options_, member);
    }

    Operation start_forget_member(std::string member, std::string_view scope,
                                  Callback<void(Result<bool>)> done) {
        const auto thread = new_thread(done, {});
        return threads_.start<bool>(
            thread,
            [this, connection = options_for(*thread), seeds = seeds_of(scope),
             member = std::move(member)] {
                return memory_.forget_member(seeds, connection, member);
            },
            user_callback(*runtime_, std::move(done)));
    }

    template <class Task, class Report>
    Operation start(Task task, RunOptions options, Callback<void(Result<Report>)> done,
                    Dialog<Report> dialog) {
        const std::shared_ptr<change_steps::TaskThread> thread = new_thread(done, options.stop);
        options.stop = thread->stop_token();
        options.on_progress = thread->on_runtime<Progress>(std::move(options.on_progress));
        return threads_.start<Report>(
            thread,
            [this, connection = options_for(*thread), task = std::move(task),
             options = std::move(options), dialog = std::move(dialog)] {
                return change_steps::run_task(seeds_, connection, memory_, task, options, dialog);
            },
            user_callback(*runtime_, std::move(done)));
    }

private:
    Seeds seeds_of(std::string_view scope) const {
        Seeds seeds = seeds_;
        if (!scope.empty()) {
            seeds.scope = scope;
        }
        return seeds;
    }

    template <class Done>
    std::shared_ptr<change_steps::TaskThread> new_thread(const Done& done,
                                                         const std::stop_token& stop) {
        refuse_if_inherited(owner_);
        refuse_if_empty(done);
        if (runtime_ == nullptr) {
            change_steps::refuse_task("start needs an object that was created on a Runtime");
        }
        return std::make_shared<change_steps::TaskThread>(*runtime_, stop);
    }

    /// Their log is called on the Runtime's thread.
    MaintenanceOptions options_for(change_steps::TaskThread& thread) const {
        MaintenanceOptions options = options_;
        options.member = thread.on_runtime(options_.member);
        return options;
    }

    OwningProcess owner_;
    Runtime* runtime_;
    Seeds seeds_;
    MaintenanceOptions options_;
    change_steps::WaitMemory memory_;
    /// The last member, so that the threads end before what they use.
    change_steps::TaskThreads threads_;
};

Maintenance::Maintenance(std::string_view source, MaintenanceOptions options)
    : Maintenance(Seeds::from_url(source).value(), std::move(options)) {}
Maintenance::Maintenance(Seeds seeds, MaintenanceOptions options)
    : impl_(std::make_unique<Impl>(nullptr, std::move(seeds), std::move(options))) {}
Maintenance::Maintenance(Runtime& runtime, Seeds seeds, MaintenanceOptions options)
    : impl_(std::make_unique<Impl>(&runtime, std::move(seeds), std::move(options))) {}

Maintenance::Maintenance(Monitor& monitor, MaintenanceOptions options) {
    const Monitor::Impl& shared = *impl_of(monitor);
    refuse_if_inherited(shared.owner());
    impl_ = std::make_unique<Impl>(shared.has_own_thread() ? nullptr : &shared.runtime(),
                                   shared.source().seeds, std::move(options), impl_of(monitor));
}

Maintenance::Maintenance(Maintenance&&) noexcept = default;

Maintenance::~Maintenance() {
    abandon_if_inherited(impl_);
}

Maintenance& Maintenance::operator=(Maintenance&& other) noexcept {
    abandon_if_inherited(impl_);
    impl_ = std::move(other.impl_);
    return *this;
}

bool Maintenance::forget_member(std::string_view member, std::string_view scope) {
    return impl_->forget_member(member, scope);
}

Operation Maintenance::start_forget_member(std::string_view member, std::string_view scope,
                                           Callback<void(Result<bool>)> done) {
    return impl_->start_forget_member(std::string(member), scope, std::move(done));
}

void Maintenance::forget_cluster(std::string_view scope) {
    impl_->forget_cluster(scope);
}

template <class Task>
typename Task::Report Maintenance::run(Task task, RunOptions options,
                                       // NOLINTNEXTLINE(*-value-param): like that of `start`
                                       Dialog<typename Task::Report> dialog) {
    return impl_->run(change_steps::Stored<Task>(std::move(task)), std::move(options), dialog);
}

template <class Task>
Operation Maintenance::start(Task task, RunOptions options,
                             Callback<void(Result<typename Task::Report>)> done,
                             Dialog<typename Task::Report> dialog) {
    return impl_->start(change_steps::Stored<Task>(std::move(task)), std::move(options),
                        std::move(done), std::move(dialog));
}

// NOLINTBEGIN(bugprone-macro-parentheses): the argument is a type.
#define PATRONI_TASK(Task)                                                                        \
    template Task::Report Maintenance::run(Task, RunOptions, Dialog<Task::Report>);               \
    template Operation Maintenance::start(Task, RunOptions, Callback<void(Result<Task::Report>)>, \
                                          Dialog<Task::Report>)
// NOLINTEND(bugprone-macro-parentheses)

PATRONI_TASK(Switchover);
PATRONI_TASK(Failover);
PATRONI_TASK(CancelScheduledSwitchover);
PATRONI_TASK(RestartMembers);
PATRONI_TASK(CancelRestarts);
PATRONI_TASK(ReinitializeMembers);
PATRONI_TASK(ReloadMembers);
PATRONI_TASK(SetPause);
PATRONI_TASK(ChangeConfig);
PATRONI_TASK(DemoteCluster);
PATRONI_TASK(PromoteCluster);
PATRONI_TASK(RemoveCluster);
PATRONI_TASK(RollingRestart);
PATRONI_TASK(Drain);
PATRONI_TASK(WaitFor);
PATRONI_TASK(ChooseCandidate);

#undef PATRONI_TASK

}  // namespace patroni
