#include "console/actions/changes.hpp"

#include "advice/words.hpp"
#include "base/cluster_name.hpp"
#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "console/actions/change_outcome.hpp"
#include "console/actions/hidden_paths.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/render/words.hpp"
#include "patctl/source/source.hpp"
#include "patctl/stop_signals.hpp"
#include "transport/digest.hpp"

#include <algorithm>
#include <array>
#include <set>

namespace console {
namespace {

using patctl::CommandResult;
using patroni::Error;
using patroni::ErrorKind;
using patroni::Result;
using patroni::Value;
using patroni::codec::OperationReport;
using patroni::codec::text_field;
using Target = ChangeKind::Target;

constexpr std::array k_kinds{
    ChangeKind{"switchover", "Switch over", Target::candidate, false, true},
    ChangeKind{"failover", "Fail over", Target::candidate, true},
    ChangeKind{"restart", "Restart", Target::any_member, false, true},
    ChangeKind{"reinit", "Reinitialize", Target::replica, true},
    ChangeKind{"pause", "Pause", Target::cluster},
    ChangeKind{"resume", "Resume", Target::cluster},
};

/// For results of running changes when the program stops.
constexpr auto k_stop_timeout = patctl::k_grace_of_change + std::chrono::seconds(1);
constexpr std::size_t k_max_changes = 1000;
constexpr int k_max_plans_per_user = 4;
constexpr std::size_t k_max_planning_users = 10;
/// Unresponsive members delay a plan, and so does a candidate that must catch up.
constexpr std::chrono::seconds k_plan_timeout{40};
constexpr std::size_t k_max_messages_bytes = std::size_t{1024} * 1024;

std::vector<Value> documents_of(const CommandResult& result) {
    std::vector<Value> documents;
    for (const OperationReport& step : result.steps) {
        documents.push_back(patroni::codec::operation_document(step));
    }
    return documents;
}

std::string summary_of(const Change& change) {
    std::string text = patroni::joined(
        change.plan, ", ", [](const Value& step) { return text_field(step, "summary"); });
    return text.empty() ? std::string(change.kind->command) + " " + change.member : text;
}

/// The options that name the member, as a user would type them.
std::string member_words(const Change& change) {
    if (change.member.empty()) {
        return change.kind->target == Target::any_member ? " --rolling" : "";
    }
    const std::string option = change.kind->target == Target::candidate ? " --candidate " : " ";
    return option + patroni::shell_word(change.member);
}

std::shared_ptr<Change> new_change(const Row& row, const ChangeKind& kind, std::string member,
                                   bool announced) {
    auto change = std::make_shared<Change>();
    change->id = patroni::transport::random_token().value_or("");
    change->kind = &kind;
    change->store = row.store->name();
    change->cluster = row.cluster->name();
    change->path = row.path();
    change->member = std::move(member);
    change->is_announced =
        announced && kind.can_be_announced && row.cluster->status().paused != true;
    change->leader = row.cluster->published().leader;
    change->planned_at = patroni::wall_now();
    change->command =
        patroni::advice::command_text(kind.command, row.store->options + row.store->login_options,
                                      change->cluster) +
        member_words(*change) + (change->is_announced ? " --announce" : "");
    return change;
}

}  // namespace

std::span<const ChangeKind> change_kinds() {
    return k_kinds;
}

const ChangeKind* find_change_kind(std::string_view command) {
    const auto* const found = std::ranges::find(k_kinds, command, &ChangeKind::command);
    return found == k_kinds.end() ? nullptr : &*found;
}

Changes::Changes(patroni::Runtime& runtime, FleetMonitor& fleet, Settings settings,
                 std::function<void(const Change&)> on_progress)
    : runtime_(runtime),
      fleet_(fleet),
      settings_(std::move(settings)),
      on_progress_(std::move(on_progress)) {}

/// Their destructors wait for one after the other.
Changes::~Changes() {
    for (OpenPlan& plan : open_plans_) {
        plan.thread->stop();
    }
    for (const auto& [id, run] : runs_) {
        stop(id);
    }
}

void Changes::stop_all() {
    const auto end = std::chrono::steady_clock::now() + k_stop_timeout;
    while (!runs_.empty() && std::chrono::steady_clock::now() < end) {
        for (const auto& [id, run] : runs_) {
            stop(id);
        }
        runtime_.run_for(std::chrono::milliseconds(20));
    }
    for (const auto& [id, run] : runs_) {
        this->end(*changes_.at(id),
                  {.exit_code = patctl::exit_unknown, .message = "patctl serve was stopped"});
    }
}

void Changes::stop(const std::string& id) {
    const auto run = runs_.find(id);
    if (run == runs_.end()) {
        return;
    }
    run->second.is_stopped = true;
    if (run->second.thread) {
        run->second.thread->stop();
    }
}

std::vector<std::string> Changes::Settings::command(std::string_view name,
                                                    const std::string& store) const {
    std::vector<std::string> words{program, std::string(name)};
    if (const auto source = sources.find(store); source != sources.end()) {
        const patctl::Options& options = source->second;
        words.insert(words.end(), options.source_words.begin(), options.source_words.end());
        if (options.url) {
            words.push_back(*options.url);
        }
        if (const auto sql = patctl::sql_option_word(options); name == "doctor" && !sql.empty()) {
            words.push_back(sql);
        }
    }
    // Only changes have a login for the REST API, and no visitor can start ssh.
    std::erase_if(words, [&](const std::string& word) {
        return word.starts_with("--api-") || (name != "postmortem" && word == "--ssh");
    });
    return words;
}

/// Returns a dry run until the change has begun.
patctl::CommandTask Changes::task_for(const Change& change) const {
    const auto source = settings_.sources.find(change.store);
    patctl::CommandTask task(change.kind->command, source != settings_.sources.end()
                                                       ? source->second
                                                       : patctl::Options());
    patctl::Options& options = task.options;
    const auto cluster = patroni::ClusterName::parse(change.cluster);
    options.scope = cluster.scope;
    options.group = cluster.group;
    options.switchover.leader = change.leader;
    if (change.member.empty()) {
        options.rolling = change.kind->target == Target::any_member;
    } else if (change.kind->target == Target::candidate) {
        options.switchover.candidate = change.member;
        options.failover.candidate = change.member;
    } else {
        options.members_named = {change.member};
    }
    if (change.is_announced) {
        options.announced = patctl::usual_notice();
    }
    if (!change.began) {
        options.dry_run = true;
        options.timeout = k_plan_timeout;
        options.has_timeout = true;
        return task;
    }

    options.yes = true;
    options.was_confirmed = true;
    options.verbosity = 1;
    for (const Value& step : change.plan) {
        if (std::string fingerprint = text_field(step, "fingerprint"); !fingerprint.empty()) {
            options.approved_plans.push_back(std::move(fingerprint));
        }
    }
    return task;
}

patroni::client_config::Environment Changes::environment_for(const Change& change) const {
    patroni::client_config::Environment environment = settings_.environment;
    if (const auto row = fleet_.find(change.store, change.cluster)) {
        environment.variable = [known = row->known_members(),
                                others = environment.variable](const std::string& name) {
            return name == patctl::k_known_members ? std::optional(known) : others(name);
        };
    }
    return environment;
}

std::string Changes::plan_refusal(const Row& row, const Change& change,
                                  const std::string& user) const {
    if (!change.member.empty() && row.cluster->published().find(change.member) == nullptr) {
        return "there is no member " + patroni::in_quotes(change.member);
    }
    if (!change.member.empty() && change.kind->target == Target::cluster) {
        return std::string(change.kind->command) + " is for the whole cluster: omit the member";
    }
    std::set<std::string> users{user};
    for (const OpenPlan& plan : open_plans_) {
        users.insert(plan.user);
    }
    const bool is_limited =
        users.size() > k_max_planning_users ||
        std::ranges::count(open_plans_, user, &OpenPlan::user) >= k_max_plans_per_user;
    return change.id.empty() || is_limited
               ? "too many plans are being created; try again in a moment"
               : "";
}

void Changes::plan(const Row& row, const ChangeKind& kind, std::string member, bool announced,
                   const std::string& user, const OnPlanned& on_planned) {
    const auto change = new_change(row, kind, std::move(member), announced);
    change->refusal = plan_refusal(row, *change, user);
    if (!change->refusal.empty()) {
        return on_planned(change);
    }
    const auto open = open_plans_.emplace(open_plans_.end(), user);
    const auto on_end = [this, open, change, on_planned](const CommandResult& result) {
        open_plans_.erase(open);
        change->plan = documents_of(result);
        change->refusal = refusal_of(result);
        store(change);
        on_planned(change);
    };
    try {
        open->thread.emplace(runtime_, task_for(*change), environment_for(*change),
                             patctl::BackgroundCommand::Callbacks{nullptr, on_end});
    } catch (const patroni::Failure& failure) {
        open_plans_.erase(open);
        change->refusal = failure.error().message;
        on_planned(change);
    }
}

/// Drops the oldest changes, running ones last.
void Changes::store(const std::shared_ptr<Change>& change) {
    changes_[change->id] = change;
    while (changes_.size() > k_max_changes) {
        const auto oldest = std::ranges::min_element(changes_, {}, [](const auto& one) {
            return std::pair(one.second->began && !one.second->ended, one.second->planned_at);
        });
        changes_.erase(oldest);
    }
}

std::shared_ptr<const Change> Changes::active_change(const Row& row) const {
    for (const auto& [id, run] : runs_) {
        if (const auto change = find(id); change && change->path == row.path()) {
            return change;
        }
    }
    return nullptr;
}

std::shared_ptr<const Change> Changes::find(const std::string& id) const {
    const auto found = changes_.find(id);
    return found == changes_.end() ? nullptr : found->second;
}

std::string Changes::execution_refusal(const Change& change) const {
    if (!change.refusal.empty()) {
        return change.refusal;
    }
    const auto row = fleet_.find(change.store, change.cluster);
    if (!row || row->cluster->published().leader != change.leader ||
        patroni::wall_now() > change.valid_until() || is_outdated(change)) {
        return "the cluster may have changed since this plan. Reload the page, or create a new "
               "plan";
    }
    const auto other = active_change(*row);
    return other ? other->user + " is changing this cluster now" : "";
}

Result<std::shared_ptr<const Change>> Changes::execute(const std::string& id,
                                                       const std::string& user) {
    const std::shared_ptr<Change> change = changes_.at(id);
    if (change->began) {
        return std::shared_ptr<const Change>(change);
    }
    if (std::string reason = execution_refusal(*change); !reason.empty()) {
        audit_refusal(*change, user, reason);
        return Error{.kind = ErrorKind::conflict, .message = std::move(reason)};
    }
    change->user = user;
    change->began = patroni::wall_now();
    runs_.try_emplace(id);
    write_audit(*change, "begin", user);
    Event event{.at = *change->began,
                .store = change->store,
                .cluster = change->cluster,
                .kind = std::string(k_change)};
    event.member = change->member;
    event.text = user + ": " + summary_of(*change);
    const auto begin = [this, alive = std::weak_ptr(alive_), change] {
        if (!alive.expired()) {
            run(change);
        }
    };
    // Another thread calls this, perhaps after this object was destroyed.
    change->event = fleet_.events().begin_change(
        std::move(event), [&runtime = runtime_, begin] { runtime.post(begin); });
    return std::shared_ptr<const Change>(change);
}

bool Changes::is_outdated(const Change& change) const {
    return std::ranges::any_of(changes_, [&](const auto& other) {
        return other.second->path == change.path && other.second->ended > change.planned_at;
    });
}

void Changes::run(const std::shared_ptr<Change>& change) {
    const auto on_text = [this, change](const std::string& text) {
        if (change->messages.size() < k_max_messages_bytes) {
            change->messages += text;
            on_progress_(*change);
        }
    };
    const auto on_end = [this, change](const CommandResult& result) {
        runs_.erase(change->id);
        if (!change->ended) {  // `stop_all` may have given up on it.
            end(*change, result);
        }
    };
    Run& run = runs_.at(change->id);
    if (run.is_stopped) {
        return on_end({.exit_code = patctl::exit_failed,
                       .message = "nothing was changed: it was stopped before its begin"});
    }
    try {
        run.thread.emplace(runtime_, task_for(*change), environment_for(*change),
                           patctl::BackgroundCommand::Callbacks{on_text, on_end});
    } catch (const patroni::Failure& failure) {
        return on_end({.exit_code = patctl::exit_failed, .message = failure.error().message});
    }
    on_progress_(*change);
}

void Changes::end(Change& change, const CommandResult& result) {
    change.ended = patroni::wall_now();
    change.steps = documents_of(result);
    ChangeOutcome outcome = outcome_of(result, *change.ended - *change.began);
    change.outcome = std::move(outcome.word);
    change.result = std::move(outcome.text);
    change.has_warning = outcome.has_warning;
    ++counts_[{std::string(change.kind->command), change.outcome}];
    // Viewers read the events.
    fleet_.events().end_change(change.event, *change.ended,
                               change.outcome + std::string(separator_after(change.outcome)) +
                                   without_paths(change.result));
    write_audit(change, "end", change.user, change.result);
    on_progress_(change);
}

void Changes::audit_refusal(const Change& change, const std::string& user,
                            const std::string& reason) const {
    write_audit(change, "refused", user, reason);
}

void Changes::write_audit(const Change& change, std::string_view what, const std::string& user,
                          const std::string& message) const {
    if (settings_.audit) {
        settings_.audit(patroni::codec::to_json(
            Value::object({{"audit", what},
                           {"at", patroni::to_iso(patroni::wall_now())},
                           {"id", change.id},
                           {"who", user},
                           {"store", change.store},
                           {"scope", change.cluster},
                           {"command", change.command},
                           {"outcome", change.ended ? Value(change.outcome) : Value()},
                           {"message", message.empty() ? Value() : Value(message)}})));
    }
}

}  // namespace console
