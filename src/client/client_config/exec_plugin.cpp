#include "base/base64.hpp"
#include "base/named_file.hpp"
#include "base/text.hpp"
#include "client_config/kubeconfig.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"

#include <algorithm>
#include <unistd.h>

namespace patroni::client_config {
namespace {

/// Empty if the key does not exist.
std::string text_at(const Configuration& entry, std::string_view path) {
    const Value* value = entry.find(path);
    return value != nullptr && !value->is_null() ? cluster_settings::scalar_text(*value)
                                                 : std::string();
}

bool is_installed(const std::string& program, const Environment& environment) {
    if (program.find('/') != std::string::npos) {
        return access(program.c_str(), X_OK) == 0;
    }
    const std::string folders = environment.set("PATH").value_or("/usr/bin:/bin");
    return std::ranges::any_of(split(folders, ':'), [&](std::string_view folder) {
        return access((std::string(folder) + "/" + program).c_str(), X_OK) == 0;
    });
}

/// The cluster for `provideClusterInfo`, with the CA's text instead of its file name.
Result<Value> cluster_info(const Configuration& cluster) {
    Value info = Value::object();
    for (const std::string_view key : {"server", "tls-server-name", "insecure-skip-tls-verify",
                                       "certificate-authority-data", "proxy-url"}) {
        if (const Value* value = cluster.find(key); value != nullptr && !value->is_null()) {
            info.set(key, *value);
        }
    }
    const std::string file = file_beside(cluster, text_at(cluster, "certificate-authority"));
    if (!file.empty() && info.find("certificate-authority-data") == nullptr) {
        const auto text = read_named_file(file);
        if (!text) {
            return text.error();
        }
        info.set("certificate-authority-data", encode_base64(*text));
    }
    for (const Value& extension : codec::list_field(cluster.value(), "extensions")) {
        const Value* name = extension.find("name");
        const Value* config = extension.find("extension");
        if (name != nullptr && *name == Value("client.authentication.k8s.io/exec") &&
            config != nullptr) {
            info.set("config", *config);
        }
    }
    return info;
}

/// Checked here, because the kubeconfig can have an installation hint.
Result<std::string> program_of(const Configuration& user, const Environment& environment) {
    std::string program = text_at(user, "exec.command");
    if (program.empty()) {
        return user.error_at("exec", "expected 'command', the program that prints the token");
    }
    if (program.find('/') != std::string::npos) {
        program = file_beside(user, program);
    }
    if (!is_installed(program, environment)) {
        std::string hint = text_at(user, "exec.installHint");
        std::ranges::replace(hint, '\n', ' ');
        return user.error_at("exec.command",
                             "the program " + in_quotes(program) + " is not installed. " +
                                 (hint.empty() ? "It prints the token; kubectl also needs it"
                                               : escape_untrusted(trim(hint), 600)));
    }
    return program;
}

/// The content of KUBERNETES_EXEC_INFO.
Result<Value> request_of(const Configuration& user, const Configuration& cluster) {
    const std::string version = text_at(user, "exec.apiVersion");
    if (version != "client.authentication.k8s.io/v1" &&
        version != "client.authentication.k8s.io/v1beta1") {
        return user.error_at(
            "exec.apiVersion",
            "expected client.authentication.k8s.io/v1 or v1beta1. Create this entry "
            "again with its tool, such as aws eks update-kubeconfig");
    }
    Value wanted = Value::object({{"interactive", false}});
    if (cluster_settings::is_truthy(user.find("exec.provideClusterInfo"))) {
        auto info = cluster_info(cluster);
        if (!info) {
            return info;
        }
        wanted.set("cluster", *std::move(info));
    }
    return Value::object(
        {{"apiVersion", version}, {"kind", "ExecCredential"}, {"spec", std::move(wanted)}});
}

}  // namespace

Result<void> read_exec_plugin(const Configuration& user, const Configuration& cluster,
                              const Environment& environment, Seeds& seeds) {
    auto program = program_of(user, environment);
    const auto request = request_of(user, cluster);
    if (!program || !request) {
        return program ? request.error() : program.error();
    }
    const Value& exec = *user.find("exec");
    auto& variables = seeds.kubernetes.token_environment;
    for (const Value& variable : codec::list_field(exec, "env")) {
        const Value* name = variable.find("name");
        const Value* value = variable.find("value");
        if (name != nullptr && value != nullptr) {
            variables.push_back(cluster_settings::scalar_text(*name) + "=" +
                                cluster_settings::scalar_text(*value));
        }
    }
    variables.push_back("KUBERNETES_EXEC_INFO=" + codec::to_json(*request));
    auto& words = seeds.kubernetes.token_command;
    words.push_back(*std::move(program));
    for (const Value& argument : codec::list_field(exec, "args")) {
        words.push_back(cluster_settings::scalar_text(argument));
    }
    return {};
}

}  // namespace patroni::client_config
