#include "patronictl/patctl_source.hpp"

#include "change_steps/member_reader.hpp"
#include "codec/json.hpp"
#include "patctl/options/options.hpp"
#include "patctl/source/member_choice.hpp"
#include "patctl/source/source.hpp"
#include "patronictl/patronictl_commands.hpp"
#include "patronictl/schedule.hpp"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <utility>

namespace patronictl {
namespace {

using patroni::Value;
using patroni::config::Configuration;
using patroni::config::Dialect;
using patroni::config::MemberSettings;
using patroni::config::Settings;
using patroni::config::StoreSettings;

/// Separates the source options from the other words. An option that the command itself has, such
/// as `-d` of `query`, belongs to the command.
std::pair<std::vector<std::string>, std::vector<std::string>> sort_words(
    const std::vector<std::string>& arguments) {
    std::vector<std::string> about_source;
    std::vector<std::string> rest;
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
        auto& target = source != nullptr || is_url ? about_source : rest;
        target.push_back(word);
        const OptionSpec* option = own != nullptr ? own : source;
        if (option != nullptr && option->takes_value() && name == word &&
            i + 1 < arguments.size()) {
            target.push_back(arguments[++i]);
        }
        if (command == nullptr && option == nullptr) {
            const auto found = std::ranges::find(command_table(), word, &CommandSpec::name);
            command = found != command_table().end() ? *found : nullptr;
        }
    }
    return {std::move(about_source), std::move(rest)};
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

/// The member in the form of its member key. Fields without a value are missing.
DcsMember dcs_member(const patroni::PublishedMember& member) {
    const auto bytes = [](const std::optional<patroni::Lsn>& lsn) {
        return lsn ? Value(static_cast<std::int64_t>(lsn->bytes())) : Value();
    };
    Value data = Value::object(
        {{"role", member.role_reported},
         {"state", member.state_reported.empty() ? Value() : member.state},
         {"conn_url", member.postgres ? "postgres://" + member.postgres->text() : Value()},
         {"api_url", member.api ? member.api->text() + "/patroni" : Value()},
         {"timeline", member.timeline ? *member.timeline : Value()},
         {"xlog_location", bytes(member.position)},
         {"receive_lsn", bytes(member.receive_lsn)},
         {"replay_lsn", bytes(member.replay_lsn)},
         {"pending_restart", member.pending_restart},
         {"pause", member.paused},
         {"pending_restart_reason", member.pending_restart_reason},
         {"scheduled_restart", member.scheduled_restart},
         {"tags", member.tags}});
    std::erase_if(*data.if_object(), [](const auto& field) { return field.second.is_null(); });
    return {member.name, 0, std::move(data)};
}

/// `needs_config`: the command uses the configuration.
DcsCluster dcs_cluster(const patroni::Cluster& seen, bool needs_config) {
    DcsCluster cluster;
    for (const auto& problem : seen.problems) {
        if (needs_config && problem.kind == "config_unread") {
            throw Fail(problem.message);  // An empty configuration would be wrong.
        }
        if (seen.config.is_null() && problem.kind == patroni::problem_kind::bad_value) {
            cluster.config_fault = problem.message;
        }
    }
    cluster.initialize = seen.initialize;
    cluster.config = seen.config;
    std::ranges::transform(seen.members, std::back_inserter(cluster.members), dcs_member);
    if (seen.leader) {
        const DcsMember* leader = cluster.find(*seen.leader);
        const patroni::PublishedMember* member = seen.find(*seen.leader);
        cluster.leader = leader != nullptr ? *leader : DcsMember{*seen.leader};
        cluster.leader_lsn = member != nullptr ? member->position : std::nullopt;
    }
    if (const auto& planned = seen.scheduled_switchover) {
        cluster.failover = {planned->from, planned->to,
                            iso_of_stored(planned->at, std::chrono::system_clock::now())};
    }
    if (seen.sync && !seen.sync->leader.empty()) {
        cluster.sync = seen.sync;
    }
    return cluster;
}

/// The timeline history, from the first member that returns it.
Value::Array read_history(const patroni::Cluster& seen, const patroni::MemberOptions& options) {
    for (const auto& member : seen.members) {
        try {
            const auto reply = patroni::Member(member.api.value(), options)
                                   .call(patroni::RawRequest{.target = "/history"},
                                         {.timeout = std::chrono::seconds(1)});
            const auto rows = patroni::codec::parse_json(reply.body);
            if (reply.status == 200 && rows && rows->if_array() != nullptr) {
                return *rows->if_array();
            }
        } catch (const std::exception&) {
            continue;  // Try the next member.
        }
    }
    return {};
}

/// Sets up a source of members. `scope` becomes their only cluster, if there is only one.
void use_members(PatctlSource& taken, const patctl::ResolvedSource& source) {
    const patroni::MemberOptions options{.tls = source.client.member_tls,
                                         .trace = source.client.trace};
    const auto timeout =
        std::min(taken.limit.value_or(patroni::k_members_timeout), patroni::k_members_timeout);
    const auto read = [seeds = source.seeds, known = source.client.known, options,
                       timeout](const std::string& scope) {
        return read_from_members(seeds, known, options, scope, timeout);
    };
    std::optional<patroni::Cluster> first;
    try {
        first = read(source.seeds.scope);
        if (!first->scope.empty()) {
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
        const std::string scope = path.substr(0, path.size() - 1);
        const std::string name = scope.substr(scope.rfind('/') + 1);
        auto known = std::exchange(first, std::nullopt);
        const auto seen = known && known->scope == name ? *std::move(known) : read(name);
        DcsCluster cluster = dcs_cluster(seen, needs_config);
        cluster.group = group;
        cluster.path = path;
        cluster.history = read_history(seen, options);
        return cluster;
    };
}

}  // namespace

PatctlSource take_source(const std::vector<std::string>& arguments, patctl::Terminal& terminal) {
    auto [about_source, rest] = sort_words(arguments);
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
        use_members(taken, *source);
    }
    return taken;
}

}  // namespace patronictl
