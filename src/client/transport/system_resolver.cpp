#include "transport/system_resolver.hpp"

#include "base/clock.hpp"

#include <algorithm>
#include <netdb.h>
#include <utility>

namespace patroni::transport {
namespace {

/// After this time, the last addresses are used. A Monitor gives a name one second.
constexpr std::chrono::milliseconds k_slow_lookup{500};
constexpr std::chrono::seconds k_max_wait{60};
/// For a witness that ends without a result.
constexpr std::chrono::seconds k_max_witness_wait{5};
/// Limits the memory while containers come and go.
constexpr std::size_t k_max_names = 50'000;

}  // namespace

SystemResolver::SystemResolver(boost::asio::io_context& context, HostLookup lookup)
    : context_(context), lookup_(std::move(lookup)), services_(context) {}

Operation SystemResolver::resolve(std::string host, std::uint16_t port,
                                  Callback<void(Result<Endpoints>)> done) {
    const std::uint64_t id = ++last_id_;
    Operation operation([weak = weak_from_this(), id] {
        if (const auto self = weak.lock()) {
            const auto dropped = self->requests_.extract(id);  // Its callback may own others.
        }
    });
    auto timer = std::make_unique<LoopTimer>(context_);
    timer->start(end_of_wait(host), [this, id] { on_lookup_ended(id); });
    requests_.emplace(id, Request{std::move(host), port, std::move(done), std::move(timer)});
    try {
        start_lookups();
    } catch (...) {
        operation.cancel();
        throw;
    }
    return operation;
}

Operation SystemResolver::find_services(std::string name,
                                        Callback<void(Result<ServiceRecords>)> done) {
    return services_.find_services(std::move(name), std::move(done));
}

void SystemResolver::add_witness(const std::weak_ptr<HostWitness>& witness) {
    std::erase_if(witnesses_, [](const auto& one) { return one.expired(); });
    witnesses_.push_back(witness);
}

SteadyTime SystemResolver::end_of_wait(const std::string& host) const {
    if (!last_addresses_.contains(host)) {
        return steady_now() + k_max_wait;
    }
    if (const auto running = lookups_.find(host); running != lookups_.end()) {
        if (const auto begun = running->second.lock()) {
            return *begun + k_slow_lookup;
        }
    }
    return steady_now() + k_slow_lookup;
}

void SystemResolver::start_lookups() {
    std::erase_if(lookups_, [](const auto& lookup) { return lookup.second.expired(); });
    for (const auto& [id, request] : requests_) {
        if (lookups_.size() == k_max_lookups) {
            return;
        }
        if (!request.result && !lookups_.contains(request.host)) {
            start_lookup(request.host);
        }
    }
}

void SystemResolver::start_lookup(const std::string& host) {
    const auto begun = std::make_shared<const SteadyTime>(steady_now());
    lookups_[host] = begun;
    try {
        start_host_lookup(context_, lookup_, host,
                          [weak = weak_from_this(), host, begun](const HostAnswer& answer) {
                              if (const auto self = weak.lock()) {
                                  self->on_answer(host, answer);
                              }
                          });
    } catch (const Failure& no_thread) {
        lookups_.erase(host);
        set_result(host, no_thread.error());
    }
}

void SystemResolver::on_answer(const std::string& host, const HostAnswer& answer) {
    lookups_.erase(host);
    if (const auto last = last_addresses_.find(host);
        answer.is_denial() && last != last_addresses_.end() && !last->second.denied_since) {
        last->second.denied_since = steady_now();  // Another container may get its address.
    }
    if (answer.endpoints.empty()) {
        set_result(host, answer.error(host));
    } else {
        if (last_addresses_.size() == k_max_names) {
            last_addresses_.clear();
        }
        last_addresses_.insert_or_assign(host, LastAddresses{answer.endpoints});
        set_result(host, answer.endpoints);
    }
    start_lookups();
}

void SystemResolver::set_result(const std::string& host, const Result<Endpoints>& result) {
    for (auto& [id, request] : requests_) {
        if (request.host == host && !request.result) {
            request.result = result;
            request.timer->ring_early();
        }
    }
}

/// Also called if the lookup takes too long.
void SystemResolver::on_lookup_ended(std::uint64_t id) {
    Request& request = requests_.at(id);
    if (!request.result) {
        request.result = HostAnswer{.status = EAI_AGAIN}.error(request.host);
    }
    const auto last = last_addresses_.find(request.host);
    if (*request.result || last == last_addresses_.end()) {
        return finish(id);
    }
    if (last->second.denied_since) {
        return ask_witness(id, last->second);
    }
    request.result = last->second.endpoints;
    finish(id);
}

void SystemResolver::ask_witness(std::uint64_t id, const LastAddresses& last) {
    Request& request = requests_.at(id);
    const auto found = std::ranges::find_if(witnesses_, [&](const auto& weak) {
        const auto witness = weak.lock();
        return witness && witness->knows(request.host);
    });
    if (found == witnesses_.end()) {
        return finish(id);
    }
    DeniedHost host{request.host, {}, *last.denied_since};
    for (const auto& endpoint : last.endpoints) {
        host.last_addresses.push_back(endpoint.address().to_string());
    }
    request.timer->start(k_max_witness_wait, [this, id] { finish(id); });
    found->lock()->confirm(
        host, [weak = weak_from_this(), id](const std::optional<std::string>& address) {
            if (const auto self = weak.lock()) {
                self->on_confirmed(id, address);
            }
        });
}

void SystemResolver::on_confirmed(std::uint64_t id, const std::optional<std::string>& address) {
    const auto found = requests_.find(id);
    if (found == requests_.end()) {
        return;
    }
    Request& request = found->second;
    if (const auto endpoint = numeric_endpoint(address.value_or(""), 0)) {
        request.result = Endpoints{*endpoint};
    } else {
        request.result->error().message +=
            ", and its member does not respond at its last address. Check the name server";
    }
    request.timer->ring_early();
}

void SystemResolver::finish(std::uint64_t id) {
    Request request = std::move(requests_.extract(id).mapped());
    Result<Endpoints>& endpoints = *request.result;
    if (endpoints) {
        for (auto& endpoint : *endpoints) {
            endpoint.port(request.port);
        }
    }
    request.done(std::move(endpoints));  // It may destroy this resolver.
}

}  // namespace patroni::transport
