#pragma once

#include "base/clock.hpp"
#include "dcs/consul/consul_requests.hpp"

#include <patroni/seeds.hpp>

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace patroni::dcs::consul {

std::unique_ptr<Dialogues> make_dialogues(const Seeds& seeds);

/// Reads all keys below a prefix. If a 404 may hide keys, the key of the prefix itself is read too:
/// it does not exist, but Consul refuses it with 403 if the right is missing.
class ReadPrefix final : public ReadDialogue {
public:
    ReadPrefix(std::string prefix, Access access);

    http_protocol::Request start() override;
    Step resume(const http_protocol::Response& response) override;

private:
    Step snapshot_of(const http_protocol::Response& response) const;

    std::string prefix_;
    Access access_;
    bool is_checking_rights_ = false;
    std::uint64_t missing_at_ = 0;  ///< The index of the 404.
};

/// Reads a service of Consul's catalog, which registrator uses with a `consul://` address. The
/// entries look like registrator's keys: "/NAME/SERVICE-ID" with "address:port".
class ReadService final : public ReadDialogue {
public:
    /// `path` is "/NAME".
    ReadService(std::string path, Access access);

    http_protocol::Request start() override;
    Step resume(const http_protocol::Response& response) override;

private:
    std::string path_;
    Access access_;
};

/// Sends the same requests as Patroni. Consul responds only `true` or `false`, so the key is read
/// afterwards: for its new revision, or for the value that conflicts.
class WriteKey final : public WriteDialogue {
public:
    WriteKey(StoreWrite write, Access access);

    http_protocol::Request start() override;
    WriteStep resume(const http_protocol::Response& response) override;
    bool is_write() const override { return !settled_; }
    std::optional<StoreOutcome> settled() const override { return settled_; }

private:
    WriteStep on_success(const http_protocol::Response& response);
    WriteStep on_conflict(const http_protocol::Response& response);
    StoreOutcome on_current_key(const http_protocol::Response& response) const;
    http_protocol::Request read_key() const;

    StoreWrite write_;
    Access access_;
    std::optional<StoreOutcome> settled_;  ///< Set while the key is read.
};

/// Watches a prefix with blocking queries: Consul responds when a key has changed or the time is
/// over, and always sends all keys. So each event is a WatchSnapshot, and short-lived values can be
/// missed.
///
/// Each response has an index, and the next query waits for a higher one. Everything is read again
/// if the index goes back (tombstones were collected, a snapshot was restored, Consul was upgraded)
/// or stays the same before the time is over (a snapshot is being restored).
class WatchPrefix final : public WatchDialogue {
public:
    using Time = std::chrono::steady_clock::time_point;

    /// A query waits for `silence`, or longer if responses are large.
    WatchPrefix(std::string prefix, Access access, std::chrono::milliseconds silence,
                std::function<Time()> clock = steady_now);

    WatchStep start(const std::string& endpoint) override;
    WatchStep on_response(const http_protocol::Response& response) override;

private:
    using Entries = std::vector<Entry>;

    WatchStep on_entries(const http_protocol::Response& response);
    WatchStep on_missing(const http_protocol::Response& response);
    WatchStep on_state(Entries entries, std::uint64_t index, Time now);
    WatchStep serve(std::vector<WatchEvent> events);
    std::vector<WatchEvent> changed_state(Entries entries);
    void read_again();
    Ask next();
    std::chrono::milliseconds query_time() const;
    std::chrono::milliseconds delay_of_next(Time now);

    std::string prefix_;
    Access access_;
    std::chrono::milliseconds silence_;
    std::function<Time()> clock_;

    std::uint64_t index_ = 0;               ///< 0: the next request is a plain read.
    std::optional<Entries> state_;          ///< The last reported one.
    bool has_gap_ = false;                  ///< Changes may be missing before the next state.
    HiddenKeys hidden_ = HiddenKeys::none;  ///< Of the last response with keys.
    HiddenKeys reported_hidden_ = HiddenKeys::none;

    bool is_checking_rights_ = false;  ///< After a 404; see ReadPrefix.
    std::uint64_t missing_at_ = 0;     ///< The index of the 404, and its time.
    Time missing_time_{};

    Time sent_{};  ///< The last query.
    std::chrono::milliseconds query_time_{0};
    Time next_turn_{};  ///< The earliest time of the request after the next one.
    std::size_t answer_bytes_ = 0;
    unsigned idle_answers_ = 0;  ///< Early responses without a change, in a row.
};

}  // namespace patroni::dcs::consul
