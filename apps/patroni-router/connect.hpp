#pragma once

#include "base/descriptor.hpp"
#include "patroni-router/poller.hpp"
#include "patroni-router/router_settings.hpp"
#include "transport/resolver.hpp"

#include <patroni/types/callback.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/url.hpp>

#include <chrono>
#include <memory>
#include <optional>
#include <string>

namespace patroni::router {

/// `done` is never called within this call. The poller already watches the new socket. Errors:
/// resolve connect_refused unreachable timeout limit.
void connect(Poller& poller, const std::shared_ptr<transport::Resolver>& resolver, HostPort server,
             const TcpSettings& settings, Callback<void(Result<Descriptor>)> done);

}  // namespace patroni::router
