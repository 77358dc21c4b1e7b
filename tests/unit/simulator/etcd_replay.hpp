#pragma once

#include "raw_exchange.hpp"

#include <patroni/simulator.hpp>
#include <patroni/types/value.hpp>

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::test {

/// Sends the requests of recorded exchanges (tests/data/dcs-samples) to a simulator's etcd.
/// Compares the responses with the recorded ones: status, header lines in order, and each field of
/// the body.
class EtcdReplay {
public:
    explicit EtcdReplay(Simulator& sim) : sim_(sim) {}

    /// Replays a sample with one exchange. While a watch is open, `during` is called, and the lines
    /// of the watch are compared. `authorization` replaces a header that was not recorded.
    void replay(const std::string& sample, const std::function<void()>& during = {},
                const std::string& authorization = "");
    /// Replays one exchange of a sample with several, and compares status and body. Ignores the
    /// order of fields, and values that are specific to a cluster.
    void replay_exchange(const std::string& sample, const std::string& exchange);
    /// Replays the requests of Patroni in a sample, and compares only the status. Recorded
    /// revisions are higher by `offset` than those of the simulator.
    void replay_statuses(const std::string& sample, std::int64_t offset);

    /// Creates the keys that the responses of the samples contain, in the order of their revisions.
    void put_up(const std::vector<std::string>& samples);
    /// Writes an unrelated key until the index (etcd 2) or revision (etcd 3) has this value.
    void fill(SimulatedStore store, std::int64_t index);
    /// Maps a recorded text, such as a token or a lease, to that of the simulator.
    void same(const std::string& recorded, const std::string& own) { own_[recorded] = own; }

    // Requests that prepare a sample.
    Value put3(std::string_view key, std::string_view value, std::string_view lease = "0");
    Value post3(std::string_view call, const std::string& body);
    RawAnswer keys2(std::string_view method, std::string_view path, const std::string& form = "");

private:
    std::string to_own(std::string text) const;
    std::string to_recorded(std::string text) const;
    Value plain(const Value& value, std::string_view name = {}) const;
    void expect_same(const Value& recorded, const RawAnswer& answer) const;
    void expect_same_body(const Value& recorded, const std::string& body) const;
    void expect_same_headers(const Value& recorded, const RawAnswer& answer) const;

    Simulator& sim_;
    std::map<std::string, std::string> own_;
};

}  // namespace patroni::test
