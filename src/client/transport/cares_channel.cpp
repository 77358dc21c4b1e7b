#include "transport/cares_channel.hpp"

#include <boost/asio/post.hpp>

#include <algorithm>
#include <chrono>
#include <sys/time.h>
#include <tuple>
#include <utility>

namespace patroni::transport {
namespace {

/// Returns the SRV records of a DNS message, best first; none if it is invalid.
ServiceRecords services_of(const unsigned char* message, int length) {
    ServiceRecords records;
    ares_srv_reply* list = nullptr;
    if (ares_parse_srv_reply(message, length, &list) != ARES_SUCCESS) {
        return records;
    }
    for (const ares_srv_reply* each = list; each != nullptr; each = each->next) {
        // The target "." means that the service is not available (RFC 2782).
        if (each->host != nullptr && each->host[0] != '\0' && each->port != 0) {
            records.push_back({each->host, each->port, each->priority, each->weight});
        }
    }
    ares_free_data(list);
    std::stable_sort(records.begin(), records.end(), [](const auto& a, const auto& b) {
        return std::tuple(a.priority, -int{a.weight}) < std::tuple(b.priority, -int{b.weight});
    });
    return records;
}

Error resolve_error(const std::string& name, int status) {
    return {.kind = ErrorKind::resolve,
            .message =
                "the SRV records of " + name + " cannot be read (" + ares_strerror(status) + ")"};
}

}  // namespace

/// c-ares holds a pointer to it until it calls back, even after a cancel.
struct CaresChannel::Query {
    CaresChannel* channel = nullptr;
    std::uint64_t id = 0;
    std::string name;
    Callback<void(Result<ServiceRecords>)> done;
    Result<ServiceRecords> services = Error{};
    bool has_ended = false;

    bool is_wanted() const { return static_cast<bool>(done); }
    void forget() { done = {}; }
};

CaresChannel::CaresChannel(boost::asio::io_context& context, const std::string& servers)
    : context_(context), timer_(context) {
    // By default c-ares waits 5 s before it tries the next name server.
    ares_options options{};
    options.timeout = 500;
    options.tries = 4;
    options.sock_state_cb = &CaresChannel::on_socket_state;
    options.sock_state_cb_data = this;
    status_ = ares_init_options(&channel_, &options,
                                ARES_OPT_TIMEOUTMS | ARES_OPT_TRIES | ARES_OPT_SOCK_STATE_CB);
    if (status_ == ARES_SUCCESS && !servers.empty()) {
        status_ = ares_set_servers_ports_csv(channel_, servers.c_str());
    }
}

CaresChannel::~CaresChannel() {
    close();
}

/// ares_destroy calls back for every open query.
void CaresChannel::close() {
    for (auto& [id, query] : queries_) {
        query->forget();
    }
    timer_.cancel();
    if (channel_ != nullptr) {
        ares_destroy(std::exchange(channel_, nullptr));
    }
    watches_.clear();
    queries_.clear();
}

CaresChannel::Query& CaresChannel::add_query(std::string name) {
    auto owned = std::make_unique<Query>();
    Query& query = *owned;
    query.channel = this;
    query.id = next_id_++;
    query.name = std::move(name);
    queries_.emplace(query.id, std::move(owned));
    return query;
}

void CaresChannel::find_services(std::string name, Callback<void(Result<ServiceRecords>)> done) {
    constexpr int k_class_internet = 1;
    constexpr int k_type_srv = 33;
    Query& query = add_query(std::move(name));
    query.done = std::move(done);
    const std::uint64_t id = query.id;
    try {
        ares_query(channel_, query.name.c_str(), k_class_internet, k_type_srv,
                   &CaresChannel::on_services, &query);
        rethrow();  // c-ares may have called back already.
        arm_timer();
    } catch (...) {
        discard(id);
        throw;
    }
}

/// A query that c-ares still holds stays until it calls back; only its callback is dropped.
void CaresChannel::discard(std::uint64_t id) {
    const auto found = queries_.find(id);
    if (found == queries_.end()) {
        return;
    }
    found->second->forget();
    if (found->second->has_ended) {
        queries_.erase(found);
    }
}

void CaresChannel::rethrow() {
    if (const auto failure = std::exchange(failure_, nullptr)) {
        std::rethrow_exception(failure);
    }
}

void CaresChannel::cancel(std::uint64_t id) {
    const auto found = queries_.find(id);
    if (found != queries_.end()) {
        found->second->forget();
        close_if_unused();
    }
}

void CaresChannel::on_services(void* argument, int status, int, unsigned char* message,
                               int length) {
    Query& query = *static_cast<Query*>(argument);
    query.has_ended = true;
    if (status == ARES_EDESTRUCTION) {  // The channel may already be destroyed.
        return;
    }
    query.channel->guarded([&] {
        if (status == ARES_SUCCESS) {
            query.services = services_of(message, length);
        } else if (status == ARES_ENOTFOUND || status == ARES_ENODATA) {
            query.services = ServiceRecords();
        } else {
            query.services = resolve_error(query.name, status);
        }
        post_result(query);
    });
}

/// Posted, because c-ares may have called back from within `ares_query`, and must return before it
/// can be called again.
void CaresChannel::post_result(const Query& query) {
    boost::asio::post(query.channel->context_,
                      [weak = query.channel->weak_from_this(), id = query.id] {
                          if (const auto channel = weak.lock()) {
                              channel->deliver(id);
                          }
                      });
}

void CaresChannel::deliver(std::uint64_t id) {
    // The callback may start another query or destroy the resolver, so it runs last.
    const auto node = queries_.extract(id);
    if (node.empty()) {
        return;
    }
    close_if_unused();
    Query& query = *node.mapped();
    if (query.done) {
        query.done(std::move(query.services));
    }
}

void CaresChannel::close_if_unused() {
    for (const auto& [id, query] : queries_) {
        if (query->is_wanted()) {
            return;
        }
    }
    close();
}

void CaresChannel::arm_timer() {
    timeval limit{};
    if (is_closed() || ares_timeout(channel_, nullptr, &limit) == nullptr) {
        timer_.cancel();
        return;
    }
    timer_.expires_after(std::chrono::seconds(limit.tv_sec) +
                         std::chrono::microseconds(limit.tv_usec) + std::chrono::milliseconds(1));
    timer_.async_wait([weak = weak_from_this()](const boost::system::error_code& ec) {
        const auto self = weak.lock();
        if (ec || !self || self->is_closed()) {
            return;
        }
        // Processes timeouts only.
        ares_process_fd(self->channel_, ARES_SOCKET_BAD, ARES_SOCKET_BAD);
        self->rethrow();
        self->arm_timer();
    });
}

}  // namespace patroni::transport
