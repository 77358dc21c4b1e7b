#pragma once

#include "client_config/configuration.hpp"
#include "client_config/environment.hpp"

#include <patroni/seeds.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/secret.hpp>
#include <patroni/types/sql_options.hpp>
#include <patroni/types/tls_settings.hpp>

#include <optional>
#include <string>
#include <vector>

namespace patroni::client_config {

/// Credentials for the REST API, from `ctl.authentication` or `restapi.authentication`.
struct MemberAuth {
    std::string user;
    Secret password;
    std::string place;
};

/// Settings of the section `ctl`. User, password and CA default to `restapi`.
struct MemberSettings {
    TlsSettings tls;
    std::optional<MemberAuth> auth;
    std::vector<std::string> warnings = {};  ///< Unsafe settings.
    SqlOptions sql = {};
};

struct StoreSettings {
    Seeds seeds;  ///< Includes `namespace` and `scope`.
    std::string name;
    std::string place;  ///< "FILE:LINE", "PATRONI_ETCD3_HOSTS" or "--dcs-url".
    /// Unsafe settings and unknown keys.
    std::vector<std::string> warnings;
    /// What to do if the certificate of the DCS cannot be verified, or empty.
    std::string tls_advice;
    /// True if `--dcs-url` or DCS_URL has replaced the DCS of the configuration.
    bool is_replaced = false;
};

/// The result of `load`. If one part is an error, the other one can still be used.
struct Settings {
    /// The environment is used only for Kubernetes.
    explicit Settings(Configuration read, const Environment& environment = {});

    Configuration configuration;
    /// The first existing section in Patroni's order. Error `config` if there is none,
    /// `unsupported` for Raft without `restapi.connect_address`.
    Result<StoreSettings> store;
    Result<MemberSettings> members;
};

/// Returns the name of the DCS section that Patroni uses; empty if there is none.
std::string_view store_section(const Configuration& configuration);

}  // namespace patroni::client_config
