#include "follow/read_commands.hpp"

#include "base/cluster_name.hpp"
#include "codec/json.hpp"

#include <utility>

namespace follow {
namespace {

using patctl::CommandResult;
using patroni::Error;
using patroni::ErrorKind;
using patroni::Operation;
using patroni::Result;
using patroni::Value;

constexpr std::size_t k_max_commands = 100;

Error error_of(const CommandResult& command) {
    return command.error.value_or(Error{.kind = ErrorKind::internal, .message = command.message});
}

Result<Value> discover_answer(const CommandResult& command) {
    if (command.error || command.output.empty()) {
        return error_of(command);
    }
    return patroni::codec::parse_json(command.output);
}

/// The document of `patctl api` would have the line ends of the body escaped.
Value answer_of(const patroni::Reply<patroni::RawRequest::Data>& reply) {
    return Value::object({{"status", reply.status}, {"text", reply.body}});
}

Result<Value> get_answer(const CommandResult& command) {
    if (!command.call) {
        return error_of(command);
    }
    return answer_of(command.call->reply);
}

Result<Value> wait_answer(const CommandResult& command) {
    if (command.exit_code == patctl::exit_done) {
        return Value::object();
    }
    Error error = error_of(command);
    if (error.kind == ErrorKind::conflict) {
        error.kind = ErrorKind::timeout;  // As for a "select" whose time has passed.
    }
    return error;
}

}  // namespace

ReadCommands::ReadCommands(patroni::Runtime& runtime, patctl::Options program,
                           patroni::client_config::Environment environment,
                           std::unique_ptr<ReadThread> reads)
    : runtime_(runtime),
      program_(std::move(program)),
      environment_(std::move(environment)),
      reads_(std::move(reads)) {}

ReadCommands::~ReadCommands() {
    for (auto& [number, command] : running_) {
        command.stop();  // All of them, before the first one is awaited.
    }
}

Operation ReadCommands::start(const Discover& discover, Done done) {
    auto task = task_for("discover", discover.scope, std::nullopt);
    task.options.format = patctl::Format::json;
    return run(task, discover_answer, std::move(done));
}

Operation ReadCommands::start(const Get& get, Done done) {
    check_limit();
    if (!reads_ || get.group || !get.path.starts_with('/')) {
        run_get(get, std::move(done));
        return {};
    }
    auto on_answer = [this, get, done = std::move(done)](patroni::RosterReads::Answer answer) {
        --roster_reads_;
        if (answer) {
            return *answer ? done(answer_of(**answer)) : done(answer->error());
        }
        try {
            run_get(get, done);
        } catch (const patroni::Failure& failure) {
            done(failure.error());
        }
    };
    reads_->start({.member = get.member,
                   .cluster = get.scope,
                   .target = get.path,
                   .timeout = patctl::ConnectionOptions().timeout},
                  std::move(on_answer));
    ++roster_reads_;
    return {};
}

void ReadCommands::run_get(const Get& get, Done done) {
    auto task = task_for("api", get.scope, get.group);
    task.options.words = {"GET", get.path};
    task.options.members_named = {get.member};
    run(task, get_answer, std::move(done));
}

Operation ReadCommands::start(const Wait& wait, Done done) {
    auto task = task_for("wait", wait.scope, wait.group);
    task.options.min_members = wait.min_members;
    task.options.timeout = wait.wait;
    task.options.has_timeout = true;
    return run(task, wait_answer, std::move(done));
}

patctl::CommandTask ReadCommands::task_for(std::string_view command, const std::string& scope,
                                           std::optional<int> group) const {
    patctl::CommandTask task(command, program_);
    if (!scope.empty()) {
        task.options.scope = patroni::ClusterName{scope, group}.text();
    }
    task.options.group = group;
    task.options.scope_may_be_pod = false;
    return task;
}

void ReadCommands::check_limit() const {
    if (running_.size() + roster_reads_ >= k_max_commands) {
        throw patroni::Failure(
            Error{.kind = ErrorKind::limit,
                  .message = "too many discover, get and wait questions are open"});
    }
}

Operation ReadCommands::run(const patctl::CommandTask& task, ReadAnswer read_answer, Done done) {
    check_limit();
    const std::uint64_t number = ++last_number_;
    auto on_end = [this, number, read_answer, done = std::move(done)](const CommandResult& result) {
        running_.erase(number);
        done(read_answer(result));
    };
    running_.try_emplace(number, runtime_, task, environment_,
                         patctl::BackgroundCommand::Callbacks{nullptr, std::move(on_end)});
    return Operation([this, number] {
        if (const auto found = running_.find(number); found != running_.end()) {
            found->second.stop();
        }
    });
}

}  // namespace follow
