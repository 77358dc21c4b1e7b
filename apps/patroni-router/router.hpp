#pragma once

#include "client_config/environment.hpp"
#include "patroni-router/router_settings.hpp"

#include <patroni/runtime.hpp>

#include <functional>
#include <memory>
#include <string>

namespace patroni::router {

class Router {
public:
    /// Called at the start and for each reload.
    using Read = std::function<Result<RouterSettings>()>;
    /// Called from any thread.
    using Log = std::function<void(const std::string&)>;

    /// `environment` names the directory for the cache of known members.
    Router(Runtime& runtime, Read read, Log log, client_config::Environment environment = {});
    ~Router();

    /// Opens all ports, or none of them. Errors: config unsupported limit.
    Result<void> start();

    /// Returns after SIGTERM or SIGINT, when the last session has ended or the limit is over. A
    /// second signal ends it immediately. SIGHUP reloads the configuration.
    void run();

private:
    class Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace patroni::router
