#pragma once

#include <patroni/member.hpp>
#include <patroni/seeds.hpp>
#include <patroni/types/discovery.hpp>
#include <patroni/types/sql_options.hpp>

#include <string>
#include <string_view>

namespace [[gnu::visibility("default")]] patroni {

/// The client settings in Patroni's own configuration: the DCS and the access to members. On a host
/// of the cluster, no other settings are needed:
///
///     const auto file = patroni::PatroniFile::read("/etc/patroni.yml").value();
///     patroni::Client client{file.seeds, {.member_tls = file.members.tls}};
///     patroni::Maintenance maintenance{file.seeds, {.member = file.members}};
struct PatroniFile {
    Seeds seeds;            ///< The DCS with the namespace and scope of the file.
    MemberOptions members;  ///< TLS and credentials of the members' REST API.
    SqlOptions sql = {};    ///< From `ctl.sql` and `ctl.test_write`, for `ClientOptions::sql`.
    /// The member that the file configures, for `ClientOptions::known` or `MonitorOptions::known`.
    /// It lists the others if the file's node of the DCS is down.
    Known known = {};
    /// From `postgresql.authentication.superuser`, for `MaintenanceOptions::superuser`.
    ConfiguredLogin superuser = {};

    /// Reads a `patroni.yml` or `patronictl.yaml`, or a directory of them. As in Patroni,
    /// `PATRONI_*` environment variables override the file. Without a name, it searches the same
    /// places as `patctl` (docs/operations/configuration.md). Errors: `config` with file and line,
    /// or `unsupported` for an unsupported DCS.
    static Result<PatroniFile> read(std::string_view file = {});
};

}  // namespace patroni
