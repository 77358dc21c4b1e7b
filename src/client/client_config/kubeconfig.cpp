#include "client_config/kubeconfig.hpp"

#include "base/base64.hpp"
#include "base/named_file.hpp"
#include "base/pem.hpp"
#include "base/text.hpp"
#include "base/url_encoding.hpp"
#include "base/wall_now.hpp"
#include "client_config/proxy_environment.hpp"
#include "client_config/section.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "codec/yaml.hpp"

#include <algorithm>
#include <filesystem>
#include <system_error>

namespace patroni::client_config {
namespace {

Error kubeconfig_error(const std::string& file, std::string message) {
    return {.kind = ErrorKind::config, .message = std::move(message), .endpoint = file};
}

std::vector<std::string> files_of(const Environment& environment) {
    std::vector<std::string> files;
    const std::string named = environment.set("KUBECONFIG").value_or("");
    for (const std::string_view file : split(named, ':')) {
        if (!file.empty()) {
            files.emplace_back(file);
        }
    }
    if (const auto home = environment.set("HOME"); files.empty() && home) {
        files.push_back(*home + "/.kube/config");
    }
    return files;
}

Result<Configuration> read_file(const std::string& file) {
    const auto text = read_named_file(file);
    if (!text) {
        return text.error();
    }
    auto document = codec::parse_yaml(*text, file);
    if (!document) {
        return std::move(document).error();
    }
    if (!document->value.is_null() && document->value.if_object() == nullptr) {
        return kubeconfig_error(file, "not a kubeconfig: expected clusters, users and contexts");
    }
    Configuration::Places places{{"", Place{file, 0}}};
    for (const auto& [path, line] : document->lines) {
        places.emplace(path, Place{file, line});
    }
    return Configuration(std::move(document->value), std::move(places), Dialect::patctl);
}

/// The file at `key`, or empty. An unreadable file is an error.
std::string readable_file(Section& section, const Configuration& entry, const std::string& key) {
    std::string file = file_beside(entry, section.text(key));
    if (const auto fit = file.empty() ? Result<void>() : check_named_file(file); !fit) {
        section.fail(key, in_quotes(file) + " " + fit.error().message);
    }
    return file;
}

/// The file name at `key`, or the decoded PEM text of "KEY-data", which takes precedence.
std::string pem_of(Section& section, const Configuration& entry, const std::string& key) {
    std::string data = section.text(key + "-data");
    if (data.empty()) {
        return readable_file(section, entry, key);
    }
    std::erase_if(data, [](char c) { return c == '\n' || c == '\r' || c == ' '; });
    std::string text = decode_base64(data).value_or("");
    if (!is_pem(text)) {
        section.fail(key + "-data",
                     "expected a base64-encoded PEM text. Create it again, or name a file with '" +
                         key + "'");
    }
    return text;
}

void read_server(Section& cluster, Seeds& seeds) {
    std::string server = cluster.text("server");
    if (server.empty()) {
        return cluster.fail("", "the cluster has no 'server', such as https://10.0.0.1:6443");
    }
    if (server.find("://") == std::string::npos) {
        server.insert(0, "https://");
    }
    const auto url = parse_url(server);
    auto origin = url ? parse_origin(server, 0) : url.error();
    if (!origin) {
        return cluster.fail("server", origin.error().message);
    }
    seeds.kubernetes.path = url->path.substr(0, url->path.find_last_not_of('/') + 1);
    seeds.endpoints = {*std::move(origin)};
}

/// The variables apply only if the cluster has no proxy.
void read_proxy(Section& cluster, const Environment& environment, Seeds& seeds) {
    const std::string named = cluster.text("proxy-url");
    for (Origin& server : seeds.endpoints) {
        server.way = named.empty() ? proxy_of_environment(server, environment) : parse_proxy(named);
        if (!named.empty() && !server.way) {
            cluster.fail("proxy-url", "expected http://HOST:PORT, https:// or socks5://");
        }
    }
}

void read_cluster(Section& cluster, const Configuration& entry, const Environment& environment,
                  Seeds& seeds) {
    read_server(cluster, seeds);
    read_proxy(cluster, environment, seeds);
    TlsSettings& tls = seeds.tls;
    // The CA of Patroni's section is for pods.
    tls.ca_directory.clear();
    tls.ca_file = pem_of(cluster, entry, "certificate-authority");
    tls.server_name = cluster.text("tls-server-name");
    tls.verify = !cluster.flag("insecure-skip-tls-verify", false);
}

/// kubectl renews the token of this provider when it is used, and saves it in the kubeconfig.
constexpr const char* k_renew_oidc = R"sh(
kubectl --context="$1" get --raw /version >/dev/null &&
token=$(kubectl --context="$1" config view --minify --raw -o 'jsonpath={..auth-provider.config.id-token}') &&
printf '{"status": {"token": "%s"}}' "$token")sh";

/// True if the `exp` of a JSON Web Token has passed, or will within a minute.
bool has_expired(std::string_view token) {
    const auto parts = split(token, '.');
    std::string claims(parts.size() == 3 ? parts[1] : "");
    std::ranges::replace(claims, '-', '+');
    std::ranges::replace(claims, '_', '/');
    claims.append((4 - claims.size() % 4) % 4, '=');
    const auto document = codec::parse_json(decode_base64(claims).value_or(""));
    const auto end = document ? codec::int_field(*document, "exp") : std::nullopt;
    const auto now =
        std::chrono::floor<std::chrono::seconds>(wall_now()).time_since_epoch().count();
    return end && *end < now + 60;
}

/// kubectl has replaced the other providers by plugins.
void read_provider(Section& user, const Configuration& entry, Seeds& seeds) {
    const Value provider = codec::object_field(entry.value(), "auth-provider");
    const Value config = codec::object_field(provider, "config");
    const std::string name = codec::text_field(provider, "name");
    if (name != "oidc") {
        const std::string plugin = name == "gcp"     ? "gke-gcloud-auth-plugin"
                                   : name == "azure" ? "kubelogin"
                                                     : "a plugin";
        return user.fail("auth-provider",
                         "kubectl does not support this since 1.26. Log in again with " + plugin +
                             ", which writes 'exec' instead");
    }
    seeds.token = Secret(codec::text_field(config, "id-token"));
    if (!codec::text_field(config, "refresh-token").empty()) {
        auto& how = seeds.kubernetes;
        how.token_command = {"sh", "-c", k_renew_oidc, "sh", how.context};
        how.token_environment = {"KUBECONFIG=" + how.kubeconfig};
        seeds.token = has_expired(seeds.token.reveal()) ? Secret() : seeds.token;
    }
}

void read_impersonation(Section& user, const Configuration& entry, Seeds& seeds) {
    auto& headers = seeds.kubernetes.impersonation;
    for (const auto& [key, header] :
         {std::pair{"as", "Impersonate-User"}, {"as-uid", "Impersonate-Uid"}}) {
        if (std::string value = user.text(key); !value.empty()) {
            headers.emplace_back(header, std::move(value));
        }
    }
    for (const Value& group : codec::list_field(entry.value(), "as-groups")) {
        headers.emplace_back("Impersonate-Group", cluster_settings::scalar_text(group));
    }
    if (const Value extra = codec::object_field(entry.value(), "as-user-extra"); !extra.is_null()) {
        for (const auto& [name, values] : *extra.if_object()) {
            for (const Value& value : codec::list_field(extra, name)) {
                headers.emplace_back("Impersonate-Extra-" + percent_encode_query(name),
                                     cluster_settings::scalar_text(value));
            }
        }
    }
}

void read_user(Section& user, const Configuration& entry, Seeds& seeds) {
    read_impersonation(user, entry, seeds);
    seeds.tls.certificate_file = pem_of(user, entry, "client-certificate");
    seeds.tls.key_file = pem_of(user, entry, "client-key");
    // A certificate file can also contain the key.
    if (const auto& pem = seeds.tls.certificate_file;
        is_pem(pem) && pem.find("PRIVATE KEY-----") == std::string::npos &&
        seeds.tls.key_file.empty()) {
        user.fail("client-certificate-data",
                  "the private key is missing. Add client-key or client-key-data");
    }
    seeds.kubernetes.token_file = readable_file(user, entry, "tokenFile");
    if (seeds.kubernetes.token_file.empty()) {
        seeds.token = user.token("token");
    }
    if (user.has("auth-provider") && seeds.token.empty() && seeds.kubernetes.token_file.empty()) {
        read_provider(user, entry, seeds);
    }
    seeds.user = user.text("username");
    seeds.password = user.secret("password");
}

Result<void> read_context(const Configuration& context, const Configuration& cluster,
                          const Configuration& user, const Environment& environment, Seeds& seeds) {
    Section cluster_section(cluster, "");
    Section user_section(user, "");
    Section context_section(context, "");
    read_cluster(cluster_section, cluster, environment, seeds);
    read_user(user_section, user, seeds);
    if (seeds.name_space.empty()) {
        seeds.name_space = context_section.text("namespace");
    }
    seeds.kubernetes.login_place = context.place("")->text();
    for (const Section* section : {&cluster_section, &user_section, &context_section}) {
        if (section->error()) {
            return *section->error();
        }
    }
    // As in kubectl, a static token takes precedence.
    const bool runs_plugin =
        user_section.has("exec") && seeds.token.empty() && seeds.kubernetes.token_file.empty();
    return runs_plugin ? read_exec_plugin(user, cluster, environment, seeds) : Result<void>();
}

}  // namespace

