#include "client_config/variables.hpp"

#include "base/closest.hpp"
#include "base/text.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/yaml.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <span>
#include <utility>
#include <vector>

namespace patroni::client_config {
namespace {

enum class Kind { text, integer, list, map, boolean };

struct Variable {
    std::string_view suffix;
    Kind kind = Kind::text;
};

/// PATRONI_<DCS>_<SUFFIX> is the key SUFFIX in the section of the DCS. Any suffix creates the
/// section, even one that clients don't read: PATRONI_CONSUL_CHECKS alone selects Consul.
constexpr std::array k_store_variables = {
    Variable{"HOST"},
    Variable{"HOSTS", Kind::list},
    Variable{"PORT", Kind::integer},
    Variable{"USE_PROXIES", Kind::boolean},
    Variable{"PROTOCOL"},
    Variable{"SRV"},
    Variable{"SRV_SUFFIX"},
    Variable{"URL"},
    Variable{"PROXY"},
    Variable{"CACERT"},
    Variable{"CERT"},
    Variable{"KEY"},
    Variable{"VERIFY", Kind::boolean},
    Variable{"VERIFY_HOSTNAME", Kind::boolean},
    Variable{"HOSTNAME_CHECKS_COMMON_NAME", Kind::boolean},
    Variable{"TOKEN"},
    Variable{"CHECKS", Kind::list},
    Variable{"DC"},
    Variable{"CONSISTENCY"},
    Variable{"REGISTER_SERVICE", Kind::boolean},
    Variable{"SERVICE_CHECK_INTERVAL"},
    Variable{"SERVICE_CHECK_TLS_SERVER_NAME"},
    Variable{"SERVICE_TAGS", Kind::list},
    Variable{"NAMESPACE"},
    Variable{"CONTEXT"},
    Variable{"USE_ENDPOINTS", Kind::boolean},
    Variable{"SCOPE_LABEL"},
    Variable{"ROLE_LABEL"},
    Variable{"POD_IP"},
    Variable{"PORTS", Kind::list},
    Variable{"LABELS", Kind::map},
    Variable{"BYPASS_API_SERVICE", Kind::boolean},
    Variable{"RETRIABLE_HTTP_CODES", Kind::list},
    Variable{"KEY_PASSWORD"},
    Variable{"USE_SSL"},  // For Patroni this is a string, so even "false" is true.
    Variable{"SET_ACLS", Kind::map},
    Variable{"LEADER_LABEL_VALUE"},
    Variable{"FOLLOWER_LABEL_VALUE"},
    Variable{"STANDBY_LEADER_LABEL_VALUE"},
    Variable{"TMP_ROLE_LABEL"},
    Variable{"AUTH_DATA", Kind::map},
    Variable{"BOOTSTRAP_LABELS", Kind::map},
};
constexpr std::array k_citus_variables = {Variable{"GROUP", Kind::integer}, Variable{"DATABASE"},
                                          Variable{"DATABASES", Kind::list}};
constexpr std::array k_ctl_variables = {Variable{"INSECURE", Kind::boolean}, Variable{"CACERT"},
                                        Variable{"CERTFILE"}, Variable{"KEYFILE"},
                                        Variable{"KEYFILE_PASSWORD"}};
constexpr std::array k_restapi_variables = {
    Variable{"LISTEN"},  Variable{"CONNECT_ADDRESS"},  Variable{"CERTFILE"},
    Variable{"KEYFILE"}, Variable{"KEYFILE_PASSWORD"}, Variable{"CAFILE"}};
constexpr std::array k_raft_variables = {Variable{"DATA_DIR"}, Variable{"SELF_ADDR"},
                                         Variable{"PARTNER_ADDRS", Kind::list},
                                         Variable{"PASSWORD"}, Variable{"BIND_ADDR"}};

/// Only `doctor` reads these.
constexpr std::array k_postgresql_variables = {Variable{"LISTEN"}, Variable{"DATA_DIR"},
                                               Variable{"CONFIG_DIR"}, Variable{"BIN_DIR"}};
constexpr std::array k_postgresql_users = {"superuser", "replication", "rewind"};

/// Raft has its own variables.
constexpr std::array<std::string_view, 6> k_store_sections = {
    "consul", "etcd", "etcd3", "exhibitor", "kubernetes", "zookeeper"};

std::string upper(std::string_view text) {
    std::string result(text);
    for (char& c : result) {
        c = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
    }
    return result;
}

/// Parses integers as C's strtol with base 0: "0x10" is 16, "010" is 8. Surrounding spaces are
/// allowed.
std::optional<std::int64_t> parse_any_integer(std::string_view text) {
    text = trim(text);
    const bool negative = text.starts_with('-');
    if (negative || text.starts_with('+')) {
        text.remove_prefix(1);
    }
    int base = 10;
    if (text.starts_with("0x") || text.starts_with("0X")) {
        text.remove_prefix(2);
        base = 16;
    } else if (text.size() > 1 && text[0] == '0') {
        base = 8;
    }
    if (text.starts_with('-')) {
        return std::nullopt;
    }
    const auto number = parse_integer<std::int64_t>(text, base);
    return number && negative ? std::optional(-*number) : number;
}

/// null if the text is not valid YAML.
Value parse_flow(const std::string& text) {
    auto document = codec::parse_yaml(text, "");
    return document ? std::move(document->value) : Value();
}

/// A YAML list with optional brackets: "a:1,b:2".
Value parse_list(const std::string& text) {
    const bool complete = trim(text).starts_with('-') || text.find('[') != std::string::npos;
    Value value = parse_flow(complete ? text : "[" + text + "]");
    if (value.if_array() == nullptr && complete && text.find("]:") != std::string::npos) {
        // A single IPv6 address such as "[::1]:2379", which Patroni cannot read here.
        return parse_flow("['" + text + "']");
    }
    return value;
}

/// A YAML map with optional braces: "name: value".
Value parse_map(const std::string& text) {
    return parse_flow(trim(text).starts_with('{') ? text : "{" + text + "}");
}

/// null if the text does not have this type.
Value convert(Kind kind, const std::string& text) {
    switch (kind) {
        case Kind::integer: {
            const auto number = parse_any_integer(text);
            return number ? Value(*number) : Value();
        }
        case Kind::list:
            return parse_list(text);
        case Kind::map:
            return parse_map(text);
        case Kind::boolean: {
            const auto truth = cluster_settings::parse_bool(Value(text));
            return truth ? Value(*truth) : Value();
        }
        case Kind::text:
            break;
    }
    return Value(text);
}

const char* expected(Kind kind) {
    switch (kind) {
        case Kind::integer:
            return "expected a number";
        case Kind::list:
            return "expected a list such as a:1,b:2 or ['[::1]:1']";
        case Kind::map:
            return "expected a map such as name: value";
        case Kind::boolean:
            return "expected on or off (also true, yes, 1, false, no, 0)";
        case Kind::text:
            break;
    }
    return "";
}

/// Collects variables. For patctl, the first invalid one is an error.
class VariableReader {
public:
    VariableReader(const Environment& environment, Dialect dialect)
        : environment_(environment), read_(dialect) {}

