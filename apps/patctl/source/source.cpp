#include "patctl/source/source.hpp"

#include "base/cluster_name.hpp"
#include "base/logging.hpp"
#include "base/named_file.hpp"
#include "base/pem.hpp"
#include "base/text.hpp"
#include "client_config/configured_login.hpp"
#include "client_config/known_members.hpp"
#include "client_config/kubernetes_login.hpp"
#include "client_config/load.hpp"
#include "client_config/own_member.hpp"
#include "codec/roster_types.hpp"
#include "codec/seeds_url.hpp"
#include "patctl/failure.hpp"
#include "patctl/render/words.hpp"
#include "patctl/reporter.hpp"
#include "patctl/source/passwords.hpp"
#include "roster/merge.hpp"

#include <patroni/types/diagnosis.hpp>

#include <algorithm>
#include <array>
#include <filesystem>
#include <system_error>
#include <utility>
#include <vector>

namespace patctl {
namespace {

using patroni::Error;
using patroni::Result;
using patroni::Seeds;
using patroni::Value;
using patroni::client_config::Environment;

/// An option that names a source. `read` is nullptr if the source can be Kubernetes, which needs
/// more options.
struct SourceOption {
    const char* name;
    std::optional<std::string> Options::* value;
    Result<Seeds> (*read)(std::string_view value);
};

constexpr std::array k_source_options = {
    SourceOption{"SOURCE", &Options::url, nullptr},
    SourceOption{"--registrator", &Options::registrator, &Seeds::registrator},
    SourceOption{"--etcd3", &Options::etcd3,
                 [](std::string_view hosts) { return Seeds::etcd3(hosts); }},
    SourceOption{"--etcd", &Options::etcd2,
                 [](std::string_view hosts) { return Seeds::etcd2(hosts); }},
    SourceOption{"--consul", &Options::consul,
                 [](std::string_view hosts) { return Seeds::consul(hosts); }},
    SourceOption{"--zookeeper", &Options::zookeeper,
                 [](std::string_view hosts) { return Seeds::zookeeper(hosts); }},
    SourceOption{"--kubernetes", &Options::kubernetes, nullptr},
    SourceOption{"--api", &Options::api, &Seeds::api},
    SourceOption{"--members", &Options::members, &Seeds::members},
};

constexpr std::string_view k_default_source = "PATCTL_SOURCE";

/// Returns nullptr if no option names the source.
Result<const SourceOption*> chosen_option(const Options& options) {
    const SourceOption* chosen = nullptr;
    std::vector<std::string> given;
    for (const auto& option : k_source_options) {
        if (options.*option.value) {
            chosen = &option;
            given.emplace_back(option.name);
        }
    }
    // `-d` replaces the DCS of `-c`, so they can be combined.
    if (chosen != nullptr && options.config_file) {
        given.emplace_back("--config-file");
    }
    if (chosen != nullptr && options.dcs_url) {
        given.emplace_back("--dcs-url");
    }
    if (given.size() > 1) {
        return misuse(given[0] + " and " + given[1] + " are two sources; give one");
    }
    return chosen;
}

/// Returns the argument for the command lines in hints, without a password.
std::string without_password(const std::string& argument, bool has_password, Terminal& terminal) {
    if (has_password) {
        print_warning(terminal,
                      "a password in an argument can be read by every user of this host; use "
                      "--user and --password-file");
    }
    return has_password ? "..." : patroni::shell_word(argument);
}

Result<Seeds> seeds_of(const SourceOption& option, const std::string& value, const Options& options,
                       const Environment& environment) {
    return option.read != nullptr ? option.read(value)
           : option.value == &Options::kubernetes
               ? patroni::client_config::kubernetes_seeds(value, options.context.value_or(""),
                                                          environment)
               : patroni::client_config::seeds_from_url(value, environment,
                                                        options.context.value_or(""));
}

Result<ResolvedSource> from_option(const SourceOption& option, const std::string& value,
                                   const Options& options, Terminal& terminal) {
    auto seeds = seeds_of(option, value, options, terminal.environment);
    if (!seeds) {
        Error error = std::move(seeds).error();
        if (error.endpoint.empty()) {  // Otherwise the error is about a file that the value names.
            error.message = std::string(option.name) + ": " + error.message;
        }
        return error;
    }
    // The credentials for Kubernetes are in a file.
    const bool has_password = seeds->kind != Seeds::Kind::kubernetes &&
                              (!seeds->user.empty() || !seeds->password.empty());
    const std::string name =
        std::string_view(option.name).starts_with("--") ? std::string(option.name) + " " : "";
    // The variable is still set when the command in the hint runs.
    const bool is_hidden = has_password && option.name == k_default_source;
    return ResolvedSource{
        .seeds = *std::move(seeds),
        .client = {},
        .described = is_hidden ? std::string()
                               : " " + name + without_password(value, has_password, terminal),
        .configured = std::nullopt};
}

std::optional<std::string> default_source(const Options& options, const Terminal& terminal) {
    return options.config_file || options.dcs_url ? std::nullopt
                                                  : terminal.environment.set(k_default_source);
}

Result<ResolvedSource> from_configuration(const Options& options, Terminal& terminal) {
    auto settings =
        patroni::client_config::load({.path = options.config_file, .dcs_url = options.dcs_url},
                                     terminal.environment, patroni::client_config::Dialect::patctl);
    if (!settings) {
        return std::move(settings).error();
    }
    const auto warn = [&](const std::vector<std::string>& sentences) {
        for (const auto& sentence : sentences) {
            print_warning(terminal, sentence);
        }
    };
    warn(settings->configuration.warnings());  // They may be the cause of a later error.
    if (!settings->members || !settings->store) {
        return !settings->members ? std::move(settings->members).error()
                                  : std::move(settings->store).error();
    }
    warn(settings->members->warnings);
    warn(settings->store->warnings);
    ResolvedSource source;
    source.seeds = settings->store->seeds;
    source.client.member_tls = settings->members->tls;
    source.configured = *std::move(settings);
    if (options.config_file) {
        source.described = " -c " + patroni::shell_word(*options.config_file);
    }
    if (const auto& url = options.dcs_url) {
        source.described +=
            " -d " + without_password(*url, url->find('@') != std::string::npos, terminal);
    }
    return source;
}

Result<ResolvedSource> from_context(const Options& options, const Terminal& terminal) {
    auto seeds = patroni::client_config::kubernetes_seeds("", options.context.value_or(""),
                                                          terminal.environment);
    return seeds ? Result<ResolvedSource>(ResolvedSource{.seeds = *std::move(seeds),
                                                         .client = {},
                                                         .described = {},
                                                         .configured = std::nullopt})
                 : std::move(seeds).error();
}

/// Returns why the options do not fit the source or each other, or an empty text. An option without
/// effect is refused.
std::string option_conflict(const Options& options, const ResolvedSource& source) {
    const Seeds& seeds = source.seeds;
    const bool has_credentials = options.user || options.password_file;
    const bool is_kubernetes = seeds.kind == Seeds::Kind::kubernetes;
    const std::pair<bool, const char*> conflicts[] = {
        {options.name_space && !is_store(seeds.kind),
         "--namespace needs the DCS as the source (--etcd3, --etcd, --consul, --zookeeper, -c)"},
        {options.name_space && options.kubernetes,
         "--kubernetes already has the namespace; leave out --namespace"},
        {options.name_space == "*" && !is_kubernetes, "--all-namespaces is for Kubernetes"},
        {options.context && !is_kubernetes, "--context is for --kubernetes"},
        {options.selector && !is_kubernetes, "--selector is for Kubernetes"},
        {options.kubeconfig && !is_kubernetes, "--kubeconfig is for --kubernetes"},
        {options.context && source.configured,
         "--context does not work with a configuration file: set kubernetes.context there"},
        {options.through_api_server && !is_kubernetes,
         "--through-api-server is for --kubernetes, or for -c FILE with a kubernetes section"},
        {options.through_api_server && options.api_user,
         "--api-user does not work with --through-api-server: the Kubernetes API server removes "
         "passwords. Run the change inside the Kubernetes cluster if members require one"},
        {is_kubernetes && (has_credentials || (options.token_file && !options.server)),
         "credentials for Kubernetes come from the kubeconfig; choose other ones with --context"},
        {has_credentials && (seeds.kind == Seeds::Kind::api || seeds.kind == Seeds::Kind::members),
         "--user and --password-file are for the DCS; reading from Patroni's REST API needs no "
         "credentials"},
        {has_credentials && is_consul(seeds),
         "Consul has no users: use --token-file for its ACL token"},
        {options.token_file && !is_consul(seeds) && !options.server,
         "--token-file is for Consul (--consul, or -c FILE with a consul section)"},
        {options.password_file && !options.user && seeds.user.empty(),
         "--password-file needs --user"},
        {!options.key_file.empty() && options.certificate_file.empty(), "--key needs --cert"}};
    const auto* found = std::ranges::find(conflicts, true, &std::pair<bool, const char*>::first);
    return found == std::end(conflicts) ? "" : found->second;
}

/// Returns which file for TLS is unreadable, or an empty text. The CA can be a directory.
std::string tls_file_problem(const ConnectionOptions& options) {
    const std::pair<const char*, const std::string*> files[] = {
        {"--cacert ", &options.ca_file},
        {"--cert ", &options.certificate_file},
        {"--key ", &options.key_file}};
    for (const auto& [option, file] : files) {
        const auto checked = file->empty() ? Result<void>() : patroni::check_named_file(*file);
        const bool is_directory = !checked && checked.error().code == std::errc::is_a_directory;
        if (!checked && !(is_directory && file == &options.ca_file)) {
            return option + to_line(checked.error());
        }
    }
    return {};
}

void apply_tls(const ConnectionOptions& options, patroni::TlsSettings& tls) {
    if (!options.ca_file.empty()) {
        tls.ca_file = options.ca_file;
        tls.ca_directory.clear();
    }
    // A configured key does not belong to another certificate.
    if (!options.certificate_file.empty()) {
        tls.certificate_file = options.certificate_file;
        tls.key_file = options.key_file;
    }
    tls.verify = tls.verify && !options.insecure;
}

/// The options are for the members. The API server has its own settings in the kubeconfig or the
/// pod; the options add a CA to them, and replace a missing client certificate.
Result<void> apply_tls_to_api_server(const ConnectionOptions& options, Seeds& seeds) {
    patroni::TlsSettings& tls = seeds.tls;
    const auto& how = seeds.kubernetes;
    const bool has_login = !tls.certificate_file.empty() || !seeds.token.empty() ||
                           !how.token_file.empty() || !how.token_command.empty();
    if (!options.certificate_file.empty() && !has_login) {
        tls.certificate_file = options.certificate_file;
        tls.key_file = options.key_file;
    }
    if (options.ca_file.empty()) {
        return {};
    }
    if (tls.ca_file.empty()) {
        tls.ca_file = options.ca_file;
        tls.adds_system_authorities = true;
    } else if (std::filesystem::is_directory(options.ca_file)) {
        tls.ca_directory = options.ca_file;
    } else {
        std::string all;
        for (const std::string& file : {tls.ca_file, options.ca_file}) {
            auto text =
                patroni::is_pem(file) ? Result<std::string>(file) : patroni::read_named_file(file);
            if (!text) {
                return std::move(text).error();
            }
            all += *text + "\n";
        }
        tls.ca_file = std::move(all);
    }
    return {};
}

/// Returns the connection options for the command lines in hints. Standard input cannot be read
/// again.
std::string connection_words(const ConnectionOptions& options, bool has_token) {
    std::string words;
    const auto add = [&](const char* option, const std::string& value) {
        if (!value.empty() && value != "-") {
            words += " " + std::string(option) + " " + patroni::shell_word(value);
        }
    };
    add("--user", options.user.value_or(""));
    add("--password-file", options.password_file.value_or(""));
    add("--token-file", has_token ? options.token_file.value_or("") : "");
    add("--cacert", options.ca_file);
    add("--cert", options.certificate_file);
    add("--key", options.key_file);
    return words + (options.insecure ? " --insecure" : "");
}

/// Applies the connection options to a source from an option or the configuration.
Result<void> apply_options(const Options& options, Terminal& terminal, ResolvedSource& source) {
    std::string problem = option_conflict(options, source);
    problem = problem.empty() ? tls_file_problem(options) : problem;
    if (!problem.empty()) {
        return misuse(std::move(problem));
    }
    Seeds& seeds = source.seeds;
    if (options.name_space) {
        seeds.name_space = *options.name_space;
        source.described += " --namespace " + patroni::shell_word(*options.name_space);
    }
    if (options.context) {
        source.described += " --context " + patroni::shell_word(*options.context);
    }
    if (options.kubeconfig) {
        source.described += " --kubeconfig " + patroni::shell_word(*options.kubeconfig);
    }
    if (options.through_api_server) {
        seeds.kubernetes.through_api_server = true;
        source.described += " --through-api-server";
    }
    if (options.selector) {
        seeds.kubernetes.selector = *options.selector;
        source.described += " --selector " + patroni::shell_word(*options.selector);
    }
    for (const std::string& entry : options.addresses) {
        const std::size_t sign = entry.rfind('=');
        seeds.addresses[entry.substr(0, sign)] =
            patroni::parse_member_address(entry.substr(sign + 1)).value();
        source.described += " --address " + patroni::shell_word(entry);
    }
    seeds.kubernetes.uses_kubectl = options.uses_kubectl && seeds.kind == Seeds::Kind::kubernetes;
    source.client.accepts_published = options.accepts_published;
    if (options.scope && (is_store(seeds.kind) || seeds.kind == Seeds::Kind::registrator)) {
        seeds.scope = *options.scope;
        set_namespace_from_scope(seeds, seeds.scope);
    }
    if (auto read = read_dcs_credentials(options, terminal, seeds); !read) {
        return read;
    }
    apply_tls(options, source.client.member_tls);
    source.described += connection_words(options, is_consul(seeds));
    if (seeds.kind == Seeds::Kind::kubernetes) {
        return apply_tls_to_api_server(options, seeds);
    }
    apply_tls(options, seeds.tls);
    return {};
}

/// Replaces the name of a pod by that of its cluster. A cluster of that name takes precedence.
void select_by_pod(ResolvedSource& source) {
    Seeds all = source.seeds;
    if (all.kind != Seeds::Kind::kubernetes) {
        return;
    }
    const std::string name = std::exchange(all.scope, "");
    const std::size_t at = std::min(name.find('@'), name.size());
    try {
        const auto found = patroni::Client(all).discover();
        for (const auto& [scope, cluster] : found.clusters) {
            const std::string whole = patroni::ClusterName::parse(scope).scope;
            if (!found.clusters.contains(name) && whole.ends_with(name.substr(at)) &&
                cluster.find(name.substr(0, at)) != nullptr) {
                source.seeds.scope = whole;
                source.pod = name.substr(0, at);
            }
        }
    } catch (const patroni::Failure&) {
        return;  // The command itself reports the error.
    }
}

}  // namespace

SourceAdvice ResolvedSource::advice() const {
    SourceAdvice advice{.unknown_ca = configured ? configured->store->tls_advice : ""};
    if (is_consul(seeds)) {
        advice.login = "The option for the ACL token is --token-file FILE";
    } else if (seeds.kind == Seeds::Kind::etcd2 || seeds.kind == Seeds::Kind::etcd3 ||
               seeds.kind == Seeds::Kind::registrator) {
        advice.login = "The options for a login to the DCS are --user NAME --password-file FILE";
    }
    return advice;
}

Result<ResolvedSource> resolve_source(const Options& options, Terminal& terminal) {
    if (options.kubeconfig) {
        terminal.environment.variable =
            [file = *options.kubeconfig,
             others = terminal.environment.variable](const std::string& name) {
                return name == "KUBECONFIG" ? std::optional(file) : others(name);
            };
    }
    const auto named = chosen_option(options);
    if (!named) {
        return named.error();
    }
    const auto url = default_source(options, terminal);
    auto source =
        *named != nullptr ? from_option(**named, *(options.*(*named)->value), options, terminal)
        : url ? from_option({k_default_source.data(), &Options::url, nullptr}, *url, options,
                            terminal)
        : (options.context || options.kubeconfig) && !options.config_file && !options.dcs_url
            ? from_context(options, terminal)
            : from_configuration(options, terminal);
    if (!source) {
        return source;
    }
    if (auto applied = apply_options(options, terminal, *source); !applied) {
        return std::move(applied).error();
    }
    if (options.scope_may_be_pod && options.scope && is_pod_name(*options.scope)) {
        select_by_pod(*source);
    }
    source->client.known = known_members(source->seeds, options, terminal);
    add_own_member(*source);
    if (options.verbosity > 1) {
        source->client.log = patroni::trace_log([&terminal](std::string_view line) {
            terminal.err("trace: " + std::string(line) + "\n");
        });
    }
    return source;
}

void remember_members(const Seeds& seeds, const patroni::Known& known, const Terminal& terminal) {
    if (!terminal.environment.set(k_known_members)) {
        save_known_members(seeds, known, terminal.environment);
    }
}

patroni::Known known_members(const Seeds& seeds, const Options& options, const Terminal& terminal) {
    if (const auto given = terminal.environment.set(k_known_members)) {
        return patroni::known_from_json(*given).value_or(patroni::Known());
    }
    patroni::Known cached = load_known_members(seeds, terminal.environment);
    if (!options.known_containers) {
        return cached;
    }
    patroni::RosterState known = patroni::roster::merge(
        to_roster_state(options.known_containers(seeds.scope)), to_roster_state(cached));
    known.is_cached = true;  // The Monitor saves its containers itself.
    return to_known(std::move(known));
}

Result<ResolvedSource> resolve_store(const Options& options, Terminal& terminal,
                                     const std::string& what) {
    auto source = resolve_source(options, terminal);
    if (source && !is_store(source->seeds.kind)) {
        return misuse(what +
                      " the DCS: give etcd3://HOST, --etcd3, --etcd, --consul, --zookeeper, "
                      "--kubernetes or -c");
    }
    return source;
}

patroni::ConfiguredLogin ResolvedSource::superuser() const {
    return configured ? patroni::client_config::superuser_for(*configured, seeds)
                      : patroni::ConfiguredLogin();
}

patroni::SqlOptions sql_options(const Options& options, const ResolvedSource& source) {
    auto sql = source.configured ? source.configured->members->sql : patroni::SqlOptions();
    sql.logs_in |= options.sql;
    sql.tests_writes |= options.test_write;
    return sql;
}

std::string sql_option_word(const Options& options) {
    if (options.test_write) {
        return "--test-write";
    }
    return options.sql ? "--sql" : "";
}

bool names_source(const SourceOptions& options) {
    return options != SourceOptions();
}

Options without_source(Options options) {
    static_cast<SourceOptions&>(options) = {};
    std::erase_if(options.source_words, [](const std::string& word) {
        return find_option(option_rows(), word.substr(0, word.find('=')))->heading == k_source;
    });
    return options;
}

void add_own_member(ResolvedSource& source) {
    patroni::RosterState known = to_roster_state(source.client.known);
    if (!source.configured || known.expects_members()) {
        return;
    }
    if (auto own = patroni::client_config::own_member(source.configured->configuration)) {
        known.members.push_back(to_entry(*std::move(own)));
        source.client.known = to_known(std::move(known));
    }
}

}  // namespace patctl