std::string file_beside(const Configuration& entry, const std::string& file) {
    const std::filesystem::path kubeconfig = entry.place("")->source;
    return file.empty() ? file : (kubeconfig.parent_path() / file).lexically_normal().string();
}

Result<Kubeconfig> Kubeconfig::read(const Environment& environment) {
    Kubeconfig read;
    const auto files = files_of(environment);
    std::error_code ignored;
    for (const std::string& file : files) {
        if (!std::filesystem::exists(file, ignored) && !ignored) {
            continue;
        }
        auto one = read_file(file);
        if (!one) {
            return std::move(one).error();
        }
        read.files_.push_back(*std::move(one));
    }
    if (read.files_.empty()) {
        return kubeconfig_error(joined(files, ":"),
                                "there is no kubeconfig. Name one with KUBECONFIG=FILE");
    }
    return read;
}

std::optional<Configuration> Kubeconfig::entry(const std::string& kind,
                                               std::string_view name) const {
    for (const Configuration& file : files_) {
        const Value::Array& entries = codec::list_field(file.value(), kind + "s");
        for (std::size_t i = 0; i < entries.size(); ++i) {
            const Value* found = entries[i].find("name");
            if (found == nullptr || cluster_settings::scalar_text(*found) != name) {
                continue;
            }
            const std::string path = kind + "s[" + std::to_string(i) + "]." + kind;
            auto places = file.places_in(path);
            places.emplace("", *file.place(path));
            const Value* map = file.find(path);
            const bool is_empty = map == nullptr || map->is_null();
            return Configuration(is_empty ? Value::object() : *map, std::move(places),
                                 file.dialect());
        }
    }
    return std::nullopt;
}

