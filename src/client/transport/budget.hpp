#pragma once

#include "base/by_address.hpp"

#include <patroni/error.hpp>
#include <patroni/types/url.hpp>

#include <chrono>
#include <cstddef>
#include <optional>

namespace patroni::transport {

using SteadyTime = std::chrono::steady_clock::time_point;
using RequestCounts = ByAddress<std::size_t>;

/// Limits one operation of a user, however many requests it takes: time, received bytes and stored
/// entries. With a limit for each response alone, a server could send pages until the memory is
/// exhausted.
///
/// All parts of the operation share one Budget. HttpClient counts the requests and the bytes
/// (Call::budget), and decoders count the entries.
class Budget {
public:
    /// 10,000 clusters with 12 keys each take 32 MB. A decoded entry can take 2 kB.
    struct Limits {
        std::size_t bytes = std::size_t{256} * 1024 * 1024;
        std::size_t entries = 200'000;
    };

    explicit Budget(SteadyTime deadline) : Budget(deadline, Limits()) {}
    Budget(SteadyTime deadline, Limits limits) : deadline_(deadline), limits_(limits) {}

    SteadyTime deadline() const noexcept { return deadline_; }

    /// Return false if the limit is exceeded, now or earlier; `refusal` then has the Error.
    bool add_bytes(std::size_t count);
    bool add_entries(std::size_t count);

    /// Returns why the operation must end (kind `limit` or `timeout`), or nullopt.
    std::optional<Error> refusal(SteadyTime now) const;

    /// How many requests each host was sent. A call that only waited for the response to an earlier
    /// request does not count.
    const RequestCounts& requests() const noexcept { return requests_; }
    void add_request(const HostPort& host) { ++requests_[host]; }

private:
    SteadyTime deadline_;
    Limits limits_;
    std::size_t bytes_ = 0;
    std::size_t entries_ = 0;
    RequestCounts requests_;
};

}  // namespace patroni::transport
