#pragma once

#include "client_config/settings.hpp"
#include "patctl/failure.hpp"
#include "patctl/options/options.hpp"
#include "patctl/terminal.hpp"

#include <patroni/client.hpp>
#include <patroni/types/result.hpp>

#include <optional>
#include <string>

namespace patctl {

/// The source of a command, for patroni::Client or patroni::Store.
struct ResolvedSource {
    patroni::Seeds seeds;
    patroni::ClientOptions client;
    std::string described;  ///< The options that select this source, for hints. It has no secrets.
    /// Empty if an option names the source.
    std::optional<patroni::client_config::Settings> configured;
    std::optional<std::string> pod = {};  ///< If SCOPE names a pod; `seeds` has its cluster.

    /// Returns the credentials for writes of the REST API; nullptr if the configuration has none.
    const patroni::client_config::MemberAuth* member_auth() const {
        return configured && configured->members->auth ? &*configured->members->auth : nullptr;
    }
    /// That of the configuration; it has no parameters if an option names the source.
    patroni::ConfiguredLogin superuser() const;
    SourceAdvice advice() const;
};

/// Sends no request, except to find the cluster of a pod. It may ask for a password on the
/// terminal, and prints warnings. Errors have the kind `config` or `unsupported`.
patroni::Result<ResolvedSource> resolve_source(const Options& options, Terminal& terminal);

/// The same for a command that needs a DCS. `what` begins the message for other sources: "watch
/// needs".
patroni::Result<ResolvedSource> resolve_store(const Options& options, Terminal& terminal,
                                              const std::string& what);

/// The configuration on a host of the cluster has at least its own member. Adds it to the known
/// members if there are none. Call it again after replacing them.
void add_own_member(ResolvedSource& source);

/// The console sets this variable for its commands: `known_to_json` of its memory. It replaces the
/// cache, which is then neither read nor written.
inline constexpr std::string_view k_known_members = "PATCTL_KNOWN_MEMBERS";

/// Saves them in the cache.
void remember_members(const patroni::Seeds& seeds, const patroni::Known& known,
                      const Terminal& terminal);

/// Returns the members in the cache, and those that the running program knows.
patroni::Known known_members(const patroni::Seeds& seeds, const Options& options,
                             const Terminal& terminal);

/// For the commands with `--sql`: from the options and the configuration.
patroni::SqlOptions sql_options(const Options& options, const ResolvedSource& source);
/// The option that gives another command the same SQL check; empty without one.
std::string sql_option_word(const Options& options);

bool names_source(const SourceOptions& options);
Options without_source(Options options);

}  // namespace patctl