std::string Kubeconfig::current_context() const {
    for (const Configuration& file : files_) {
        if (const Value* name = file.find("current-context"); cluster_settings::is_set(name)) {
            return cluster_settings::scalar_text(*name);
        }
    }
    return {};
}

std::string Kubeconfig::choice_of_contexts() const {
    std::vector<std::string> names;
    for (const Configuration& file : files_) {
        for (const Value& context : codec::list_field(file.value(), "contexts")) {
            const Value* name = context.find("name");
            if (name != nullptr &&
                std::ranges::count(names, cluster_settings::scalar_text(*name)) == 0) {
                names.push_back(cluster_settings::scalar_text(*name));
            }
        }
    }
    return names.empty() ? "Create one with kubectl config set-context NAME"
                         : "Choose one of: " + escape_untrusted(joined(names), 400);
}

Result<Configuration> Kubeconfig::part_of(const Configuration& context,
                                          const std::string& kind) const {
    Section section(context, "");
    const std::string name = section.text(kind);
    if (section.error()) {
        return *section.error();
    }
    // Like kubectl, it then sends no credentials. A proxy such as `kubectl proxy` adds them.
    if (kind == "user" && !entry(kind, name)) {
        return Configuration(Value::object(), {{"", *context.place("")}}, context.dialect());
    }
    if (name.empty()) {
        return context.error_at("", "the context has no " + kind +
                                        ". Set it with kubectl config set-context NAME --" + kind +
                                        "=...");
    }
    if (auto found = entry(kind, name)) {
        return *std::move(found);
    }
    return context.error_at(kind, "there is no " + kind + " " + in_quotes(name) +
                                      ". List them with kubectl config get-" + kind + "s");
}

std::string Kubeconfig::file_names() const {
    return joined(files_, ":", [](const Configuration& file) { return file.place("")->source; });
}

Error Kubeconfig::missing_context(const std::string& context) const {
    return kubeconfig_error(file_names(),
                            (context.empty() ? std::string("no context is selected (--context)")
                                             : "there is no context " + in_quotes(context)) +
                                ". " + choice_of_contexts());
}

Result<void> Kubeconfig::log_in(const std::string& context, const Environment& environment,
                                Seeds& seeds) const {
    const auto found = entry("context", context);
    if (!found) {
        return missing_context(context);
    }
    seeds.kubernetes.context = context;
    seeds.kubernetes.kubeconfig = file_names();
    const auto cluster = part_of(*found, "cluster");
    const auto user = part_of(*found, "user");
    auto done = cluster && user ? read_context(*found, *cluster, *user, environment, seeds)
                                : Result<void>(cluster ? user.error() : cluster.error());
    if (!done) {
        Error error = done.error();
        error.message = "context " + in_quotes(context) + ": " + error.message;
        return error;
    }
    const std::string name = Section(*found, "").text("user");
    seeds.kubernetes.login = "context " + escape_untrusted(context, 80) +
                             (name.empty() ? ", no user" : ", user " + escape_untrusted(name, 80));
    if (const auto& proxy = seeds.endpoints.front().way) {
        seeds.kubernetes.login += ", through the proxy " + proxy->text();
    }
    return done;
}

}  // namespace patroni::client_config
