#pragma once

#include "entry_points/runtime_impl.hpp"

#include <patroni/runtime.hpp>
#include <patroni/seeds.hpp>
#include <patroni/store.hpp>

#include <memory>
#include <mutex>
#include <optional>
#include <utility>

namespace patroni::change_steps {

/// Keeps the connection to the DCS from one step of Operations to the next. Thread-safe.
class KeptConnection {
public:
    /// All stores of a Runtime share their connection.
    struct Connection {
        std::shared_ptr<Runtime> runtime = std::make_shared<Runtime>();
        std::optional<Store> store;
    };

    /// A step that runs beside another one gets a new connection.
    std::unique_ptr<Connection> take(const Seeds& seeds) {
        if (const std::lock_guard lock(mutex_); idle_) {
            return std::move(idle_);
        }
        auto connection = std::make_unique<Connection>();
        if (is_store(seeds.kind)) {
            connection->runtime->impl().awaits_logins = true;
            connection->store.emplace(*connection->runtime, seeds);
        }
        return connection;
    }

    void keep(std::unique_ptr<Connection> connection) {
        const std::lock_guard lock(mutex_);
        idle_ = std::move(connection);
    }

private:
    std::mutex mutex_;
    std::unique_ptr<Connection> idle_;
};

}  // namespace patroni::change_steps
