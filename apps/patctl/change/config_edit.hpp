#pragma once

#include "patctl/change/change_run.hpp"
#include "patctl/options/options.hpp"
#include "patctl/terminal.hpp"
#include "postgres/server_login.hpp"

#include <patroni/maintenance_tasks.hpp>
#include <patroni/types/result.hpp>

namespace patctl {

/// Returns the change of `edit-config`: from --replace, --apply and KEY=VALUE, in this order, or
/// from an editor. An Error of kind `config` has the line that cannot be read. With credentials for
/// PostgreSQL (server_settings.hpp), the leader's server checks the values.
patroni::Result<patroni::ChangeConfig> edit_config(const patroni::Cluster& seen,
                                                   const patroni::postgres::ServerLogin& login,
                                                   const Preview& preview, const Options& options,
                                                   Terminal& terminal);

/// The PostgreSQL parameters that a change sets, by name.
patroni::Value parameters_in(const patroni::ChangeConfig& change,
                             std::string_view section = "parameters");

}  // namespace patctl
