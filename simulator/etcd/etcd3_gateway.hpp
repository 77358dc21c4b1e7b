#pragma once

#include "simulator/etcd/etcd3_routes.hpp"
#include "simulator/etcd/etcd3_watches.hpp"
#include "simulator/etcd/etcd_http.hpp"
#include "simulator/etcd/etcd_quorum.hpp"

#include <patroni/types/timestamp.hpp>

#include <functional>

namespace patroni::simulation {

/// The HTTP layer of etcd's v3 API (`/v3/`), as grpc-gateway provides it. Requests that are not
/// simulated get status 501.
class Etcd3Gateway {
public:
    Etcd3Gateway(Etcd3& etcd, EtcdQuorum& quorum, std::function<WallTime()> now);

    void answer(const HttpRequest& request, const HttpResponder& responder);
    Etcd3Watches& watches() { return watches_; }

private:
    void watch(const HttpRequest& request, const HttpResponder& responder, const Value& document);
    void carry_out(const Etcd3Route& route, const HttpRequest& request,
                   const HttpResponder& responder, const Value& document, bool in_time);

    Etcd3& etcd_;
    EtcdQuorum& quorum_;
    std::function<WallTime()> now_;
    Etcd3Watches watches_;
};

}  // namespace patroni::simulation
