#pragma once

#include "dcs/watch_event.hpp"
#include "dcs/zookeeper/messages.hpp"

#include <patroni/types/result.hpp>
#include <patroni/types/store_write.hpp>

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patroni::dcs::zookeeper {

/// An operation in one or more rounds of requests, without I/O. SessionMachine::run() executes it;
/// its result stays in the object.
class Dialogue {
public:
    virtual ~Dialogue() = default;
    /// The first requests. Called again on another connection. `one_by_one`: the server may be
    /// older than 3.6, without `multi_read` and `add_watch`.
    virtual std::vector<Request> start(bool one_by_one) = 0;
    /// Returns the next requests; none: the dialogue has ended. There is one reply for each
    /// request.
    virtual std::vector<Request> resume(std::vector<Reply> replies) = 0;
    /// True if the last requests change the DCS. They are never repeated.
    virtual bool is_writing() const { return false; }
};

/// Reads one key, to find out whether a write without a response was executed.
class KeyReader final : public Dialogue {
public:
    explicit KeyReader(std::string key) : key_(std::move(key)) {}

    std::vector<Request> start(bool one_by_one) override;
    std::vector<Request> resume(std::vector<Reply> replies) override;

    /// Without an entry if the key does not exist. Errors: `unauthorized`, `protocol`.
    const Result<Snapshot>& result() const noexcept { return result_; }

private:
    std::string key_;
    Result<Snapshot> result_;
};

/// Reads all nodes below a prefix. A watch keeps the reader, marks changed nodes, and runs it again
/// to read only that part.
///
/// The keys of one cluster are consistent: a single `multi_read` lists the directories and reads
/// their known nodes, and is repeated until the lists are the same. Every known server executes a
/// `multi_read` at one moment, although that is not documented. Servers before 3.6 are asked node
/// by node, and again after a change, up to three times.
///
/// An empty node is a directory if it has children, or the name of one of Patroni's directories.
class TreeReader final : public Dialogue {
public:
    enum class Watch { no, yes };

    /// `prefix` has a trailing slash. With `Watch::yes`, reading everything sets the watches first.
    explicit TreeReader(std::string prefix, Watch watch = Watch::no);

    std::vector<Request> start(bool one_by_one) override;
    std::vector<Request> resume(std::vector<Reply> replies) override;

    /// This node has changed: the next start reads its cluster.
    void mark(std::string_view path);
    bool is_marked() const noexcept { return !is_whole_known_ || !marked_.empty(); }
    /// Changes may be missing: the next start reads everything.
    void forget();

    // Valid after the end of the dialogue.

    /// Errors: `unauthorized`, `protocol`, `limit`.
    const std::optional<Error>& refusal() const noexcept { return refusal_; }
    Snapshot snapshot() const;
    /// All nodes including directories, each before its directory: they can be removed in this
    /// order.
    std::vector<std::string> nodes() const;
    /// True if everything was read; otherwise take_changes() has the differences.
    bool was_whole() const noexcept { return was_whole_; }
    std::vector<Change> take_changes();
    std::uint64_t revision() const noexcept { return static_cast<std::uint64_t>(zxid_); }

private:
    /// What is read at one moment: a cluster with its Citus groups.
    struct Unit {
        std::set<std::string> directories;
        std::map<std::string, std::vector<std::string>> lists;  ///< Sorted names by directory.
        std::map<std::string, Entry> entries;
        int tries = 0;  ///< Reads with equal lists but changed values.
        bool is_settled = false;
    };
    struct Question {
        std::string unit;  ///< Empty: about the directory of the prefix.
        Request request;
    };
    /// The replies about one unit.
    struct Round {
        std::map<std::string, std::vector<std::string>> lists = {};
        std::map<std::string, Entry> entries = {};
        bool is_complete = true;  ///< All listed nodes were read.
        bool is_steady = true;    ///< No value has changed since the first reply.
    };

    std::vector<Request> next_round();
    std::vector<Request> end();
    void apply_mark(const std::string& path);
    void ask(const std::string& unit, Op op, const std::string& path);
    void ask_unit(const std::string& path, const Unit& unit);
    std::vector<Request> packed_questions() const;
    std::vector<Reply> flatten(std::vector<Reply> replies);
    void on_top_list(const Reply& reply);
    void set_units(const std::vector<std::string>& children);
    Unit& add_unit(const std::string& path);
    std::size_t on_unit(std::vector<Reply>& answers, std::size_t first);
    Round round_of(const std::string& path, Unit& unit, std::span<Reply> answers,
                   std::span<const Question> questions);
    void settle(const std::string& path, Unit& unit, Round round);
    bool add_node(Unit& unit, const std::string& path, Reply& answer,
                  std::map<std::string, Entry>& entries);
    void replace(Unit& unit, std::map<std::string, Entry> entries);
    void refuse(std::int32_t code, const std::string& path);
    void refuse(ErrorKind kind, std::string message);

    std::string prefix_;
    std::string top_;  ///< The directory of the prefix, without a trailing slash.
    Watch watch_;
    bool one_by_one_ = false;
    bool is_running_ = false;
    bool is_whole_known_ = false;  ///< Everything was read since the last forget().
    std::set<std::string> marked_;
    bool is_top_wanted_ = true;  ///< List the directory of the prefix.
    bool has_top_ = false;
    bool was_whole_ = true;
    bool is_one_cluster_ = false;        ///< The prefix is that of a cluster.
    std::map<std::string, Unit> units_;  ///< By path.
    std::vector<Question> questions_;
    std::size_t preface_ = 0;  ///< Replies before those: of sync and add_watch.
    int rounds_ = 0;
    std::int64_t zxid_ = 0;
    std::vector<Change> changes_;
    std::optional<Error> refusal_;
};

/// Writes or removes one key, and creates missing directories.
///
/// The condition of a StoreWrite is a zxid, but the server compares the version of the node, which
/// starts over when the node is created again. So the key is read first, and written with the
/// version that belongs to the zxid. If the node was created again in between, the outcome is
/// `unknown` with Reason::conflict. After a removal that cannot be detected.
class WriteKey final : public Dialogue {
public:
    WriteKey(StoreWrite write, std::vector<Permission> permissions);

    std::vector<Request> start(bool one_by_one) override;
    std::vector<Request> resume(std::vector<Reply> replies) override;
    bool is_writing() const override { return is_writing_; }

    const StoreOutcome& outcome() const noexcept { return outcome_; }

private:
    std::vector<Request> read_key();
    std::vector<Request> on_read(std::vector<Reply> replies);
    std::vector<Request> change(std::int32_t version);
    std::vector<Request> create();
    std::vector<Request> on_written(const std::vector<Reply>& replies);
    std::vector<Request> finish(StoreOutcome outcome);
    StoreOutcome done(const Reply& reply, std::uint64_t removed) const;
    StoreOutcome overwritten(const Reply& reply) const;
    StoreOutcome refused(std::int32_t code) const;

    StoreWrite write_;
    std::vector<Permission> permissions_;
    bool is_writing_ = false;
    int reads_ = 0;
    std::optional<StoredKey> current_;
    std::int64_t created_zxid_ = 0;  ///< Of the node that was read.
    StoreOutcome outcome_;
};

/// Removes a cluster. ZooKeeper removes only empty nodes, so the tree is read first, and its nodes
/// are removed in one transaction per thousand nodes. If members write keys in between, that is
/// repeated, up to ten times.
class RemoveTree final : public Dialogue {
public:
    explicit RemoveTree(std::string prefix);

    std::vector<Request> start(bool one_by_one) override;
    std::vector<Request> resume(std::vector<Reply> replies) override;
    bool is_writing() const override { return is_removing_; }

    const StoreOutcome& outcome() const noexcept { return outcome_; }

private:
    std::vector<Request> remove_nodes();
    std::vector<Request> on_removed(const std::vector<Reply>& replies);

    std::string prefix_;
    bool one_by_one_ = false;
    std::optional<TreeReader> reader_;
    bool is_removing_ = false;
    int tries_ = 0;
    std::uint64_t keys_ = 0;
    StoreOutcome outcome_;
};

/// The watch of a prefix. ZooKeeper only reports that a node has changed, so its cluster is read
/// again and the differences are reported. Short-lived values can be missed. After a lost
/// connection everything is read.
class TreeWatch {
public:
    explicit TreeWatch(const std::string& prefix);

    void on_ready(const std::string& endpoint);
    void on_lost(const Error& error);
    void on_event(const NodeEvent& event);

    /// True if reader() must run now. Call on_started(), and on_read() when it has ended.
    bool wants_read() const;
    void on_started() { is_reading_ = true; }
    void on_read(const Result<void>& result);
    const std::shared_ptr<TreeReader>& reader() const noexcept { return reader_; }
    /// The DCS has refused the read. Call retry() some time later.
    bool is_waiting() const noexcept { return is_waiting_; }
    void retry() { is_waiting_ = false; }

    bool has_ended() const noexcept { return has_ended_; }
    std::vector<WatchEvent> take_events() { return std::exchange(events_, {}); }

private:
    void on_refused(const Error& error);

    std::string prefix_;
    std::string endpoint_;
    std::shared_ptr<TreeReader> reader_;
    bool is_connected_ = false;
    bool is_loss_reported_ = false;
    bool is_reading_ = false;
    bool is_waiting_ = false;
    bool has_ended_ = false;
    bool has_snapshot_ = false;
    std::vector<WatchEvent> events_;
};

/// `action` completes "ZooKeeper refused to ...".
Error refused_by_server(std::int32_t code, const std::string& action);

/// The outcome of a write that the server has refused.
StoreOutcome rejected(Error error);

}  // namespace patroni::dcs::zookeeper
