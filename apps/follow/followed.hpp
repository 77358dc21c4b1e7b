#pragma once

#include "follow/read_commands.hpp"
#include "follow/record_queue.hpp"
#include "patctl/source/source.hpp"

#include <patroni/client.hpp>
#include <patroni/monitor.hpp>
#include <patroni/runtime.hpp>

#include <filesystem>
#include <optional>
#include <string>

namespace follow {

/// The clusters of a source. All clients share them, so there is one watch.
struct Followed {
    /// `loop` must outlive this object. `program` has the source for `commands`. Throws Failure.
    Followed(patroni::Runtime& loop, const patctl::ResolvedSource& source,
             patroni::MonitorOptions options, patroni::client_config::Environment of_cache = {},
             const patctl::Options& program = {});

    /// Gives `monitor` what other processes have learned, such as a forgotten member.
    void read_cache();
    /// Also changes the cache, which the changes read. Throws like `Client::forget_member`.
    bool forget_member(const std::string& member, const std::string& cluster);
    /// Returns the options for a command, which then knows the containers that `monitor` knows.
    patctl::Options with_memory(patctl::Options program);

    patroni::Runtime& runtime;
    patroni::Seeds seeds;  ///< Without a scope: all clusters of the source.
    patroni::client_config::Environment environment;
    std::optional<std::filesystem::file_time_type> read_cache_of;  ///< See `last_change_of_cache`.
    patroni::Monitor monitor;
    RecordQueue records;
    ReadCommands commands;
    /// Has the source and the credentials for changes; nullopt: changes are refused.
    std::optional<patctl::Options> change_options;
    patroni::client_config::Environment change_environment;
};

}  // namespace follow
