#pragma once

#include "dcs/dialogues.hpp"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace patroni::dcs {

/// Splits a stream into lines, up to a maximum length.
class LineSplitter {
public:
    static constexpr std::size_t k_max_line_bytes = std::size_t{64} * 1024 * 1024;

    explicit LineSplitter(std::size_t max_line_bytes = k_max_line_bytes)
        : max_line_bytes_(max_line_bytes) {}

    void put(std::string_view bytes);
    /// The next complete line, trimmed and not empty. Valid until the next call of any function.
    std::optional<std::string_view> next();
    /// The incomplete last line: a server may close the stream without a line end.
    std::string_view rest() const;
    /// The current line is too long; all further data is ignored until clear().
    bool is_too_long() const noexcept { return too_long_; }
    void clear();

private:
    std::string buffer_;
    std::size_t begin_ = 0;     ///< Of the next line.
    std::size_t searched_ = 0;  ///< There is no line end before this position.
    std::size_t max_line_bytes_;
    bool too_long_ = false;
};

/// The common part of the watches of etcd v2, etcd v3 and Kubernetes, which stream one JSON
/// document per line. After a lost connection the watch continues after the last reported change.
/// It reads everything again if the DCS no longer has those changes, or was restored from a backup.
class LineWatch : public WatchDialogue {
public:
    explicit LineWatch(std::shared_ptr<StoreIdentity> identity);

    WatchStep start(const std::string& endpoint) override;
    WatchStep on_read(Snapshot snapshot) override;
    WatchStep on_gap() final { return read_again(); }
    WatchStep on_received(std::string_view bytes) final;
    WatchStep on_ended() final;
    std::unique_ptr<ReadDialogue> probe() override;
    WatchStep on_probed(const Snapshot& now) override;

protected:
    /// Requests the changes after cursor(), or logs in first.
    virtual WatchStep request_stream() = 0;
    /// Adds the changes of one document to `step`, and sets `step.next` if the stream cannot be
    /// used any longer.
    virtual void on_line(std::string_view line, WatchStep& step) = 0;
    virtual std::unique_ptr<ReadDialogue> make_probe() const = 0;
    /// The server closed the stream; etcd never does.
    virtual WatchStep on_stream_closed();

    WatchStep open();
    WatchStep read_again();
    /// Compares the endpoint with the previous ones. The step is Listen if it can be used.
    WatchStep check_endpoint(const std::string& store, std::uint64_t raft_term = 0);

    /// All changes up to this revision are reported. Valid after the first snapshot.
    std::uint64_t cursor() const noexcept { return cursor_; }
    void set_cursor(std::uint64_t revision) noexcept { cursor_ = revision; }

private:
    std::shared_ptr<StoreIdentity> identity_;
    std::string endpoint_;
    std::string store_;  ///< The cluster id that cursor_ belongs to.
    LineSplitter lines_;
    std::uint64_t cursor_ = 0;
    std::uint64_t cursor_at_probe_ = 0;
    bool knows_cursor_ = false;  ///< A valid cursor can be 0.
    bool has_snapshot_ = false;
};

/// The line is invalid; try the next endpoint.
Refusal broken_stream(const std::string& detail);

}  // namespace patroni::dcs
