#include "requests/hang_check.hpp"

#include "requests/port_probe.hpp"

#include <utility>

namespace patroni {
namespace {

Error hung_postgres(const HostPort& address) {
    return {.kind = ErrorKind::timeout,
            .message = "its PostgreSQL at " + address.text() +
                       " is hung. Patroni was not queried, because the request would block its "
                       "REST API",
            .endpoint = address.text()};
}

}  // namespace

Operation check_for_hang(transport::HttpClient& http, const HostPort& postgres,
                         std::chrono::milliseconds connect_timeout, transport::SteadyTime deadline,
                         Callback<void(Result<void>)> done) {
    return probe_port(http, postgres, PortRequest::gss, connect_timeout, deadline,
                      [postgres, done = std::move(done)](Result<PortResponse> response) mutable {
                          if (!response) {
                              return done(std::move(response).error());
                          }
                          if (*response == PortResponse::unanswered) {
                              return done(hung_postgres(postgres));
                          }
                          done({});
                      });
}

}  // namespace patroni
