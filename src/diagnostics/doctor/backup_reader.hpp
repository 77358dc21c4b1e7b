#pragma once

#include "postgres/primary_facts.hpp"

#include <string>
#include <vector>

namespace patroni::doctor {

/// A base backup that a server is sending.
struct BaseBackup {
    std::string client_address;
    /// It has sent more data between two samples, or waits for its first checkpoint.
    bool is_advancing = false;
};

/// Takes up to a second while a backup is stalled. Needs PostgreSQL 13.
std::vector<BaseBackup> read_base_backups(postgres::RowReader& reader);

}  // namespace patroni::doctor
