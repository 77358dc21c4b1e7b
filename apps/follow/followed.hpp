#pragma once

#include "follow/read_commands.hpp"
#include "follow/source_reader.hpp"
#include "patctl/source/source.hpp"

#include <patroni/client.hpp>
#include <patroni/monitor.hpp>
#include <patroni/runtime.hpp>

#include <optional>
#include <string>

namespace follow {

/// The clusters of a source. All clients share them, so there is one watch.
struct Followed {
    /// `loop` must outlive this object. `program` has the source for `commands`. Throws Failure.
    Followed(patroni::Runtime& loop, const patctl::ResolvedSource& source,
             patroni::MonitorOptions options, patroni::config::Environment of_cache = {},
             const patctl::Options& program = {});

    /// Gives `reader` what `monitor` and other processes have learned about the members.
    void update_reader();
    /// Also changes the cache, which the changes read. Throws Failure like `Client::forget`.
    bool forget(const std::string& member, const std::string& cluster);
    /// Removes a cluster from `reader` and the cache, after `monitor` has forgotten it.
    void drop_cluster(const std::string& scope);

    patroni::Runtime& runtime;
    patroni::Seeds seeds;  ///< Without a scope: all clusters of the source.
    patroni::config::Environment environment;
    patroni::Monitor monitor;
    SourceReader reader;
    ReadCommands commands;
    /// Has the source and the credentials for changes; nullopt: changes are refused.
    std::optional<patctl::Options> change_options;
    patroni::config::Environment change_environment;
};

}  // namespace follow
