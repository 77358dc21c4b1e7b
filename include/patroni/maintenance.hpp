#pragma once

#include <patroni/maintenance_tasks.hpp>
#include <patroni/member.hpp>
#include <patroni/runtime.hpp>
#include <patroni/seeds.hpp>
#include <patroni/types/callback.hpp>
#include <patroni/types/discovery.hpp>
#include <patroni/types/operation.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/secret.hpp>
#include <patroni/types/sql_options.hpp>

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>
#include <string_view>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

class Monitor;

/// Options of a Maintenance that apply to all its tasks.
struct MaintenanceOptions {
    /// Credentials and TLS of the REST API. `log` also covers the DCS.
    MemberOptions member = {};

    /// If true, PostgreSQL is asked before a restart whether it would start with its configuration
    /// files, and before a leader change for the risks of `run_doctor`. That needs libpq at run
    /// time, and a login. Without a login, the plan has a note.
    bool checks_server_files = true;
    /// The login for those checks. An empty user: that of libpq's variables, such as PGUSER.
    std::string postgres_user = {};
    Secret postgres_password = {};  ///< Empty: libpq looks for one.
    /// The login for the checks of its own cluster, if there is no other one.
    ConfiguredLogin superuser = {};

    /// Members found earlier; see `ClientOptions::known`.
    Known known = {};
    /// For a program that stores the members between its runs. It returns those of one cluster; if
    /// there are none, `known` applies. It is called on the thread of the task, also during a wait.
    /// Without it, the object remembers the members from one WaitFor to the next. With registrator,
    /// it does so for all tasks.
    std::function<Known(const Seeds&)> load_known = {};
    /// The counterpart of `load_known`: called with `Client::known` after each status.
    std::function<void(const Seeds&, const Known&)> save_known = {};
    /// Called on the thread of the task with each status that it has read.
    std::function<void(const Seeds&, const StatusReport&)> on_status = {};

    /// Partnerships from earlier runs, for the promotion or demotion of a cluster.
    std::vector<Partnership> known_partners = {};
    /// Called on the thread of such a task with each partnership that it has found.
    std::function<void(const Partnership&)> on_partner = {};
};

/// Something that has happened during a task.
struct Progress {
    enum class Kind {
        state,    ///< The task is waiting, or the cluster has changed.
        skipped,  ///< A step is no longer needed.
        step,     ///< A change of a rolling restart or drain has ended.
        refused,  ///< Such a change is no longer possible; `step` has the error.
    };
    Kind kind = Kind::state;
    std::string message = {};  ///< For people. Text from servers is escaped.
    /// The time since the present change or wait began.
    std::chrono::milliseconds elapsed{0};
    std::string scope = {};                 ///< The cluster of a step.
    std::string member = {};                ///< Empty if the step concerns no single member.
    std::optional<ChangeReport> step = {};  ///< Set for the kinds `step` and `refused`.
};

std::string_view to_string(Progress::Kind kind) noexcept;

/// Options of one call of `Maintenance::run` or `Maintenance::start`.
struct RunOptions {
    /// The cluster: "batman", or "batman/0" for a group of a Citus cluster. Empty: `Seeds::scope`,
    /// or the cluster of the members.
    std::string scope = {};
    /// The limit for the whole task. nullopt or 0: five minutes for each change and each wait.
    std::optional<std::chrono::milliseconds> timeout = std::nullopt;
    AcceptedRisks accept = {};  ///< By default, each risk is a refusal.
    /// Plans and checks everything, but changes nothing.
    bool dry_run = false;
    /// If false, a change ends with the response of the member, and is not verified.
    bool waits = true;
    /// Announces each switchover or restart in the DCS this long before it begins, so that routers
    /// and pools hold their clients. It needs `waits`.
    std::optional<std::chrono::seconds> announce = std::nullopt;
    /// Fingerprints from a dry run with the same `announce` and `accept`. If the list is not empty,
    /// any other plan is refused. So is one with a new kind of warning, or whose member has been
    /// restarted since. A fingerprint includes the candidate of a leader change only if the task
    /// names that candidate.
    std::vector<std::string> approved_plans = {};
    /// Cancels the task: no further step begins. Before the first step, that is an Error of kind
    /// `cancelled`. Later, the report has what was done. A change that was already sent has an
    /// `unknown` outcome. An announced one is withdrawn, which takes up to 5 s. Within the
    /// last `loop_wait`, Patroni can miss that, so the outcome stays `unknown`.
    std::stop_token stop = {};
    /// Called after each step, and while the task is waiting.
    std::function<void(const Progress&)> on_progress = {};
};

