#pragma once

#include "dcs/kubernetes/listed_objects.hpp"
#include "dcs/kubernetes/object_keys.hpp"
#include "dcs/kubernetes/object_table.hpp"
#include "dcs/kubernetes/seen_objects.hpp"
#include "dcs/line_watch.hpp"

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::dcs::kubernetes {

inline constexpr int k_page_size = 500;

/// Reads one listing, in pages.
class ReadObjects final : public ReadDialogue {
public:
    /// `seen` gets the objects. `moment` is the requested revision; 0: the current one.
    ReadObjects(std::string prefix, Listing listing, std::shared_ptr<SeenObjects> seen = nullptr,
                std::uint64_t moment = 0);

    http_protocol::Request start() override;
    Step resume(const http_protocol::Response& response) override;

private:
    http_protocol::Request next_page();
    Step on_list(const http_protocol::Response& response);
    void add_object(const Value& object, const std::optional<WallTime>& now);
    Step finish();

    std::string prefix_;
    KeyPath path_;
    Access access_;
    Kind kind_;
    std::string continue_;     ///< The token of the next page.
    bool is_expired_ = false;  ///< The server no longer has the requested revision.
    std::shared_ptr<SeenObjects> seen_;
    std::uint64_t moment_;
    Snapshot snapshot_;
    PatronisObjects objects_;
};

/// Patches the annotations of a key, or creates its object. The revision is that of the whole
/// object, so a write of `config` also conflicts with a change of `history`.
class WriteKey final : public WriteDialogue {
public:
    /// An Error if Patroni does not have this key or value in Kubernetes. Check this first.
    static std::optional<Error> check(const StoreWrite& write);

    WriteKey(StoreWrite write, const Access& access);

    http_protocol::Request start() override;
    WriteStep resume(const http_protocol::Response& response) override;
    bool is_write() const override { return step_ == Step::patch || step_ == Step::create; }

private:
    enum class Step {
        read,         ///< Before a creation, or after a conflict.
        read_labels,  ///< Of another object of the cluster.
        patch,
        create,
    };

    http_protocol::Request read_object();
    http_protocol::Request read_labels();
    http_protocol::Request patch(std::optional<std::uint64_t> expected);
    http_protocol::Request create();
    WriteStep on_object(const http_protocol::Response& response);
    WriteStep on_missing(const http_protocol::Response& response);
    StoreOutcome done(const http_protocol::Response& response) const;
    std::string path(const std::string& name = "") const {
        return access_.path(path_.name_space, object_.kind, name);
    }
    Value document(std::optional<std::uint64_t> expected) const;

    StoreWrite write_;
    KeyPath path_;
    Access access_;
    ObjectPath object_;
    Value annotations_;
    Value labels_;
    Step step_ = Step::patch;
    int conflicts_ = 0;
};

/// Removes a cluster or a Citus group: lists its objects, then deletes those of Patroni one by one.
/// After a conflict they are listed again.
class RemoveObjects final : public WriteDialogue {
public:
    /// `prefix`: "/default/demo/".
    RemoveObjects(std::string prefix, const Access& access);

    http_protocol::Request start() override;
    WriteStep resume(const http_protocol::Response& response) override;
    bool is_write() const override { return is_deleting_; }
    bool has_written() const override { return deleted_ > 0 || failed_; }

private:
    WriteStep on_list(const http_protocol::Response& response);
    WriteStep delete_next();
    Refusal with_progress(Refusal refusal) const;

    std::string prefix_;
    KeyPath path_;
    Access access_;
    std::vector<PatronisObjects::Found> left_;
    /// Of the last object in `left_`; a new list shows whether it was deleted anyway.
    std::optional<Refusal> failed_;
    bool is_deleting_ = false;
    int deleted_ = 0;
    int conflicts_ = 0;
};

/// Watches one listing. Each event contains a whole object, and so all of its keys.
class WatchObjects final : public LineWatch {
public:
    /// `seen` gets the objects, and the results of probes.
    WatchObjects(std::string prefix, Listing listing, std::shared_ptr<SeenObjects> seen);

    WatchStep start(const std::string& endpoint) override;
    WatchStep on_read(Snapshot snapshot) override;
    WatchStep on_response(const http_protocol::Response& response) override;
    WatchStep on_opened(const http_protocol::Response& head) override;
    WatchStep on_probed(const Snapshot& now) override;
    std::unique_ptr<ReadDialogue> reader() const override;

private:
    WatchStep request_stream() override;
    void on_line(std::string_view line, WatchStep& step) override;
    std::unique_ptr<ReadDialogue> make_probe() const override;
    WatchStep on_stream_closed() override;
    void add_object(const Value& object, bool is_deleted, WatchStep& step);
    std::string target(const std::string& name_space) const;
    std::string target_of(const Probe& probe) const;

    std::string prefix_;
    KeyPath path_;
    Access access_;
    Kind kind_;
    std::shared_ptr<SeenObjects> seen_;
    std::shared_ptr<Probe> probe_ = std::make_shared<Probe>();  ///< The last one.
    /// The cursor of the last stream that was replaced because it was behind.
    std::optional<std::uint64_t> stalled_at_;
    std::chrono::steady_clock::time_point last_event_at_{};  ///< Or when the stream was opened.
    ObjectTable table_;
    std::chrono::steady_clock::time_point opened_at_{};
    int early_ends_ = 0;  ///< Streams in a row that ended immediately.
};

}  // namespace patroni::dcs::kubernetes
