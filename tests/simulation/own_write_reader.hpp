#pragma once

#include "simulation/application.hpp"
#include "simulation/sql_driver.hpp"
#include "simulation/violations.hpp"

#include <patroni/pool.hpp>

#include <optional>
#include <stop_token>

namespace patroni::many_clients {

/// An application with two real Pools. It writes with one, and then reads with `after` from the
/// other. It checks invariant 17 of README.md.
class OwnWriteReader {
public:
    OwnWriteReader(Application& application, VirtualThreads& threads, const Servers& servers,
                   const Scenario& scenario, Violations& violations)
        : application_(application),
          threads_(threads),
          servers_(servers),
          scenario_(scenario),
          violations_(violations),
          driver_(threads, servers, scenario.latency) {}

    void start();
    void on_servers_changed() const { driver_.on_servers_changed(); }
    /// Its threads end soon after this call.
    void stop() { stopped_.request_stop(); }

    /// True if it has read a new write and an earlier one since this time.
    bool has_read_since(Duration time) const { return read_at_ && *read_at_ >= time; }
    void on_recovery_timeout() { report(4, "does not read its writes: " + last_error_); }

private:
    struct Write {
        CommitPosition position;
        CommitRecord record;
    };

    void run();
    std::optional<Write> write(Pool<SqlDriver>& pool);
    /// Returns false if a later try may get a result.
    bool read(Pool<SqlDriver>& pool, const Write& write);
    void note_failure(const char* call, const Failure& failure);
    void report(int invariant, const std::string& text);

    Application& application_;
    VirtualThreads& threads_;
    const Servers& servers_;
    const Scenario& scenario_;
    Violations& violations_;
    SqlDriver driver_;
    std::stop_source stopped_;
    std::optional<Duration> read_at_;
    std::string last_error_;
};

}  // namespace patroni::many_clients