/// Lets a user see and confirm the plan of a task. Both functions are optional, and are called on
/// the thread of the task. They get the report as far as it is known. WaitFor and ChooseCandidate
/// have no plan, and call neither.
template <class Report>
struct Dialog {
    /// Called once after the checks, even for a refusal and in a dry run.
    std::function<void(const Report&)> on_plan = {};
    /// Called after that, only if a change would follow. If it returns false, the task ends with an
    /// Error of kind `cancelled`. Otherwise the time limit starts again, and all checks are
    /// repeated. The task is refused if they fail, or if its plan is no longer the confirmed one.
    std::function<bool(const Report&)> confirm = {};
};

/// Changes clusters as `patctl` does, with the same checks: a switchover or another single action,
/// a rolling restart, a drain. The tasks are the structs in maintenance_tasks.hpp.
///
///     patroni::Maintenance maintenance{patroni::Seeds::etcd3("10.0.0.1").value()};
///     const auto report = maintenance.run(patroni::Switchover{}, {.scope = "batman"});
///     if (!report.succeeded()) { std::cerr << report << '\n'; }
///
/// Each change has the same steps: read the cluster, plan, check, confirm, wait for the candidate,
/// send, verify and report.
///
/// A refused or failed change is a report, not an error. Errors mean that the source could not be
/// read, that the task is invalid, or that a wait has expired.
///
/// `run` works on the calling thread, and several threads may call it at the same time. An
/// exception from a callback ends the task and reaches the caller; a change may have been sent.
///
/// Runtime describes `fork`: a child process needs its own object.
class Maintenance {
public:
    /// For `run`. `source` is a URL as for Client. Throws Failure (config) if it is invalid.
    explicit Maintenance(std::string_view source, MaintenanceOptions options = {});
    /// For `run`, with any source. Nothing is sent before the first task.
    explicit Maintenance(Seeds seeds, MaintenanceOptions options = {});
    /// For `start`. The Runtime must outlive this object.
    Maintenance(Runtime& runtime, Seeds seeds, MaintenanceOptions options = {});
    /// Uses the source of `monitor`, and what it remembers about the members. So what one of the
    /// two forgets, the other forgets too. `options` has the TLS settings and the credentials.
    /// `start` works if the Monitor is on a Runtime, which must outlive this object. The Monitor
    /// itself need not.
    explicit Maintenance(Monitor& monitor, MaintenanceOptions options = {});
    /// Cancels the tasks of `start`, and waits for their threads. That can take some seconds while
    /// a drain reads the DCS.
    ~Maintenance();
    Maintenance(Maintenance&&) noexcept;
    Maintenance& operator=(Maintenance&&) noexcept;

    /// Runs a task to its end. Throws Failure.
    template <class Task>
    typename Task::Report run(Task task, RunOptions options = {},
                              Dialog<typename Task::Report> dialog = {});

    /// Asynchronous version of `run`, for the Runtime's thread. The task gets a thread of its own.
    /// `done`, `on_progress` and the log are called on the Runtime's thread, never from
    /// within this function. They are dropped if the object is destroyed first. Throws Failure:
    /// `config` without a Runtime, `limit` if no thread can be started.
    template <class Task>
    Operation start(Task task, RunOptions options,
                    Callback<void(Result<typename Task::Report>)> done,
                    Dialog<typename Task::Report> dialog = {});

    /// Reads a status, and then works like `Client::forget_member`, so that a removed member does
    /// not delay later waits. It blocks, also on a Runtime. Throws Failure.
    bool forget_member(std::string_view member, std::string_view scope = {});
    /// Asynchronous version of `forget_member`; see `start`.
    Operation start_forget_member(std::string_view member, std::string_view scope,
                                  Callback<void(Result<bool>)> done);
    /// Forgets the members of a deleted cluster, so that later waits do not ask or miss them. An
    /// empty `scope` is `Seeds::scope`. It sends no request, and is thread-safe.
    void forget_cluster(std::string_view scope);

private:
    class Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace patroni
