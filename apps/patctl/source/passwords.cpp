#include "patctl/source/passwords.hpp"

#include "base/named_file.hpp"
#include "client_config/credential_origin.hpp"
#include "patctl/failure.hpp"

#include <patroni/types/diagnosis.hpp>

#include <utility>

namespace patctl {

using patroni::Result;
using patroni::Secret;
using patroni::Seeds;

namespace {

bool has_users(const Seeds& seeds) {
    using Kind = Seeds::Kind;
    return seeds.kind != Kind::api && seeds.kind != Kind::members &&
           seeds.kind != Kind::kubernetes && !is_consul(seeds);
}

/// Credentials without effect are refused, like options without effect.
Result<void> apply_dcs_values(const Credentials& values, Seeds& seeds) {
    if (values.dcs) {
        if (!has_users(seeds)) {
            return misuse(
                "a user of the DCS is only for etcd or ZooKeeper as the source. Remove it, or pass "
                "it as the user of the REST API");
        }
        seeds.user = values.dcs->user;
        seeds.password = values.dcs->password;
    }
    if (!values.consul_token.empty()) {
        if (!is_consul(seeds)) {
            return misuse("there is a token for Consul, but the source is not Consul. Remove it");
        }
        seeds.token = values.consul_token;
    }
    return {};
}

Result<Secret> read_secret(const std::string& option, const std::string& file) {
    auto line = patroni::read_first_line(file);
    if (!line) {
        return misuse(option + " " + to_line(line.error()));
    }
    if (line->ends_with('\r')) {
        line->pop_back();
    }
    if (line->empty()) {
        return misuse(option + " " + file + ": the first line is empty");
    }
    return Secret(*std::move(line));
}

/// Lets a running client read this field of `seeds` from its file again.
void set_origin(Seeds& seeds, Secret Seeds::* field, const std::string& option,
                const std::string& file) {
    seeds.credential_file = nullptr;
    auto read = [given = seeds, field, option](const std::string& path) -> Result<Seeds> {
        auto secret = read_secret(option, path);
        if (!secret) {
            return std::move(secret).error();
        }
        Seeds changed = given;
        changed.*field = *std::move(secret);
        return changed;
    };
    patroni::client_config::set_credential_origin(seeds, file, std::move(read));
}

}  // namespace

Result<Secret> read_password(const PasswordOption& option, Terminal& terminal) {
    if (!option.file) {
        auto typed = terminal.ask_secret("Password for user " + option.user + ": ");
        if (!typed) {
            return misuse(std::string(option.user_option) + " needs " + option.file_option +
                          " FILE, because there is no terminal to ask for the password");
        }
        return Secret(*std::move(typed));
    }
    return read_secret(option.file_option, *option.file);
}

Result<void> read_dcs_credentials(const Options& options, Terminal& terminal, Seeds& seeds) {
    if (auto applied = apply_dcs_values(options.credentials, seeds); !applied) {
        return applied;
    }
    if (options.user || options.password_file) {
        seeds.user = options.user.value_or(seeds.user);
        auto password = read_password(
            {"--user", "--password-file", seeds.user, options.password_file}, terminal);
        if (!password) {
            return std::move(password).error();
        }
        seeds.password = *std::move(password);
        if (options.password_file) {
            set_origin(seeds, &Seeds::password, "--password-file", *options.password_file);
        }
    }
    if (options.token_file && is_consul(seeds)) {
        auto token = read_password({"", "--token-file", "", options.token_file}, terminal);
        if (!token) {
            return std::move(token).error();
        }
        seeds.token = *std::move(token);
        set_origin(seeds, &Seeds::token, "--token-file", *options.token_file);
    }
    return {};
}

}  // namespace patctl
