#pragma once

#include "client_config/section.hpp"
#include "client_config/settings.hpp"

namespace patroni::client_config {

// These functions read the section of one DCS as Patroni does. `settings` already has scope and
// namespace, and is invalid if `section` has an error.

void read_etcd(Section& section, StoreSettings& settings);
void read_consul(Section& section, StoreSettings& settings);
void read_zookeeper(Section& section, StoreSettings& settings);
void read_exhibitor(Section& section, StoreSettings& settings);
void read_kubernetes(Section& section, StoreSettings& settings);

/// Adds the API server and credentials, which the section does not have.
void read_kubernetes_login(Section& section, const Environment& environment, Seeds& seeds);

/// Adds the map `addresses` of a section to `Seeds::addresses`. PostgreSQL's port is optional. The
/// names get the present scope, so that they do not apply if the file is used for another cluster.
void read_addresses(Section& section, Seeds& seeds);

}  // namespace patroni::client_config
