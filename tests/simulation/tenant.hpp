#pragma once

#include "simulation/application.hpp"
#include "simulation/docker_host.hpp"

#include <patroni/pool_guard.hpp>

#include <functional>
#include <optional>
#include <string>

namespace patroni::many_clients {

/// A pool with one connection to a cluster of a DockerHost. It notices the end of its session only
/// when it uses it.
class Tenant {
public:
    enum class Check {
        identifier,
        rest_api,  ///< As the router, which cannot log in.
        none,      ///< A defect, to test the judge.
    };
    struct Options {
        Selector selector;
        Duration interval;  ///< Between two uses.
        Check check;
    };

    Tenant(Application& application, const DockerHost& host, Options options);

    std::function<void(const DockerHost::Container&)> on_login;

    /// Its session may have ended since its last use.
    bool has_logged_in() const { return session_.has_value(); }
    bool has_session() const;
    const std::string& last_error() const { return last_error_; }

private:
    struct Session {
        HostPort server;
        std::uint64_t generation;
        int container;
    };

    bool has_server() const;
    void use();
    void select();
    void connect(const HostPort& server);
    void fail(const std::string& error);

    Application& application_;
    const DockerHost& host_;
    Options options_;
    std::optional<PoolGuard> guard_;
    std::optional<Session> session_;
    std::string last_error_;
};

}  // namespace patroni::many_clients
