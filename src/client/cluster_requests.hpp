#pragma once

#include "client/member_poll.hpp"

#include <patroni/callback.hpp>
#include <patroni/cluster.hpp>
#include <patroni/history.hpp>
#include <patroni/result.hpp>
#include <patroni/value.hpp>

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace patroni {

/// Reads the state of whole clusters from their members, for a StatusRound without a DCS.
///
/// As soon as two members of a cluster have responded to `GET /patroni`, the first one gets
/// `GET /cluster` and the second one `GET /config`. The `get_` functions use these early responses
/// if they can, so their callback may run before they return.
class ClusterRequests {
public:
    ClusterRequests(transport::HttpClient& http, const MemberPoll& members,
                    transport::SteadyTime deadline, bool wants_config);

    /// `owner` is the object that holds this one; pending requests keep it alive.
    void set_owner(std::weak_ptr<void> owner) { owner_ = std::move(owner); }
    /// Callbacks are still called.
    void cancel();

    /// Patroni has `GET /cluster` since 1.6.1.
    bool has_overview(std::size_t member) const;
    /// Sends the early requests. Call it for each member, in the order of the discovery.
    void on_observation(std::size_t member);

    /// `candidates` is the number of members that can still be tried, including this one.
    void get_overview(std::size_t member, std::size_t candidates,
                      Callback<void(Result<ClusterOverview>)> done);
    void get_config(std::size_t member, Callback<void(Result<Value>)> done);
    void get_history(std::size_t member, Callback<void(Result<History>)> done);

private:
    /// A response and its callback, either of which can come first.
    template <class T>
    struct Early {
        std::optional<Result<T>> result;
        transport::SteadyTime received_at;
        Callback<void(Result<T>)> done;

        bool is_recent() const;
        Callback<void(Result<T>)> receiver();
        void then(Callback<void(Result<T>)> callback);
    };
    struct EarlyRequests {
        std::size_t first_member = 0;
        std::optional<Early<ClusterOverview>> overview = {};
        std::optional<Early<Value>> config = {};
    };
    using Identity = std::pair<std::string, std::string>;  ///< Scope and system identifier.

    std::optional<Identity> identity_of(std::size_t member) const;
    EarlyRequests* find_early(std::size_t member);
    transport::SteadyTime deadline_for(std::size_t member, int percent) const;
    void send_overview(std::size_t member, std::size_t candidates,
                       Callback<void(Result<ClusterOverview>)> done);
    template <class Request>
    void send(std::size_t member, transport::SteadyTime deadline,
              Callback<void(Result<typename Request::Data>)> done);

    transport::HttpClient& http_;
    const MemberPoll& members_;
    transport::SteadyTime deadline_;
    bool wants_config_;
    bool is_cancelled_ = false;
    std::weak_ptr<void> owner_;
    std::map<Identity, EarlyRequests> early_;
    std::vector<Operation> operations_;
};

}  // namespace patroni
