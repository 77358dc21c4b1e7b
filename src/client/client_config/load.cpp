#include "client_config/load.hpp"

#include "base/named_file.hpp"
#include "base/text.hpp"
#include "client_config/config_file.hpp"
#include "client_config/credential_origin.hpp"
#include "client_config/dcs_url.hpp"
#include "client_config/effective.hpp"
#include "client_config/kubernetes_login.hpp"
#include "client_config/section.hpp"
#include "client_config/variables.hpp"
#include "codec/yaml.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <span>
#include <unistd.h>

namespace patroni::client_config {
namespace {

constexpr std::array<std::string_view, 22> k_first_level = {
    "scope",   "namespace",  "name",          "citus",      "consul",    "etcd",
    "etcd3",   "raft",       "exhibitor",     "kubernetes", "zookeeper", "ctl",
    "restapi", "postgresql", "log",           "bootstrap",  "watchdog",  "tags",
    "ttl",     "loop_wait",  "retry_timeout", "site"};
constexpr std::string_view k_restapi[] = {
    "listen", "connect_address", "authentication", "auth", "certfile", "keyfile",
    "keyfile_password", "cafile",
    // Only for members.
    "ciphers", "verify_client", "allowlist", "allowlist_include_members", "http_extra_headers",
    "https_extra_headers", "request_queue_size", "server_tokens"};

/// Members know more keys, and users add some for anchors. So only likely typing errors cause a
/// warning.
void warn_of_typos(Configuration& read, const std::string& path,
                   std::span<const std::string_view> known) {
    for (auto& warning : Section(read, path).unknown_keys(known, UnknownKeys::mistyped)) {
        read.add_warning(std::move(warning));
    }
}

/// Lines are noted only for a file, not for the text of a variable.
Result<Configuration> parse(std::string_view text, const std::string& source, bool is_file,
                            Dialect dialect) {
    auto document = codec::parse_yaml(text, source);
    if (!document) {
        return std::move(document).error();
    }
    if (document->value.if_object() == nullptr) {
        return Error{
            .kind = ErrorKind::config,
            .message = std::string(document->value.is_null() ? "it is empty"
                                                             : "not a Patroni configuration") +
                       ": expected keys such as scope and etcd3",
            .endpoint = source};
    }
    auto warnings = std::move(document->warnings);
    std::ranges::move(document->pasted, std::back_inserter(warnings));
    Configuration read = with_places(*std::move(document), source, is_file, dialect);
    warn_of_typos(read, "", k_first_level);
    warn_of_typos(read, "restapi", k_restapi);
    for (const auto& warning : warnings) {
        read.add_warning(Place{source, is_file ? warning.line : 0}.text() + ": " +
                         escape_untrusted(Section::without_secret(warning.path), 80) + " " +
                         warning.message);
    }
    return read;
}

/// nullopt if there is none: variables or -d can be enough.
Result<std::optional<std::string>> choose_file(const LoadOptions& options,
                                               const Environment& environment, Dialect dialect,
                                               std::vector<std::string>& looked_for) {
    if (dialect == Dialect::patctl) {
        if (options.path) {
            return options.path;
        }
        auto found = find_config_file(environment, looked_for);
        if (!found && options.dcs_url) {
            // Several files exist, but -d needs none.
            return std::optional<std::string>();
        }
        return found;
    }
    const std::string default_file = environment.personal_file();
    const std::string path = options.path
                                 ? *options.path
                                 : environment.set("PATRONICTL_CONFIG_FILE").value_or(default_file);
    if (access(path.c_str(), R_OK) == 0) {
        return std::optional(path);
    }
    // patronictl ignores a missing default file, even if it was named.
    if (path == default_file) {
        return std::optional<std::string>();
    }
    return Error{.kind = ErrorKind::config,
                 .message = "Provided config file " + path +
                            " not existing or no read rights. Check the -c/--config-file "
                            "parameter"};
}

Result<Texts> read_files(const std::string& path, Dialect dialect) {
    Texts texts;
    for (const auto& file : config_files(path)) {
        auto text = read_named_file(file);
        if (!text) {
            return std::move(text).error();
        }
        texts.emplace_back(file, *std::move(text));
    }
    if (texts.empty() && dialect == Dialect::patctl) {
        return Error{.kind = ErrorKind::config,
                     .message = "this directory has no *.yml or *.yaml file",
                     .endpoint = path};
    }
    return texts;
}

/// Variables override the files of `path`. Without a path, PATRONI_CONFIGURATION can have the whole
/// text.
Result<Configuration> read_local(const std::optional<std::string>& path, const Texts& files,
                                 const Environment& environment, Dialect dialect) {
    const char* whole = "PATRONI_CONFIGURATION";
    if (const auto text = path ? std::nullopt : environment.set(whole)) {
        auto read = parse(*text, whole, false, dialect);
        if (!read || !read->value().if_object()->empty()) {
            return read;  // As in Patroni, other variables are ignored then.
        }
    }
    auto variables = read_variables(environment, dialect);
    if (!variables) {
        return variables;
    }
    // Even a single file is merged into an empty map, because `key:` without a value is no key
    // then.
    Configuration local(Value::object(), {{"", Place{path.value_or("the environment"), 0}}},
                        dialect);
    for (const auto& [file, text] : files) {
        auto part = parse(text, file, true, dialect);
        if (!part) {
            return part;
        }
        local.patch(*part);
    }
    local.patch(*variables);
    add_to_sections(environment, local);
    return local;
}

/// Adds the first warning to an error, because it can be the cause.
Result<Configuration> effective_of(Configuration local) {
    const std::vector<std::string> warnings = local.warnings();
    auto effective = make_effective(std::move(local));
    if (!effective && !warnings.empty()) {
        effective.error().message += " (" + warnings.front() + ")";
    }
    return effective;
}

/// Options are applied last, so nothing overrides them.
Result<Settings> complete(Configuration local, const LoadOptions& options,
                          const Environment& environment) {
    auto effective = effective_of(std::move(local));
    if (!effective) {
        return std::move(effective).error();
    }
    const Dialect dialect = effective->dialect();
    const auto url = options.dcs_url ? options.dcs_url : environment.set("DCS_URL");
    // patronictl reads an empty -d as etcd on localhost.
    const bool replaces_store = url && (!url->empty() || dialect == Dialect::patronictl);
    if (replaces_store) {
        const Place place{options.dcs_url ? "--dcs-url" : "DCS_URL", 0};
        auto store = read_dcs_url(*url, place, dialect);
        if (!store) {
            return std::move(store).error();
        }
        apply_dcs_url(*store, *effective);
    }
    if (options.insecure) {
        effective->set("ctl", "insecure", true, Place{"--insecure", 0});
    }
    Settings settings(*std::move(effective), environment);
    if (settings.store) {
        settings.store->is_replaced = replaces_store;
    }
    return settings;
}

/// Without options and variables.
Result<Settings> complete_alone(const Configuration& read, Place place,
                                const Environment& environment) {
    Configuration local(Value::object(), {{"", std::move(place)}}, read.dialect());
    local.patch(read);
    auto effective = effective_of(std::move(local));
    if (!effective) {
        return std::move(effective).error();
    }
    return Settings(*std::move(effective), environment);
}

/// New users see this first, so it lists all ways.
Error no_source(const std::vector<std::string>& looked_for) {
    std::string message =
        "no source is configured. Use one of --registrator, --etcd3, --etcd, --consul, "
        "--zookeeper, --kubernetes, --api, --members, --dcs-url or -c FILE. Searched for a "
        "configuration in:";
    for (const auto& place : looked_for) {
        message += "\n  " + place;
    }
    return {.kind = ErrorKind::config, .message = std::move(message)};
}

/// Uses the same cluster as kubectl.
Result<StoreSettings> usual_kubernetes(const Environment& environment,
                                       std::vector<std::string>& looked_for) {
    auto seeds = kubernetes_seeds("", "", environment);
    if (!seeds) {
        looked_for.push_back(to_line(seeds.error()));
        return no_source(looked_for);
    }
    const std::string place = seeds->kubernetes.login_place;
    return StoreSettings{.seeds = *std::move(seeds),
                         .name = "kubernetes",
                         .place = place,
                         .warnings = {},
                         .tls_advice = {}};
}

Result<Seeds> seeds_in(const Result<Settings>& settings) {
    if (!settings) {
        return settings.error();
    }
    if (!settings->store) {
        return settings->store.error();
    }
    return settings->store->seeds;
}

}  // namespace

Configuration with_places(codec::YamlDocument document, const std::string& source, bool is_file,
                          Dialect dialect) {
    Configuration::Places places{{"", Place{source, 0}}};
    for (const auto& [path, line] : document.lines) {
        places.emplace(path, Place{source, is_file ? line : 0, document.retyped.contains(path)});
    }
    return {std::move(document.value), std::move(places), dialect};
}

Result<Settings> load(const LoadOptions& options, const Environment& environment, Dialect dialect) {
    std::vector<std::string> looked_for;
    auto file = choose_file(options, environment, dialect, looked_for);
    if (!file) {
        return std::move(file).error();
    }
    const auto texts = *file ? read_files(**file, dialect) : Texts();
    auto local = texts ? read_local(*file, *texts, environment, dialect) : texts.error();
    if (!local) {
        return std::move(local).error();
    }
    auto settings = complete(*std::move(local), options, environment);
    // Only the root has a place, so no source is configured.
    if (settings && !*file && settings->configuration.places().size() <= 1 &&
        dialect == Dialect::patctl) {
        settings->store = usual_kubernetes(environment, looked_for);
    }
    if (settings && settings->store && *file) {
        set_credential_origin(settings->store->seeds, **file,
                              [options, environment, dialect](const std::string& path) {
                                  LoadOptions again = options;
                                  again.path = path;
                                  return seeds_in(load(again, environment, dialect));
                              });
    }
    return settings;
}

Result<Configuration> load_member(const std::optional<std::string>& path, const Texts& files,
                                  const Environment& environment) {
    auto local = read_local(path, files, environment, Dialect::patronictl);
    return local ? effective_of(*std::move(local)) : local;
}

Result<Settings> load_text(std::string_view text, const std::string& file, Dialect dialect) {
    auto read = parse(text, file, true, dialect);
    if (!read) {
        return std::move(read).error();
    }
    return complete_alone(*read, Place{file, 0}, {});
}

Result<Settings> load_part(const Configuration& whole, const std::string& path,
                           const Environment& environment) {
    const Value* value = whole.value().find(path);
    return complete_alone(
        {value != nullptr ? *value : Value::object(), whole.places_in(path), whole.dialect()},
        *whole.place(path), environment);
}

}  // namespace patroni::client_config
