#include "observe/life_sign.hpp"

namespace patroni::observe {
namespace {

constexpr int k_bad_gateway = 502;
constexpr int k_gateway_timeout = 504;

}  // namespace

LifeSign life_sign(const Error& error) {
    if (error.http_status >= k_bad_gateway && error.http_status <= k_gateway_timeout) {
        return LifeSign::closed;
    }
    const bool was_sent = error.delivery != Delivery::not_sent;
    switch (error.kind) {
        case ErrorKind::connect_refused:
            return LifeSign::refused;
        case ErrorKind::reset:
            return LifeSign::closed;
        case ErrorKind::timeout:  // The kernel accepts connections for a hung process.
            return was_sent || error.step == ErrorStep::tls ? LifeSign::hung : LifeSign::none;
        case ErrorKind::tls:
            if (error.tls_cause == TlsCause::none) {  // This client's own settings have failed.
                return LifeSign::none;
            }
            return error.tls_cause == TlsCause::not_tls ? LifeSign::closed : LifeSign::running;
        // Each of these can also occur before the request is sent.
        case ErrorKind::protocol:
        case ErrorKind::decode:
        case ErrorKind::http_status:
        case ErrorKind::unauthorized:
        case ErrorKind::not_found:
        case ErrorKind::conflict:
        case ErrorKind::unsupported:
        case ErrorKind::limit:
            return was_sent ? LifeSign::running : LifeSign::none;
        case ErrorKind::resolve:
        case ErrorKind::unreachable:
        case ErrorKind::cancelled:
        case ErrorKind::config:
        case ErrorKind::internal:
            break;
    }
    return LifeSign::none;
}

}  // namespace patroni::observe
