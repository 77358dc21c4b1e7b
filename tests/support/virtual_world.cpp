#include "support/virtual_world.hpp"

#include "base/random_engine.hpp"
#include "entry_points/runtime_impl.hpp"
#include "support/virtual_stream.hpp"

#include <algorithm>
#include <random>
#include <utility>

namespace patroni::testing {
namespace {

/// Far from zero, which the library uses for "long ago".
constexpr transport::SteadyTime k_steady_start{std::chrono::hours(24)};
constexpr WallTime k_wall_start{std::chrono::seconds(1'800'000'000)};
/// 192.0.2.1, which is reserved for examples. The library treats loopback addresses specially.
constexpr std::uint32_t k_first_address = 0xc0'00'02'01;

}  // namespace

void VirtualClient::run(Callback<void()> work) {
    runtime.post(std::move(work));
    if (!runtime.running_in_this_thread()) {
        runtime.run();
    }
}

class VirtualWorld::Names final : public transport::Resolver,
                                  public std::enable_shared_from_this<Names> {
public:
    Names(const VirtualWorld& world, Runtime& runtime) : world_(world), runtime_(runtime) {}

    Operation resolve(std::string host, std::uint16_t port,
                      Callback<void(Result<transport::Endpoints>)> done) override {
        const auto found = world_.addresses_.find(host);
        if (found == world_.addresses_.end()) {
            return respond(std::move(done),
                           Error{.kind = ErrorKind::resolve,
                                 .message = "the host name " + host + " is unknown"});
        }
        return respond(std::move(done), transport::Endpoints{{found->second, port}});
    }

    Operation find_services(std::string,
                            Callback<void(Result<transport::ServiceRecords>)> done) override {
        return respond(std::move(done), transport::ServiceRecords());
    }

private:
    template <class Done, class Response>
    Operation respond(Done done, Response response) {
        const auto is_cancelled = std::make_shared<bool>(false);
        runtime_.post([alive = weak_from_this(), is_cancelled, done = std::move(done),
                       response = std::move(response)]() mutable {
            if (!alive.expired() && !*is_cancelled) {
                done(std::move(response));
            }
        });
        return Operation([is_cancelled] { *is_cancelled = true; });
    }

    const VirtualWorld& world_;
    Runtime& runtime_;
};

VirtualWorld::VirtualWorld(std::uint32_t seed) {
    set_wall(k_wall_start);
    use_virtual_time(&clocks_);
    std::seed_seq mixed{seed};
    random_engine().seed(mixed);
}

VirtualWorld::~VirtualWorld() {
    // Whatever is destroyed here can close a connection, which adds an event.
    clients_.clear();
    for (auto& [endpoint, port] : ports_) {
        port.close();
    }
    while (!events_.empty()) {
        const auto event = events_.extract(events_.begin());  // It is destroyed outside the map.
    }
    use_virtual_time(nullptr);
    random_engine().seed(std::random_device()());
}

void VirtualWorld::set_wall(WallTime wall) {
    wall_start_ = wall - std::chrono::duration_cast<WallTime::duration>(now_);
    move_to(now_);
}

void VirtualWorld::move_to(Duration time) {
    now_ = time;
    clocks_ = {k_steady_start + now_,
               wall_start_ + std::chrono::duration_cast<WallTime::duration>(now_)};
}

void VirtualWorld::at(Duration time, Callback<void()> event) {
    events_.emplace(std::max(time.count(), now_.count()), std::move(event));
}

void VirtualWorld::run_until(Duration time) {
    for (VirtualClient& client : clients_) {
        client.runtime.run();
    }
    while (!events_.empty() && events_.begin()->first <= time.count()) {
        auto event = events_.extract(events_.begin());
        move_to(Duration(event.key()));
        event.mapped()();
    }
    move_to(std::max(time, now_));
}

VirtualClient& VirtualWorld::add_client() {
    VirtualClient& client = clients_.emplace_back();
    client.number = static_cast<int>(clients_.size()) - 1;
    client_of_loop_[&impl_of(client.runtime).context] = &client;
    return client;
}

VirtualPort& VirtualWorld::port(const HostPort& address) {
    const auto numeric = transport::numeric_endpoint(address.host, address.port);
    const boost::asio::ip::address_v4 unused(k_first_address +
                                             static_cast<std::uint32_t>(addresses_.size()));
    addresses_.try_emplace(address.host, numeric ? numeric->address() : unused);
    return port_at({addresses_.at(address.host), address.port});
}

VirtualPort& VirtualWorld::port_at(const boost::asio::ip::tcp::endpoint& endpoint) {
    return ports_.try_emplace(endpoint, *this).first->second;
}

void VirtualWorld::call_at(boost::asio::io_context& loop, transport::SteadyTime time,
                           std::weak_ptr<Callback<void()>> work) {
    at(std::max(time, k_steady_start) - k_steady_start, [this, &loop, work = std::move(work)] {
        if (work.expired()) {
            return;
        }
        client_of_loop_.at(&loop)->run([work] {
            if (const auto wanted = work.lock()) {
                (*wanted)();
            }
        });
    });
}

std::shared_ptr<transport::Resolver> VirtualWorld::make_resolver(boost::asio::io_context& loop) {
    return std::make_shared<Names>(*this, client_of_loop_.at(&loop)->runtime);
}

Operation VirtualWorld::connect(boost::asio::io_context& loop,
                                const boost::asio::ip::tcp::endpoint& server, Connected done) {
    return connect_stream(*client_of_loop_.at(&loop), port_at(server), std::move(done));
}

}  // namespace patroni::testing
