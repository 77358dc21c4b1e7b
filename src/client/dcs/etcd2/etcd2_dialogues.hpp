#pragma once

#include "dcs/dialogues.hpp"
#include "dcs/line_watch.hpp"

#include <patroni/seeds.hpp>
#include <patroni/types/value.hpp>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

namespace patroni::dcs::etcd2 {

// etcd's v2 API. It is off by default since etcd 3.4 and removed in 3.6; its keys are not those of
// the v3 API.

std::unique_ptr<Dialogues> make_dialogues(const Seeds& seeds);

/// The result for a directory that does not exist: `not_found`, or an empty Snapshot.
enum class Missing { error, empty };

/// Reads a directory tree with one request.
class ReadTree final : public ReadDialogue {
public:
    /// `path` has no trailing slash: "/service/demo".
    ReadTree(std::string path, Credentials credentials, Missing missing = Missing::error);

    http_protocol::Request start() override;
    Step resume(const http_protocol::Response& response) override;

private:
    std::string path_;
    Credentials credentials_;
    Missing missing_;
};

/// Sends the same requests as Patroni.
class WriteKey final : public WriteDialogue {
public:
    WriteKey(StoreWrite write, Credentials credentials);

    http_protocol::Request start() override;
    WriteStep resume(const http_protocol::Response& response) override;
    bool is_write() const override { return !is_reading_; }
    std::optional<StoreOutcome> settled() const override;

private:
    WriteStep on_success(const http_protocol::Response& response) const;
    WriteStep on_error(const http_protocol::Response& response);
    StoreOutcome on_current_key(const http_protocol::Response& response) const;

    StoreWrite write_;
    Credentials credentials_;
    bool is_reading_ = false;  ///< After a conflict: the current key.
};

/// Watches a directory. etcd keeps only the last 1,000 changes, including those of other clusters.
class WatchTree final : public LineWatch {
public:
    /// `path` has no trailing slash: "/service/demo".
    WatchTree(std::string path, Credentials credentials,
              std::shared_ptr<StoreIdentity> identity = nullptr,
              Resumption resumption = Resumption::each_change);

    WatchStep start(const std::string& endpoint) override;
    WatchStep on_read(Snapshot snapshot) override;
    WatchStep on_response(const http_protocol::Response& response) override;
    WatchStep on_opened(const http_protocol::Response& head) override;
    std::unique_ptr<ReadDialogue> reader() const override;

private:
    WatchStep request_stream() override;
    void on_line(std::string_view line, WatchStep& step) override;
    std::unique_ptr<ReadDialogue> make_probe() const override;
    bool add_event(const Value& document, WatchStep& step);

    std::string path_;
    Credentials credentials_;
    Resumption resumption_;
    bool skips_missed_changes_ = false;  ///< From a new connection until the next read.
    std::uint64_t opened_at_ = 0;        ///< The revision of the DCS when the stream was opened.
};

}  // namespace patroni::dcs::etcd2
