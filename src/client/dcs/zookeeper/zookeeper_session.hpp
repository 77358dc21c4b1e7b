#pragma once

#include "base/clock.hpp"
#include "codec/credential_file.hpp"
#include "dcs/find_endpoints.hpp"
#include "dcs/zookeeper/session_machine.hpp"
#include "transport/http_client.hpp"
#include "transport/loop_timer.hpp"
#include "transport/raw_connection.hpp"

#include <patroni/seeds.hpp>
#include <patroni/types/callback.hpp>

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace patroni::dcs::zookeeper {

class SessionListener {
public:
    virtual ~SessionListener() = default;
    virtual void on_ready(const std::string& endpoint) = 0;
    virtual void on_lost(const Error& error) = 0;
    virtual void on_event(const NodeEvent& event) = 0;
    /// The last call: the HttpClient or the backend has ended.
    virtual void on_dropped() = 0;
};

/// The sockets and the timer of a SessionMachine. The session opens for the first operation, and
/// closes when it is idle or the backend is destroyed.
class Session final : public transport::HttpClient::Companion,
                      public std::enable_shared_from_this<Session> {
public:
    static std::shared_ptr<Session> create(transport::HttpClient& http, const Seeds& seeds,
                                           SessionSetup setup);
    ~Session() override;

    /// Runs a dialogue; see SessionMachine::run(). `done` is called from the loop. The result is
    /// for cancel().
    std::uint64_t run(std::shared_ptr<Dialogue> dialogue, transport::SteadyTime deadline,
                      Callback<void(Result<void>)> done);
    void cancel(std::uint64_t task);

    /// With a listener, the session stays connected. `listener` must live until remove().
    void add(SessionListener& listener);
    void remove(SessionListener& listener);

    void choose_random_endpoint() { machine_.choose_random_endpoint(); }

    /// After ZooKeeper has denied access, reads the credentials again. True if they have changed.
    bool renew_credentials();

    /// The connected server, or empty.
    const std::string& endpoint() const noexcept { return endpoint_; }

    /// Closes the session. Pending callbacks are dropped.
    void drop();
    void on_client_end() override { drop(); }

private:
    Session(transport::HttpClient& http, const Seeds& seeds, SessionSetup setup);

    static Time now() { return steady_now(); }
    Callback<void(Result<void>)> with_log(std::shared_ptr<const Dialogue> dialogue,
                                          Callback<void(Result<void>)> done);
    void open(std::size_t endpoint);
    void connect(std::size_t endpoint);
    void find_endpoints();
    /// Wraps a callback of a connection so that it is ignored after the next open() or close.
    template <class Work>
    auto while_current(Work work);
    void execute_orders();
    void pump();
    void pump_later();
    void handle(SessionMachine::Notice& notice);
    template <class Notify>
    void notify_listeners(Notify notify);

    transport::HttpClient& http_;
    std::vector<Origin> endpoints_;
    std::shared_ptr<EndpointSearch> search_;  ///< nullptr: endpoints are configured.
    Operation searching_;
    std::shared_ptr<const TlsSettings> tls_;
    std::shared_ptr<CredentialFile> credential_file_;
    DcsCredentials credentials_;  ///< Those that `machine_` uses.
    SessionMachine machine_;
    transport::LoopTimer timer_;
    std::unique_ptr<transport::RawConnection> channel_;
    std::uint64_t channel_number_ = 0;  ///< See while_current().
    std::map<std::uint64_t, Callback<void(Result<void>)>> waiting_;
    std::vector<SessionListener*> listeners_;
    std::string endpoint_;
    bool is_dropped_ = false;
};

}  // namespace patroni::dcs::zookeeper
