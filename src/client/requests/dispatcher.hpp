#pragma once

#include "dcs/backend.hpp"
#include "observe/contacts.hpp"
#include "requests/observe_member.hpp"
#include "requests/port_response.hpp"
#include "requests/scheduler.hpp"
#include "transport/http_client.hpp"
#include "transport/loop_timer.hpp"
#include "transport/raw_connection.hpp"
#include "transport/spent_connection.hpp"

#include <patroni/cluster.hpp>
#include <patroni/discovery.hpp>

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <variant>

namespace patroni::monitoring {

/// Each request has this first answer.
struct Sent {};
/// The result of `Query::status` is in the Contacts.
struct NewContact {};
struct Connected {
    std::optional<ErrorKind> failure;
};
using Answer = std::variant<Sent, NewContact, Result<ClusterOverview>, Result<Value>, Connected,
                            PortResponse, Result<Discovery>>;

/// Sends the requests that the Scheduler chooses, and passes each result to its owner. It is the
/// only part of a Monitor that opens connections, apart from the watch of the DCS.
class Dispatcher : public std::enable_shared_from_this<Dispatcher> {
public:
    /// It may call any function of the Dispatcher.
    using Receiver = std::function<void(const Request&, const Answer&)>;

    /// `http` and `store` must exist until `stop`. `store` is nullptr if the source is not a DCS.
    Dispatcher(transport::HttpClient& http, dcs::Backend* store,
               std::shared_ptr<const TlsSettings> member_tls);

    OwnerId add_owner(Receiver receiver);
    void remove_owner(OwnerId id);
    void set_demand(OwnerId id, Demand demand);
    RequestBudget& budget(OwnerId id) { return scheduler_.budget(id); }

    topology::Contacts& contacts() noexcept { return contacts_; }
    /// Frees what it has kept about other addresses.
    void keep_only(const std::set<Origin>& apis);

    /// No receiver is called after this.
    void stop();

private:
    using Spent = std::shared_ptr<transport::SpentConnection>;

    void set_timer();
    void send(const Request& request);
    void get_status(const Request& request);
    void on_status(const Request& request, const Spent& spent, topology::Observation seen);
    void finish_status(const Request& request, topology::Observation seen, topology::StopSign sign);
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
    topology::Contacts contacts_;
    UncheckedMembers unchecked_;
    std::map<Origin, Spent> spent_;  ///< Of the last response of each leader.
    std::map<Origin, std::unique_ptr<transport::RawConnection>> connections_;
};

}  // namespace patroni::monitoring
