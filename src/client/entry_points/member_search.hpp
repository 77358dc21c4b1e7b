#pragma once

#include <patroni/client.hpp>

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace patroni {

/// What a user has named for a request to the REST API.
struct MemberQuery {
    std::string cluster = {};  ///< Empty: the only cluster, or that of the named container.
    std::optional<int> group = {};
    std::string member = {};  ///< Any of its names, HOST:PORT or its URL. Empty: none.
    bool is_for_change = false;
    std::chrono::milliseconds timeout = Client::default_timeout;
    /// Called with `Client::known` after a status of containers.
    std::function<void(const Known&)> save_known = {};
};

struct ChosenMember {
    std::string name;  ///< Without a name in the source: HOST:PORT.
    Origin api;
    /// The member and its cluster as Patroni names them; may be empty. A write is only sent if the
    /// member reports the same names.
    std::string own_name = {};
    std::string scope = {};
};

struct ChosenMembers {
    std::vector<ChosenMember> of_cluster;  ///< Never empty.
    std::optional<ChosenMember> named = {};

    /// "pg1, pg2, pg3", escaped.
    std::string names() const;
};

/// Chooses the cluster, and the named member in it. If `options.known` has all of registrator's
/// containers, only that cluster or member is queried. The call blocks.
///
/// The Error is `config` if the query fits several clusters or no member, and `not_found` if there
/// is no such cluster, or no member has an address.
Result<ChosenMembers> choose_members(const Seeds& seeds, const ClientOptions& options,
                                     const MemberQuery& query);

}  // namespace patroni