    /// `keep_empty`: an empty variable sets its key. In Patroni it does so for a DCS and Citus, and
    /// creates their section.
    void read(std::string_view section, const Variable& variable, bool keep_empty) {
        const std::string name = "PATRONI_" + (section.empty() ? "" : upper(section) + "_") +
                                 std::string(variable.suffix);
        const auto text = environment_.variable(name);
        if (!text || (text->empty() && !keep_empty)) {
            return;
        }
        const bool is_empty = text->empty() && variable.kind != Kind::map;
        Value value = is_empty ? Value("") : convert(variable.kind, *text);
        if (is_empty && variable.kind == Kind::boolean) {
            return;
        }
        if (value.is_null()) {
            if (read_.dialect() == Dialect::patctl && !error_) {
                error_.emplace();
                error_->kind = ErrorKind::config;
                error_->endpoint = name;
                error_->message = expected(variable.kind);
            }
            return;
        }
        read_.set(section, to_lower(variable.suffix), std::move(value), Place{name, 0});
    }

    /// PATRONI_CTL_USERNAME and _PASSWORD become the map `ctl.authentication`.
    void read_authentication(std::string_view section) {
        Value pair;
        std::vector<std::pair<std::string, Place>> places;
        for (const auto* key : {"username", "password"}) {
            const std::string name = "PATRONI_" + upper(section) + "_" + upper(key);
            if (auto text = environment_.set(name)) {
                pair.set(key, *text);
                places.emplace_back(std::string(section) + ".authentication." + key,
                                    Place{name, 0});
            }
        }
        if (!pair.is_null()) {
            read_.set(section, "authentication", std::move(pair), places.front().second);
        }
        for (auto& [path, place] : places) {
            read_.set_place(std::move(path), std::move(place));
        }
    }

