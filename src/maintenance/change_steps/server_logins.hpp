// The open sessions of one PostgreSQL, and the settings that admit them.
#pragma once

#include "change_steps/server_files.hpp"
#include "doctor/server_facts.hpp"

#include <patroni/status.hpp>

#include <optional>
#include <string>
#include <vector>

namespace patroni::change_steps {

using HbaRules = std::vector<doctor::HbaRule>;

/// A part that this user may not read is empty.
struct ServerLogins {
    std::string member;
    std::string gap = {};  ///< Why sessions may be missing, escaped. Empty if all were read.

    std::vector<doctor::Login> clients = {};  ///< Replicas and applications.
    std::vector<doctor::Login> patroni = {};
    std::optional<doctor::Login> own = {};  ///< Of the connection that has read this.
    std::string rewind_user = {};

    std::string listen_addresses = {};
    std::optional<bool> has_tls = {};  ///< The parameter `ssl`.
    HbaRules rules = {};
    std::string hba_file = {};
    bool has_other_hba_file = false;     ///< It is not the file that Patroni would write.
    bool is_written_by_patroni = false;  ///< The file has Patroni's comment.
};

/// Queries a member for 3 s at most.
ServerLogins read_server_logins(const MemberHealth& member, const ServerLogin& login);

}  // namespace patroni::change_steps
