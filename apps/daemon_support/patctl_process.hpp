#pragma once

#include <patroni/types/result.hpp>
#include <patroni/types/value.hpp>

#include <boost/asio/io_context.hpp>

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <sys/types.h>
#include <vector>

namespace patroni::daemon_support {

struct PatctlResult {
    std::optional<int> exit_code = {};  ///< nullopt: ended by a signal.
    std::string output = {};
    std::string messages = {};  ///< Its standard error.

    std::vector<Value> documents() const;
    /// The last line of `messages`, without "Try: ...".
    std::string last_message() const;
};

/// Runs `patctl doctor` or `postmortem` in a child process, which can be killed. `arguments` begin
/// with the program. `on_end` is called once on the thread of `context`, unless this returns an
/// Error. After `limit` the process is killed. Returns its process group, which is valid until
/// `on_end`. `variables` are added to its environment, as "NAME=VALUE".
Result<pid_t> run_patctl(boost::asio::io_context& context, std::vector<std::string> arguments,
                         std::function<void(const PatctlResult&)> on_end,
                         std::chrono::seconds limit,
                         const std::vector<std::string>& variables = {});

}  // namespace patroni::daemon_support
