#include "patronictl/patctl_source.hpp"

#include "base/text.hpp"
#include "change_steps/member_reader.hpp"
#include "patctl/options/options.hpp"
#include "patctl/source/member_choice.hpp"
#include "patctl/source/source.hpp"
#include "patronictl/patronictl_commands.hpp"
#include "patronictl/rest_view.hpp"

#include <algorithm>
#include <chrono>
#include <memory>
#include <utility>

namespace patronictl {
namespace {

using patroni::client_config::Configuration;
using patroni::client_config::Dialect;
using patroni::client_config::MemberSettings;
using patroni::client_config::Settings;
using patroni::client_config::StoreSettings;

struct SortedWords {
    std::vector<std::string> about_source;
    std::vector<std::string> rest;
    bool names_cluster = false;  ///< The command has an argument, and its first one is the cluster.
};

/// Separates the source options from the other words. An option that the command itself has, such
/// as `-d` of `query`, belongs to the command.
SortedWords sort_words(const std::vector<std::string>& arguments) {
    SortedWords sorted;
    const CommandSpec* command = nullptr;
    for (std::size_t i = 0; i < arguments.size(); ++i) {
        // As in all patctl commands.
        const std::string word = arguments[i] == "-h" ? "--help" : arguments[i];
        const std::string name = word.substr(0, word.find('='));
        const OptionSpec* own =
            command != nullptr ? patctl::find_option(command->options, name) : nullptr;
        const OptionSpec* source =
            own == nullptr ? patctl::find_option(patctl::option_rows(), name) : nullptr;
        if (source != nullptr && !is_about_source(*source)) {
            source = nullptr;
        }
        const bool is_url = !word.starts_with('-') && word.find("://") != std::string::npos;
        auto& target = source != nullptr || is_url ? sorted.about_source : sorted.rest;
        target.push_back(word);
        const OptionSpec* option = own != nullptr ? own : source;
        if (option != nullptr && option->takes_value() && name == word &&
            i + 1 < arguments.size()) {
            target.push_back(arguments[++i]);
        }
        sorted.names_cluster |= command != nullptr && !is_url && !word.starts_with('-');
        if (command == nullptr && option == nullptr) {
            const auto found = std::ranges::find(command_table(), word, &CommandSpec::name);
            command = found != command_table().end() ? *found : nullptr;
        }
    }
    return sorted;
}

Settings settings_of(const patctl::ResolvedSource& source) {
    Settings settings =
        source.configured ? *source.configured : Settings(Configuration(Dialect::patctl));
    settings.store = StoreSettings{
        .seeds = source.seeds, .name = {}, .place = {}, .warnings = {}, .tls_advice = {}};
    MemberSettings members{.tls = source.client.member_tls, .auth = {}};
    if (const auto* auth = source.member_auth()) {
        members.auth = *auth;
    }
    settings.members = std::move(members);
    settings.configuration.set_derived("namespace", source.seeds.name_space);
    return settings;
}

/// Sets up a source of members. `scope` becomes their only cluster, if there is only one.
void use_members(PatctlSource& taken, const patctl::ResolvedSource& source, bool names_cluster,
                 const patctl::Terminal& terminal) {
    const patroni::MemberOptions options{.tls = source.client.member_tls, .log = source.client.log};
    const auto timeout =
        std::min(taken.limit.value_or(patroni::k_members_timeout), patroni::k_members_timeout);
    const auto containers = std::make_shared<patroni::TaskContainers>(
        source.client.known, [seeds = source.seeds, &terminal](const patroni::Known& known) {
            patctl::remember_members(seeds, known, terminal);
        });
    const auto read = [seeds = source.seeds, containers, options,
                       timeout](const std::string& scope) {
        patroni::Seeds named = seeds;
        named.scope = scope;  // The name on the command line takes precedence.
        return read_from_members(named, containers, options, scope, timeout);
    };
    std::optional<patroni::Cluster> first;
    try {
        if (!names_cluster || source.seeds.kind != patroni::Seeds::Kind::registrator) {
            first = read(source.seeds.scope);
        }
        if (first && !first->scope.empty()) {
            taken.settings.configuration.set_derived("scope", first->scope);
        }
    } catch (const patroni::Failure& failure) {
        // With several clusters, the command line can name one.
        if (failure.error().kind != patroni::ErrorKind::config) {
            throw Fail(to_line(failure.error()));
        }
    }
    const bool needs_config = std::ranges::count(taken.words, "show-config") > 0;
    taken.members = [=](const std::string& path, std::optional<int> group, bool) mutable {
        const std::string name = scope_of(path);
        auto known = std::exchange(first, std::nullopt);
        patroni::Cluster seen;
        try {
            seen = known && known->scope == name ? *std::move(known) : read(name);
        } catch (const patroni::Failure& failure) {
            throw Fail(to_line(failure.error()));
        }
        if (seen.members.empty()) {
            throw Fail("The source has no member of the cluster " + patroni::in_quotes(name) +
                       ". Omit the name, or give a member of that cluster");
        }
        DcsCluster cluster = view_of_members(seen, path, options, needs_config);
        cluster.group = group;
        return cluster;
    };
}

}  // namespace

PatctlSource take_source(const std::vector<std::string>& arguments, patctl::Terminal& terminal) {
    auto [about_source, rest, names_cluster] = sort_words(arguments);
    PatctlSource taken{std::move(rest), Settings(Configuration(Dialect::patctl)), {}, {}};
    // `discover` has all source options.
    const auto options = patctl::parse_options("discover", about_source);
    if (!options) {
        throw Fail(options.error().message);
    }
    if (options->has_timeout) {
        taken.limit = options->timeout;
    }
    const auto source = patctl::resolve_source(*options, terminal);
    if (!source) {
        // Commands such as `version` need no source.
        taken.settings.store = source.error();
        taken.settings.members = source.error();
        return taken;
    }
    taken.settings = settings_of(*source);
    if (!is_store(source->seeds.kind)) {
        use_members(taken, *source, names_cluster, terminal);
    }
    return taken;
}

}  // namespace patronictl
