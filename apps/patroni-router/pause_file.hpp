#pragma once

#include <string>

namespace patroni::router {

/// Returns the name of the empty file that records a pause of this database. Every release must
/// return the same name, or it would not resume PgBouncer after an upgrade.
std::string pause_file_name(const std::string& pgbouncer, const std::string& database);

}  // namespace patroni::router
