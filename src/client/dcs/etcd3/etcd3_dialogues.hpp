#pragma once

#include "dcs/etcd3/etcd3_requests.hpp"
#include "dcs/etcd3/key_digest.hpp"
#include "dcs/line_watch.hpp"

#include <patroni/seeds.hpp>

#include <memory>
#include <string>

namespace patroni::dcs::etcd3 {

std::unique_ptr<Dialogues> make_dialogues(const Seeds& seeds);

/// Reads all keys below a prefix in pages, all at the revision of the first one.
class ReadPrefix final : public ReadDialogue {
public:
    /// `revision` 0 is the newest one. If etcd lacks the revision, the result has the revision 0.
    ReadPrefix(std::string prefix, Credentials credentials, std::uint64_t revision = 0);

    http_protocol::Request start() override;
    Step resume(const http_protocol::Response& response) override;
    Result<Page> decode(const http_protocol::Response& response) override;

private:
    Value page() const;
    void begin();

    std::string prefix_;
    std::uint64_t revision_;
    Session session_;
    std::string next_key_;   ///< The start of the next page.
    std::string last_key_;   ///< The last decoded key.
    Snapshot head_;          ///< Of the first page; revision 0 before.
    unsigned restarts_ = 0;  ///< After compactions.
    bool is_first_ = true;   ///< No page was decoded yet.
};

/// Sends the same requests as Patroni. A conditional write is a transaction, which returns the
/// current key if the condition fails.
class WriteKey final : public WriteDialogue {
public:
    WriteKey(StoreWrite write, Credentials credentials);

    http_protocol::Request start() override;
    WriteStep resume(const http_protocol::Response& response) override;
    bool is_write() const override { return !session_.is_login(); }

private:
    std::string path() const;
    Value body() const;
    WriteStep on_success(const http_protocol::Response& response) const;

    StoreWrite write_;
    Session session_;
};

/// An etcd that was restored or rebuilt can have its old cluster ID, and the same revisions for
/// other changes. So after a lost connection, the probe reads all keys at the revision of the
/// cursor. If they differ from the reported keys, the watch starts over.
class WatchPrefix final : public LineWatch {
public:
    WatchPrefix(std::string prefix, Credentials credentials,
                std::shared_ptr<StoreIdentity> identity = nullptr);

    WatchStep start(const std::string& endpoint) override;
    WatchStep on_read(Snapshot snapshot) override;
    std::unique_ptr<ReadDialogue> probe() override;
    WatchStep on_probed(const Snapshot& now) override;
    WatchStep on_response(const http_protocol::Response& response) override;
    WatchStep on_opened(const http_protocol::Response& head) override;
    std::unique_ptr<ReadDialogue> reader() const override;

private:
    WatchStep request_stream() override;
    void on_line(std::string_view line, WatchStep& step) override;
    std::unique_ptr<ReadDialogue> make_probe() const override;
    WatchStep send(http_protocol::Request request) const;
    void on_result(const Value& result, WatchStep& step);
    void on_cancelled(const Value& result, WatchStep& step);
    bool add_events(const Value& events, WatchStep& step);
    std::string what() const { return "watch " + prefix_; }

    std::string prefix_;
    Credentials credentials_;
    Session session_;
    KeyDigest reported_;
    std::size_t reported_at_probe_ = 0;
    bool must_compare_keys_ = false;
};

}  // namespace patroni::dcs::etcd3
