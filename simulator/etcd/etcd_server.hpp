#pragma once

#include "simulator/etcd/etcd2_api.hpp"
#include "simulator/etcd/etcd3_gateway.hpp"
#include "simulator/etcd/password_checks.hpp"

#include <cstdint>
#include <string>

namespace patroni::simulation {

/// An etcd 3.4 with `--enable-v2`, without its port. `answer` handles the requests of an
/// `HttpServer`.
///
/// Requests of this library, Patroni and registrator get the same bytes as from a real server,
/// except for its IDs. All others get status 501 and "not simulated".
class EtcdServer {
public:
    explicit EtcdServer(Clock& clock);

    void answer(const HttpRequest& request, const HttpResponder& responder);
    /// The advertised client URL.
    void client_url(const std::string& url);

    EtcdStore& store(SimulatedStore which) {
        return which == SimulatedStore::etcd2 ? etcd2_ : etcd3_;
    }
    EtcdLeases& leases() { return leases_; }
    EtcdAuth& auth() { return auth_; }
    PasswordChecks& password_checks() { return password_checks_; }
    /// Called when time has passed. Ends expired keys and leases.
    void pass();

    bool has_quorum() const { return quorum_.there(); }
    /// Without a quorum, writes and linearizable reads fail, and nothing expires.
    void set_quorum(bool there);
    void cut_watches();

private:
    bool checks_password(const HttpRequest& request) const;
    void route(const HttpRequest& request, const HttpResponder& responder);

    Clock& clock_;
    EtcdStore etcd2_{SimulatedStore::etcd2};
    EtcdStore etcd3_{SimulatedStore::etcd3};
    EtcdLeases leases_{etcd3_};
    EtcdAuth auth_;
    PasswordChecks password_checks_{clock_};
    EtcdQuorum quorum_{clock_};
    Etcd3 v3_{.store = etcd3_, .leases = leases_, .auth = auth_};
    Etcd2Api api2_;
    Etcd3Gateway api3_;
};

}  // namespace patroni::simulation
