#include "patctl/source/member_choice.hpp"

#include "base/cluster_name.hpp"
#include "client_config/load.hpp"
#include "patctl/failure.hpp"
#include "patctl/source/passwords.hpp"

#include <utility>

namespace patctl {

using patroni::Result;

Result<patroni::ChosenMembers> find_members(const ResolvedSource& source, const Options& options,
                                            const Terminal& terminal, patroni::MemberQuery query) {
    query.cluster = options.scope.value_or("");
    query.group = options.group;
    query.timeout = options.timeout;
    query.save_known = [&](const patroni::Known& known) {
        remember_members(source.seeds, known, terminal);
    };
    return patroni::choose_members(source.seeds, source.client, query);
}

namespace {

/// Patroni's variables apply even if an option names the source.
std::optional<patroni::client_config::MemberAuth> configured_auth(
    const ResolvedSource& source, const Options& options,
    const patroni::client_config::Environment& environment) {
    if (source.configured) {
        return source.configured->members->auth;
    }
    auto variables = patroni::client_config::load_member(std::nullopt, {}, environment);
    const auto own_scope = environment.set("PATRONI_SCOPE");
    const bool is_other_cluster = own_scope && options.scope &&
                                  patroni::ClusterName::parse(*options.scope).scope != own_scope;
    if (!variables || is_other_cluster) {
        return std::nullopt;
    }
    const patroni::client_config::Settings settings(*std::move(variables));
    return settings.members ? settings.members->auth : std::nullopt;
}

}  // namespace

Result<patroni::MemberOptions> member_options(const ResolvedSource& source, const Options& options,
                                              Terminal& terminal) {
    patroni::MemberOptions result;
    result.tls = source.client.member_tls;
    result.log = source.client.log;
    if (!options.api_user) {
        if (options.api_password_file) {
            return misuse("--api-password-file needs --api-user");
        }
        if (const auto& login = options.credentials.api) {
            result.user = login->user;
            result.password = login->password;
        } else if (const auto auth = configured_auth(source, options, terminal.environment)) {
            result.user = auth->user;
            result.password = auth->password;
        }
        return result;
    }
    if (options.api_password_file == "-" && options.data == "-") {
        return misuse("--data and --api-password-file cannot both be standard input");
    }
    result.user = *options.api_user;
    auto password = read_password(
        {"--api-user", "--api-password-file", result.user, options.api_password_file}, terminal);
    if (!password) {
        return std::move(password).error();
    }
    result.password = *std::move(password);
    return result;
}

}  // namespace patctl
