#pragma once

#include "dcs/backend.hpp"
#include "roster/roster.hpp"
#include "transport/http_client.hpp"

#include <patroni/seeds.hpp>
#include <patroni/types/callback.hpp>
#include <patroni/types/discovery.hpp>
#include <patroni/types/operation.hpp>
#include <patroni/types/result.hpp>

#include <memory>
#include <optional>

namespace patroni::discovery {

struct Request {
    Seeds seeds;
    /// For seeds that are members (`api`). A DCS uses `seeds.tls`.
    std::shared_ptr<const TlsSettings> member_tls;
    transport::SteadyTime deadline;
    /// The DCS of the seeds, to reuse its session and known endpoints. nullptr: create one for this
    /// call.
    dcs::Backend* store = nullptr;
    /// What the client remembers. A StatusRound adds to it.
    std::shared_ptr<roster::Roster> roster = std::make_shared<roster::Roster>();
    /// Used by a MemberPoll instead of the source: its earlier list, or why it does not respond.
    std::optional<Result<Discovery>> listed = std::nullopt;
    /// A cluster that was just read from the DCS. It is not read again.
    std::shared_ptr<const Cluster> published = nullptr;
    /// The caller will try again, so a seed gets no `GET /cluster` unless it has just reached its
    /// DCS.
    bool is_repeated = false;
    /// Members from registrator get the names that Patroni uses, not those of their containers.
    bool uses_member_names = false;
    bool accepts_published = false;  ///< See ClientOptions.
    /// For the requests to seeds that are members, or nullptr.
    std::shared_ptr<transport::Budget> member_budget = nullptr;
};

/// Finds the members of one or more clusters in a DCS, in registrator, or in a list. Returns them
/// sorted by scope and name, without a request to any member. Invalid entries become problems; only
/// an unreadable or empty source is an Error. For member URLs, see status/seed_members.hpp.
Operation discover(transport::HttpClient& http, const Request& request,
                   Callback<void(Result<Discovery>)> done);

/// True if the source may respond later. A rejected password or a missing cluster is final.
bool is_temporary(ErrorKind kind);

/// The last step for each kind of source: limits and sorts the members, and names the source.
Result<Discovery> finish_discovery(Result<Discovery> found, Seeds::Kind source);

/// Sorts by scope and name. The order of most sources is random.
void sort_members(Discovery& discovery);

/// The error for an overview without members.
Error no_member_listed(const Origin& seed);

/// The result of `discover` for a seed that has responded with this overview.
Discovery members_of_overview(const Origin& seed, ClusterOverview overview);

}  // namespace patroni::discovery
