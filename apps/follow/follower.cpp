#include "follow/follower.hpp"

#include "advice/status_document.hpp"
#include "base/clock.hpp"
#include "base/cluster_name.hpp"
#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "client_config/known_members.hpp"
#include "codec/documents.hpp"
#include "codec/json.hpp"
#include "entry_points/runtime_impl.hpp"
#include "follow/change_answer.hpp"
#include "follow/output_lines.hpp"
#include "monitor/monitor_impl.hpp"
#include "patctl/failure.hpp"
#include "pool/member_ip.hpp"
#include "pool/pool_guard_access.hpp"

#include <algorithm>
#include <utility>

namespace follow {
namespace {

using patroni::Result;
using patroni::Selector;
using patroni::Value;
using patroni::codec::to_json;

/// Clients treat the program as hung after three missed heartbeats.
constexpr std::chrono::seconds k_heartbeat{5};
/// Leaves most of the write permission for a restart of this program.
constexpr std::chrono::seconds k_writer_heartbeat{1};
constexpr std::size_t k_max_changes = 32;
constexpr std::size_t k_max_queries = 100;
constexpr std::size_t k_max_operations = 10'000;
/// Generations cost nothing, so an answer has enough of them for any rate of connections.
constexpr std::uint64_t k_connections_per_answer = 100'000;

}  // namespace

Follower::Follower(Followed& followed, std::function<void(const std::string&)> print)
    : followed_(followed),
      print_(std::move(print)),
      heartbeat_timer_(impl_of(followed.runtime).context),
      reusable_answers_(impl_of(followed.monitor)->watcher()),
      on_store_warning_(std::make_shared<patroni::monitor::StoreWarning::Listener>(
          [this](const auto&) { send_heartbeat(); })) {
    impl_of(followed_.monitor)->watcher().store_warning().add(on_store_warning_);
    send_heartbeat();
    events_ = impl_of(followed_.monitor)
                  ->start_events(while_alive(
                      [this](const patroni::TopologyEvent& event) { on_event(event); }));
    observe_replicas(true);
}

Follower::~Follower() {
    events_.cancel();
    observer_.cancel();
    for (auto& [id, operation] : operations_) {
        operation.cancel();
    }
    for (RunningChange& change : changes_) {
        change.thread->stop();  // All of them, before the first one is awaited.
    }
}

void Follower::print(const Value& line) const {
    print_(to_json(line) + "\n");
}

void Follower::send_heartbeat() {
    impl_of(followed_.monitor)->watcher().renew_write_permissions();
    if (reusable_answers_.have_changed()) {
        withdraw_answers();
    }
    const auto permission = write_permission();
    is_permission_suspended_ = permission == std::chrono::milliseconds(0);
    // Without a selection, the client may still have write connections from before a restart.
    print(alive_line(permission.value_or(2 * k_heartbeat),
                     impl_of(followed_.monitor)->watcher().store_warning().text(),
                     patroni::wall_now()));
    heartbeat_timer_.start(permission ? k_writer_heartbeat : k_heartbeat,
                           [this] { send_heartbeat(); });
}

std::optional<std::chrono::milliseconds> Follower::write_permission() const {
    const patroni::ClusterWatcher& watcher = impl_of(followed_.monitor)->watcher();
    std::optional<std::chrono::milliseconds> shortest;
    for (const auto& [pool, guard] : guards_) {
        const auto& [scope, group, is_for_writes] = pool;
        if (is_for_writes) {
            const auto left = watcher.write_permission(scope, group);
            shortest = std::min(left, shortest.value_or(left));
        }
    }
    return shortest;
}

void Follower::on_event(const patroni::TopologyEvent& event) {
    if (reusable_answers_.concern(*event.now) ||
        event.kind == patroni::TopologyEvent::Kind::ended) {
        withdraw_answers();
    }
    if (is_permission_suspended_ && event.kind == patroni::TopologyEvent::Kind::writable) {
        send_heartbeat();
    }
    print(event_line(event, event.now != printed_, patroni::wall_now()));
    printed_ = event.now;
    if (event.kind == patroni::TopologyEvent::Kind::forgotten) {
        // No `clear` may follow, because the generations of a new cluster start over.
        for (const bool is_for_writes : {true, false}) {
            guards_.erase({event.now->scope, event.now->group, is_for_writes});
        }
    }
}

void Follower::withdraw_answers() {
    if (reusable_answers_.withdraw()) {
        print(reselect_line(patroni::wall_now()));
    }
}

void Follower::answer(const Value& id, Result<Value> answer) {
    print(answer_line(id, std::move(answer), patroni::wall_now()));
    finish_request();
}

void Follower::finish_request() {
    --open_requests_;
    if (open_requests_ == 0 && on_idle_) {
        on_idle_();
    }
}

void Follower::on_input_end(std::function<void()> on_idle) {
    if (has_requests_ && open_requests_ == 0) {
        return on_idle();
    }
    on_idle_ = std::move(on_idle);
}

void Follower::on_line(std::string_view line) {
    has_requests_ = true;
    ++open_requests_;
    Value id;
    auto request = parse_request(line, id);
    if (!request) {
        return answer(id, request.error());
    }
    std::visit([&](auto& what) { handle(id, std::move(what)); }, *request);
}

bool Follower::can_begin_operation(const Value& id) {
    if (operations_.contains(to_json(id))) {
        answer(id, patctl::misuse("id: a question with this id is still open"));
        return false;
    }
    if (operations_.size() >= k_max_operations) {
        answer(id, patroni::Error{.kind = patroni::ErrorKind::limit,
                                  .message = "too many questions are open"});
        return false;
    }
    return true;
}

void Follower::end_operation(const Value& id, Result<Value> result) {
    operations_.erase(to_json(id));
    answer(id, std::move(result));
}

void Follower::handle(const Value& id, const Select& select) {
    if (!can_begin_operation(id)) {
        return;
    }
    const auto deadline = patroni::steady_now() + select.wait;
    operations_[to_json(id)] = followed_.monitor.start_select(
        select.selector, select.wait,
        while_alive([this, id, deadline, select](const Result<patroni::Selection>& selection) {
            if (!selection) {
                return fail_select(id, selection.error(), deadline);
            }
            end_operation(id, answer_to(select, *selection));
        }));
}

/// An answer for reads serves one connection, because replicas take turns, and their connections
/// move a few generations at a time.
Value Follower::answer_to(const Select& select, const patroni::Selection& selection) {
    const Selector& selector = select.selector;
    const std::uint64_t count =
        select.reuse && selector.target == Selector::Target::primary ? k_connections_per_answer : 1;
    const std::uint64_t first = patroni::PoolGuardAccess::generation(
        pool_guard(*selection.topology, selector.target), selection.postgres, selector, count);
    const Generations generations{first, first == 0 ? 0 : first + count - 1};
    if (generations.last > generations.first) {
        reusable_answers_.add(selection);
    }
    return selection_value(
        selection, generations,
        expected_identifier(impl_of(followed_.monitor)->watcher(), *selection.topology));
}

/// The Monitor gives up before the deadline only if waiting does not help.
void Follower::fail_select(const Value& id, const patroni::Error& error,
                           std::chrono::steady_clock::time_point deadline) {
    if (patroni::steady_now() >= deadline) {
        return end_operation(id, error);
    }
    operations_.erase(to_json(id));
    print(lasting_error_line(id, error, patroni::wall_now()));
    finish_request();
}

void Follower::handle(const Value& id, const Report& report) {
    if (const auto cluster =
            impl_of(followed_.monitor)->topology(report.pool.scope, report.pool.group)) {
        pool_guard(*cluster, report.pool.target)
            .report_error(report.postgres, report.generation, report.sqlstate);
    }
    answer(id, Value::object());
}

void Follower::handle(const Value& id, CheckIdentity check) {
    if (!can_begin_operation(id)) {
        return;
    }
    const auto on_result = [this, id](const Result<void>& checked) {
        if (!checked) {
            return end_operation(id, checked.error());
        }
        end_operation(id, Value::object());
    };
    operations_.try_emplace(to_json(id));  // It counts, but cannot be cancelled.
    const auto cluster = impl_of(followed_.monitor)->topology(check.pool.scope, check.pool.group);
    impl_of(followed_.monitor)
        ->start_identity_check({.pool = std::move(check.pool),
                                .postgres = patroni::with_ip(cluster.get(), check.postgres),
                                .system_identifier = std::move(check.system_identifier)},
                               while_alive(on_result));
}

void Follower::handle(const Value& id, const Cancel&) {
    if (const auto found = operations_.find(to_json(id)); found != operations_.end()) {
        found->second.cancel();
    }
    for (RunningChange& change : changes_) {
        if (change.id == id) {
            change.thread->stop();
        }
    }
    finish_request();  // The operation or the change sends the answer.
}

void Follower::handle(const Value& id, const Observe& observe) {
    observe_replicas(observe.replicas);
    answer(id, Value::object());
}

/// The Monitor keeps the replicas current while it has a public listener.
void Follower::observe_replicas(bool is_observing) {
    patroni::Operation before = std::exchange(observer_, {});
    if (is_observing) {
        observer_ = followed_.monitor.start_events([](const patroni::TopologyEvent&) {});
    }
    before.cancel();
}

bool Follower::begin_query(const Value& id) {
    if (open_queries_ >= k_max_queries) {
        answer(id,
               patroni::Error{.kind = patroni::ErrorKind::limit,
                              .message = "too many status, history and config questions are open"});
        return false;
    }
    ++open_queries_;
    return true;
}

void Follower::handle(const Value& id, const Status&) {
    if (!begin_query(id)) {
        return;
    }
    followed_.read_cache();
    followed_.monitor.start_status(
        "", patroni::Client::default_timeout,
        while_alive([this, id](const Result<patroni::StatusReport>& report) {
            --open_queries_;
            answer(id, report ? Result<Value>(patroni::advice::status_document(*report))
                              : Result<Value>(report.error()));
        }));
}

void Follower::handle(const Value& id, const Known&) {
    followed_.read_cache();
    answer(id, Value::object({{"known", patroni::known_to_json(followed_.monitor.known())}}));
}

void Follower::handle(const Value& id, const ForgetMember& forget) {
    if (!followed_.change_options) {
        return answer(
            id, patroni::Error{
                    .kind = patroni::ErrorKind::unsupported,
                    .message = "a client of a shared socket cannot hide a member from the others. "
                               "Run patctl status with --forget, as the user of that process"});
    }
    if (!begin_query(id)) {
        return;
    }
    const patroni::ClusterName cluster{scope_of(forget.scope), forget.group};
    const auto on_report = [this, id, forget,
                            cluster](const Result<patroni::StatusReport>& report) {
        --open_queries_;
        if (!report && report.error().kind != patroni::ErrorKind::not_found) {
            return answer(id, report.error());
        }
        try {
            answer(id, Value::object({{"forgotten",
                                       followed_.forget_member(forget.member, cluster.text())}}));
        } catch (const patroni::Failure& failure) {
            answer(id, failure.error());
        }
    };
    followed_.read_cache();
    followed_.monitor.start_status(followed_.seeds.scope.empty() ? forget.scope : "",
                                   patroni::Client::default_timeout, while_alive(on_report));
}

void Follower::handle(const Value& id, const ForgetCluster& forget) {
    if (!followed_.change_options) {
        return answer(
            id, patroni::Error{
                    .kind = patroni::ErrorKind::unsupported,
                    .message = "a client of a shared socket cannot end the pools of the others. "
                               "Use the DCS as the source, or restart that process"});
    }
    followed_.monitor.forget_cluster(forget.scope);
    // This runs after the Monitor has forgotten the cluster and sent its events.
    impl_of(followed_.monitor)
        ->post(while_alive([this, id, forget](const patroni::ClusterWatcher&) {
            patroni::client_config::remove_known_cluster(followed_.seeds, forget.scope,
                                                         followed_.environment);
            answer(id, Value::object());
        }));
}

template <class Read>
void Follower::start_command(const Value& id, const Read& read) {
    if (!can_begin_operation(id)) {
        return;
    }
    const auto on_end = [this, id](const Result<Value>& result) { end_operation(id, result); };
    try {
        operations_.emplace(to_json(id), followed_.commands.start(read, while_alive(on_end)));
    } catch (const patroni::Failure& failure) {
        answer(id, failure.error());
    }
}

void Follower::handle(const Value& id, Discover discover) {
    discover.scope = scope_of(discover.scope);
    start_command(id, discover);
}

void Follower::handle(const Value& id, Get get) {
    get.scope = scope_of(get.scope);
    get.group = group_of(get.scope, get.group);
    start_command(id, get);
}

void Follower::handle(const Value& id, Wait wait) {
    wait.scope = scope_of(wait.scope);
    wait.group = group_of(wait.scope, wait.group);
    start_command(id, wait);
}

void Follower::handle(const Value& id, Record record) {
    record.scope = scope_of(record.scope);
    record.group = group_of(record.scope, record.group);
    if (!begin_query(id)) {
        return;
    }
    followed_.records.add(std::move(record), while_alive([this, id](const Result<Value>& document) {
                              --open_queries_;
                              answer(id, document);
                          }));
}

void Follower::handle(const Value& id, const Change& change) {
    const std::string& command = change.command.front();
    if (!followed_.change_options) {
        return answer(id, patroni::Error{.kind = patroni::ErrorKind::unsupported,
                                         .message = "changes are not supported on a shared socket. "
                                                    "Use the DCS as the source, or run patctl"});
    }
    if (!patctl::is_change(command)) {
        return answer(id, patctl::misuse(patroni::in_quotes(command) +
                                         " is not a command that changes a cluster"));
    }
    auto task = task_for(change);
    if (!task) {
        return answer(id, change_answer(patctl::result_of(task.error()), !change.execute));
    }
    if (changes_.size() >= k_max_changes) {
        return answer(id, patroni::Error{.kind = patroni::ErrorKind::limit,
                                         .message = "too many changes are running"});
    }
    const auto running = changes_.emplace(changes_.end(), id);
    const auto on_end = [this, id, running,
                         is_plan = !change.execute](const patctl::CommandResult& result) {
        changes_.erase(running);
        for (const patroni::ChangeReport& step : result.steps) {
            impl_of(followed_.monitor)->report_change(step.plan.seen, step.outcome);
        }
        answer(id, change_answer(result, is_plan));
    };
    try {
        running->thread.emplace(followed_.runtime, *std::move(task), followed_.change_environment,
                                patctl::BackgroundCommand::Callbacks{nullptr, on_end});
    } catch (const patroni::Failure& failure) {
        changes_.erase(running);
        answer(id, failure.error());
    }
}

std::string Follower::scope_of(const std::string& requested) const {
    return requested.empty() ? followed_.seeds.scope : requested;
}

std::optional<int> Follower::group_of(const std::string& scope,
                                      std::optional<int> requested) const {
    const auto cluster = impl_of(followed_.monitor)->topology(scope, requested);
    return cluster ? cluster->group : requested;
}

Result<patctl::CommandTask> Follower::task_for(const Change& change) const {
    const std::string& command = change.command.front();
    const std::string scope = scope_of(change.scope);
    patctl::CommandTask task(command, *followed_.change_options);
    if (!scope.empty()) {
        task.options.scope = scope;
    }
    // A host must be drained in every group of Citus, unless one is named.
    task.options.group = command == "drain" ? change.group : group_of(scope, change.group);
    task.options.yes = change.execute;
    task.options.dry_run = !change.execute;
    task.options.is_for_program = true;

    auto options =
        patctl::parse_options(command, std::span(change.command).subspan(1), task.options);
    if (!options) {
        return patctl::misuse(command + ": " + options.error().message);
    }
    if (options->help) {
        return patctl::misuse("--help changes nothing: run patctl " + command + " -h");
    }
    task.options = *std::move(options);
    return task;
}

patroni::PoolGuard& Follower::pool_guard(const patroni::Topology& cluster,
                                         Selector::Target target) {
    const bool is_for_writes = target == Selector::Target::primary;
    auto& guard = guards_[{cluster.scope, cluster.group, is_for_writes}];
    if (!guard) {
        const Selector pool{
            .target = is_for_writes ? Selector::Target::primary : Selector::Target::replica,
            .scope = cluster.scope,
            .group = cluster.group};
        guard = std::make_unique<patroni::PoolGuard>(
            followed_.monitor, pool, patroni::PoolGuardOptions{.generation_per_connection = true});
        guard->on_clear([this, pool](const patroni::PoolClear& clear) {
            if (pool.target == Selector::Target::primary) {
                withdraw_answers();
            }
            print(clear_line(pool, clear, patroni::wall_now()));
        });
        if (is_for_writes) {
            send_heartbeat();  // The client needs the permission of this cluster before it writes.
        }
    }
    return *guard;
}

}  // namespace follow