    /// PATRONI_REWIND_USERNAME becomes `postgresql.authentication.rewind.username`.
    void read_postgresql_users() {
        Value users;
        for (const char* user : k_postgresql_users) {
            Value login;
            for (const char* key : {"username", "password"}) {
                if (auto text = environment_.set("PATRONI_" + upper(user) + "_" + upper(key))) {
                    login.set(key, *text);
                }
            }
            if (!login.is_null()) {
                users.set(user, std::move(login));
            }
        }
        if (!users.is_null()) {
            read_.set("postgresql", "authentication", std::move(users),
                      Place{"the environment", 0});
        }
    }

    Result<Configuration> finish() && {
        if (error_) {
            return std::move(*error_);
        }
        return std::move(read_);
    }

private:
    const Environment& environment_;
    Configuration read_;
    std::optional<Error> error_;
};

std::vector<std::string> names_of_variables() {
    std::vector<std::string> names = {"NAME", "NAMESPACE", "SCOPE", "SITE", "CONFIGURATION"};
    const auto add = [&](std::string_view section, std::span<const Variable> variables) {
        for (const Variable& variable : variables) {
            names.push_back(upper(section) + "_" + std::string(variable.suffix));
        }
    };
    constexpr std::array more = {Variable{"USERNAME"}, Variable{"PASSWORD"}, Variable{"SCHEME"}};
    for (const auto section : k_store_sections) {
        add(section, k_store_variables);
        add(section, more);
    }
    add("ctl", k_ctl_variables);
    add("ctl", more);
    add("restapi", k_restapi_variables);
    add("restapi", more);
    add("raft", k_raft_variables);
    add("citus", k_citus_variables);
    return names;
}

/// The variable that was probably meant by an unknown one, or `name` itself if none is similar.
/// Empty if it is no mistake: members have more variables, and others can also begin with PATRONI_.
std::string meant_by(const std::string& name) {
    constexpr std::string_view k_prefix = "PATRONI_";
    if (!name.starts_with(k_prefix)) {
        return {};
    }
    const std::string_view rest = std::string_view(name).substr(k_prefix.size());
    const auto end = std::min(rest.find('_'), rest.size());
    const std::string_view suffix = rest.substr(std::min(end + 1, rest.size()));
    static const std::vector<std::string> names = names_of_variables();
    // For a service `patroni-etcd`, Kubernetes sets PATRONI_ETCD_SERVICE_HOST and others.
    if (std::ranges::count(names, rest) > 0 || suffix.starts_with("SERVICE_") ||
        suffix.starts_with("PORT_")) {
        return {};
    }
    const auto close = closest(rest, std::vector<std::string_view>(names.begin(), names.end()));
    if (!close.empty()) {
        return std::string(k_prefix) + std::string(close);
    }
    const std::string section = to_lower(rest.substr(0, end));
    const bool is_ours = section == "ctl" || std::ranges::count(k_store_sections, section) > 0;
    return is_ours && !suffix.empty() ? name : std::string();
}

/// As Patroni's library does, uses these as defaults.
void add_consul_variables(const Environment& environment, Configuration& configuration) {
    const Value* section = configuration.value().find("consul");
    if (section == nullptr || section->if_object() == nullptr) {
        return;
    }
    const Value given = *section;
    const auto add = [&](const char* key, std::string_view name, Value value) {
        configuration.set("consul", key, std::move(value), Place{std::string(name), 0});
    };
    const auto is_absent = [&](const char* key) {
        return !cluster_settings::is_set(given.find(key));
    };
    const auto token = environment.set("CONSUL_HTTP_TOKEN");
    if (token && is_absent("token")) {
        add("token", "CONSUL_HTTP_TOKEN", *token);
    }
    const auto tls = environment.set("CONSUL_HTTP_SSL");
    const auto address = environment.set("CONSUL_HTTP_ADDR");
    if (address && is_absent("host") && is_absent("port") && is_absent("url")) {
        const auto scheme = address->find("://");
        const bool is_url = scheme != std::string::npos;
        add(is_url && !tls ? "url" : "host", "CONSUL_HTTP_ADDR",
            is_url && tls ? address->substr(scheme + 3) : *address);
    }
    if (tls && is_absent("scheme")) {
        add("scheme", "CONSUL_HTTP_SSL", to_lower(*tls) == "true" ? "https" : "http");
    }
    const auto verify = environment.set("CONSUL_HTTP_SSL_VERIFY");
    if (verify && given.find("verify") == nullptr) {
        add("verify", "CONSUL_HTTP_SSL_VERIFY", to_lower(*verify) == "true");
    }
}

}  // namespace

Result<Configuration> read_variables(const Environment& environment, Dialect dialect) {
    VariableReader reader(environment, dialect);
    for (const auto* name : {"NAME", "NAMESPACE", "SCOPE"}) {
        reader.read("", {name}, false);
    }
    for (const auto& variable : k_restapi_variables) {
        reader.read("restapi", variable, false);
    }
    for (const auto& variable : k_ctl_variables) {
        reader.read("ctl", variable, false);
    }
    for (const auto& variable : k_raft_variables) {
        reader.read("raft", variable, false);
    }
    for (const auto& variable : k_postgresql_variables) {
        reader.read("postgresql", variable, false);
    }
    reader.read_postgresql_users();
    reader.read("log", {"DIR"}, false);
    for (const auto* section : {"ctl", "restapi"}) {
        reader.read_authentication(section);
    }
    for (const auto& variable : k_citus_variables) {
        reader.read("citus", variable, true);
    }
    for (const auto section : k_store_sections) {
        for (const auto& variable : k_store_variables) {
            reader.read(section, variable, true);
        }
    }
    auto read = std::move(reader).finish();
    if (read) {
        for (const std::string& name : environment.names()) {
            if (const std::string meant = meant_by(name); !meant.empty()) {
                read->add_warning(escape_untrusted(name, 80) + ": unknown variable" +
                                  (meant == name ? "" : "; did you mean " + meant + "?"));
            }
        }
    }
    return read;
}

void add_to_sections(const Environment& environment, Configuration& configuration) {
    constexpr std::array<std::pair<const char*, const char*>, 5> more = {{
        {"etcd", "username"},
        {"etcd", "password"},
        {"etcd3", "username"},
        {"etcd3", "password"},
        {"consul", "scheme"},
    }};
    for (const auto& [section, key] : more) {
        const Value* map = configuration.value().find(section);
        const std::string name = "PATRONI_" + upper(section) + "_" + upper(key);
        auto text = environment.set(name);
        if (text && map != nullptr && map->if_object() != nullptr) {
            configuration.set(section, key, std::move(*text), Place{name, 0});
        }
    }
    add_consul_variables(environment, configuration);
}

}  // namespace patroni::client_config
