#pragma once

#include "dcs/backend.hpp"
#include "observe/contacts.hpp"
#include "requests/observe_member.hpp"
#include "requests/port_response.hpp"
#include "requests/scheduler.hpp"
#include "rest/member_api.hpp"
#include "transport/http_client.hpp"
#include "transport/loop_timer.hpp"
#include "transport/raw_connection.hpp"
#include "transport/spent_connection.hpp"

#include <patroni/types/cluster.hpp>
#include <patroni/types/discovery.hpp>
#include <patroni/types/history.hpp>

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <variant>

namespace patroni::requests {

/// Each request has this first answer.
struct Sent {};
/// The result of `Query::status` is in the Contacts.
struct NewContact {};
struct Connected {
    std::optional<ErrorKind> failure;
};
using Answer = std::variant<Sent, NewContact, Result<ClusterOverview>, Result<Value>, Connected,
                            PortResponse, Result<Discovery>>;

/// Sends the requests that the Scheduler chooses, and passes each result to the owner of its need,
/// or to its caller. No other code polls members. Create it with `std::make_shared`.
class Dispatcher : public std::enable_shared_from_this<Dispatcher> {
public:
    /// It may call any function of the Dispatcher.
    using Receiver = std::function<void(const Request&, const Answer&)>;

    /// `http` and `store` must exist until `stop`. Only needs use the last two arguments. `store`
    /// is nullptr if the source is not a DCS.
    explicit Dispatcher(transport::HttpClient& http, dcs::Backend* store = nullptr,
                        std::shared_ptr<const TlsSettings> member_tls = nullptr);

    /// For timers, and for reads of the source.
    transport::HttpClient& http() const noexcept { return http_; }

    // Calls. Each waits for its turn for at most half of its time. `done` is called once, unless
    // the HttpClient ends.

    /// See `observe_member`. Omits the check for a hang where the member's version needs none.
    Operation observe(const std::optional<Origin>& api, const std::optional<HostPort>& postgres,
                      rest::MemberAccess access, PortChecks checks, OnObservation done);
    /// The same for an origin with an `ip`. It waits for no other request, because those may be
    /// waiting for the host's name. `stop` drops `done`.
    void observe_by_address(const std::optional<HostPort>& postgres, rest::MemberAccess access,
                            OnObservation done);
    /// `GET /patroni` without any check of PostgreSQL.
    Operation get_status(rest::MemberAccess access, Callback<void(Result<MemberStatus>)> done);
    /// These three can block a thread of the member; see observe/dcs_contact.hpp.
    Operation get_cluster(rest::MemberAccess access,
                          Callback<void(Result<rest::ClusterResponse>)> done);
    Operation get_config(rest::MemberAccess access, Callback<void(Result<Value>)> done);
    Operation get_history(rest::MemberAccess access, Callback<void(Result<History>)> done);
    /// See `check_postgres_port`.
    Operation check_port(const HostPort& postgres, PortDepth depth, Duration timeout,
                         Callback<void(PostgresPort)> done);
    /// See `probe_port`. The connection and the response each get `timeout`.
    Operation probe_postgres(const HostPort& postgres, Duration timeout,
                             Callback<void(Result<PortResponse>)> done);

    // Needs

    OwnerId add_owner(Receiver receiver);
    void remove_owner(OwnerId id);
    void set_demand(OwnerId id, Demand demand);
    RequestBudget& budget(OwnerId id) { return scheduler_.budget(id); }

    observe::Contacts& contacts() noexcept { return contacts_; }
    /// Frees what it has kept about other addresses.
    void keep_only(const std::set<Origin>& apis);

    /// No receiver is called after this.
    void stop();

private:
    using Spent = std::shared_ptr<transport::SpentConnection>;

    struct LateCall;
    /// `start(done)` sends the request, and returns its Operation.
    template <class Outcome, class Start>
    Operation call(const Origin& server, Time latest, Start start, Callback<void(Outcome)> done);
    template <class Outcome>
    Callback<void(Outcome)> ending_call(const Origin& server, Callback<void(Outcome)> done);
    template <class Read>
    Operation read(rest::MemberAccess access, Callback<void(Result<typename Read::Data>)> done);
    Operation start_observing(transport::HttpClient& http, const std::optional<Origin>& api,
                              const std::optional<HostPort>& postgres, rest::MemberAccess access,
                              PortChecks checks, OnObservation done);

    void set_timer();
    void send(const Request& request);
    void send_status(const Request& request);
    void on_status(const Request& request, const Spent& spent, observe::Observation seen);
    void finish_status(const Request& request, observe::Observation seen, observe::LifeSign sign);
    void connect(const Request& request);
    void probe(const Request& request, PortRequest kind);
    void read_source(const Request& request);
    rest::MemberAccess access_for(const Request& request) const;
    template <class Data>
    void finish(const Request& request, Result<Data> result);
    void finish(const Request& request, const Answer& answer, Scheduler::Reach reach);
    void deliver(OwnerId id, const Request& request, const Answer& answer);

    /// Returns a callback that runs `function` unless this object has stopped.
    template <class Function>
    auto while_running(Function function) {
        return [weak = weak_from_this(), function = std::move(function)](auto... results) mutable {
            if (const auto self = weak.lock(); self && !self->is_stopped_) {
                function(std::move(results)...);
            }
        };
    }

    transport::HttpClient& http_;
    dcs::Backend* store_;
    std::shared_ptr<const TlsSettings> member_tls_;
    transport::LoopTimer timer_;
    bool is_stopped_ = false;

    Scheduler scheduler_;
    OwnerId last_owner_ = 0;
    std::map<OwnerId, Receiver> receivers_;
    CallId last_call_ = 0;
    std::map<CallId, Callback<void()>> waiting_calls_;   ///< Each function sends its request.
    std::unique_ptr<transport::HttpClient> by_address_;  ///< For `observe_by_address`.
    observe::Contacts contacts_;
    UncheckedMembers unchecked_;
    std::map<Origin, Spent> spent_;  ///< Of the last response of each leader.
    std::map<Origin, std::unique_ptr<transport::RawConnection>> connections_;
};

}  // namespace patroni::requests
