#pragma once

#include "follow/client_request.hpp"
#include "follow/read_thread.hpp"
#include "patctl/commands/background_command.hpp"

#include <patroni/types/operation.hpp>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>

namespace follow {

/// Answers "discover", "get" and "wait" with the commands of patctl, each on its own thread. They
/// belong to no client, so that a client that leaves does not block the loop until they end.
/// A "get" needs no command if `reads` can answer it.
class ReadCommands {
public:
    using Done = std::function<void(const patroni::Result<patroni::Value>&)>;

    /// `program` has the source. `reads` can be nullptr.
    ReadCommands(patroni::Runtime& runtime, patctl::Options program,
                 patroni::client_config::Environment environment,
                 std::unique_ptr<ReadThread> reads);
    /// Stops the commands, and waits for their ends.
    ~ReadCommands();
    ReadCommands(const ReadCommands&) = delete;
    ReadCommands& operator=(const ReadCommands&) = delete;

    /// They throw Failure (limit). Cancelling has an effect only on a Wait. The Operation must
    /// not outlive this object.
    patroni::Operation start(const Discover& discover, Done done);
    patroni::Operation start(const Get& get, Done done);
    patroni::Operation start(const Wait& wait, Done done);

private:
    using ReadAnswer = patroni::Result<patroni::Value> (*)(const patctl::CommandResult&);

    patctl::CommandTask task_for(std::string_view command, const std::string& scope,
                                 std::optional<int> group) const;
    void check_limit() const;
    void run_get(const Get& get, Done done);
    patroni::Operation run(const patctl::CommandTask& task, ReadAnswer read_answer, Done done);

    patroni::Runtime& runtime_;
    patctl::Options program_;
    patroni::client_config::Environment environment_;
    std::map<std::uint64_t, patctl::BackgroundCommand> running_;
    std::uint64_t last_number_ = 0;
    std::size_t roster_reads_ = 0;  ///< That are running.
    std::unique_ptr<ReadThread> reads_;
};

}  // namespace follow
