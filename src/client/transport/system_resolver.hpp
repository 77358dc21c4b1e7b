#pragma once

#include "transport/cares_resolver.hpp"
#include "transport/host_lookup.hpp"
#include "transport/loop_timer.hpp"

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace patroni::transport {

/// Resolves names with the name service of the system, so that a name means the same host as for
/// Patroni and libpq. Requests for one name share a lookup. While lookups fail or hang, a name
/// keeps its last addresses. After the name was reported as missing, a witness must confirm them.
/// A `shared_ptr` must own it.
class SystemResolver final : public Resolver, public std::enable_shared_from_this<SystemResolver> {
public:
    /// Each running lookup has a thread. Further names wait.
    static constexpr std::size_t k_max_lookups = 64;

    explicit SystemResolver(boost::asio::io_context& context, HostLookup lookup = look_up_host);

    Operation resolve(std::string host, std::uint16_t port,
                      Callback<void(Result<Endpoints>)> done) override;
    Operation find_services(std::string name, Callback<void(Result<ServiceRecords>)> done) override;
    void add_witness(const std::weak_ptr<HostWitness>& witness) override;

private:
    struct Request {
        std::string host;
        std::uint16_t port = 0;
        Callback<void(Result<Endpoints>)> done;
        std::unique_ptr<LoopTimer> timer;  ///< Ends the request, and keeps the loop running.
        std::optional<Result<Endpoints>> result = std::nullopt;  ///< Of its lookup.
    };
    struct LastAddresses {
        Endpoints endpoints;
        std::optional<SteadyTime> denied_since = std::nullopt;
    };

    SteadyTime end_of_wait(const std::string& host) const;
    void start_lookups();
    void start_lookup(const std::string& host);
    void on_answer(const std::string& host, const HostAnswer& answer);
    void set_result(const std::string& host, const Result<Endpoints>& result);
    void on_lookup_ended(std::uint64_t id);
    void ask_witness(std::uint64_t id, const LastAddresses& last);
    void on_confirmed(std::uint64_t id, const std::optional<std::string>& address);
    void finish(std::uint64_t id);

    boost::asio::io_context& context_;
    HostLookup lookup_;
    CaresResolver services_;
    std::uint64_t last_id_ = 0;
    std::map<std::uint64_t, Request> requests_;
    /// When each running lookup began. Its callback owns the time, so a dropped lookup expires.
    std::map<std::string, std::weak_ptr<const SteadyTime>> lookups_;
    std::map<std::string, LastAddresses> last_addresses_;
    std::vector<std::weak_ptr<HostWitness>> witnesses_;
};

}  // namespace patroni::transport
