#pragma once

#include "transport/resolver.hpp"

// The successors of the deprecated functions need a newer c-ares than that of Debian 12.
#define CARES_NO_DEPRECATED
#include <ares.h>
#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/steady_timer.hpp>

#include <cstdint>
#include <exception>
#include <map>
#include <memory>
#include <string>

namespace patroni::transport {

/// Runs c-ares on an io_context. The channel closes when no query is open. The next query needs a
/// new channel, which reads /etc/resolv.conf again.
class CaresChannel : public std::enable_shared_from_this<CaresChannel> {
public:
    /// `servers`: "address[:port],...", or empty for those of /etc/resolv.conf. Check `status`
    /// before the first query.
    CaresChannel(boost::asio::io_context& context, const std::string& servers);
    ~CaresChannel();
    CaresChannel(const CaresChannel&) = delete;
    CaresChannel& operator=(const CaresChannel&) = delete;

    int status() const noexcept { return status_; }
    bool is_closed() const noexcept { return channel_ == nullptr; }
    /// Drops all queries without calling back.
    void close();

    /// The ID of the next query, for `cancel`.
    std::uint64_t next_id() const noexcept { return next_id_; }
    /// `done` is called once, never from within, and not after `cancel` or `close`.
    void find_services(std::string name, Callback<void(Result<ServiceRecords>)> done);
    /// c-ares cannot cancel a single query, so its result is ignored. Closes the channel if no
    /// other query is open.
    void cancel(std::uint64_t id);

private:
    struct Query;
    struct Watch;

    static void on_socket_state(void* self, ares_socket_t fd, int readable, int writable);
    static void on_services(void* query, int status, int timeouts, unsigned char* message,
                            int length);
    static void post_result(const Query& query);

    Query& add_query(std::string name);
    /// Removes a query that failed with an exception while it was started.
    void discard(std::uint64_t id);

    /// Wraps every callback from c-ares. An exception must not pass through C code, so it is stored
    /// until `rethrow`.
    template <class Work>
    void guarded(Work work) noexcept;
    void rethrow();

    void watch(ares_socket_t fd, bool readable, bool writable);
    void wait(const std::shared_ptr<Watch>& watch, bool for_read);
    void arm_timer();
    void deliver(std::uint64_t id);
    void close_if_unused();

    boost::asio::io_context& context_;
    boost::asio::steady_timer timer_;
    ares_channel channel_ = nullptr;
    int status_;
    std::uint64_t next_id_ = 1;
    std::map<std::uint64_t, std::unique_ptr<Query>> queries_;
    std::map<ares_socket_t, std::shared_ptr<Watch>> watches_;
    std::exception_ptr failure_;
};

template <class Work>
void CaresChannel::guarded(Work work) noexcept {
    try {
        work();
    } catch (...) {
        failure_ = std::current_exception();
    }
}

}  // namespace patroni::transport
