#pragma once

#include "dcs/kubernetes/kubernetes_dialogues.hpp"
#include "dcs/watch_runner.hpp"
#include "transport/loop_timer.hpp"

#include <patroni/seeds.hpp>
#include <patroni/types/callback.hpp>

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace patroni::dcs::kubernetes {

/// Joins the streams of all listings into one watch, and reports dead leaders as removed.
class JoinedWatch : public std::enable_shared_from_this<JoinedWatch> {
public:
    JoinedWatch(transport::HttpClient& http, const Seeds& seeds, const Access& access,
                WatchRequest request, Callback<void(WatchEvent)> on_event);

    void start();
    /// See WatchRunner.
    void cancel();
    void drop();

private:
    struct Stream {
        ListedObjects::Part* part;
        std::shared_ptr<SeenObjects> seen = std::make_shared<SeenObjects>();
        std::weak_ptr<WatchRunner> runner = {};
        bool is_connected = false;
        std::optional<WatchLost> loss = {};  ///< The last one.
        bool is_complete = false;
    };

    void choose_streams();
    void open(ListedObjects::Part& part);
    void on_stream_event(Stream& stream, WatchEvent event);
    void on_connected(Stream& stream);
    void on_lost(Stream& stream, WatchLost event);
    void on_ended(Stream& stream, WatchEnded event);
    void on_snapshot(Stream& stream, WatchSnapshot snapshot);
    void read_others_again(const Stream& current);
    void on_changes(Stream& stream, WatchChanges changes);
    void settle();
    void publish_snapshot();
    void update(const std::string& path, std::vector<Change>& changes);
    void check_streams();
    void expire_leaders(Stream& stream, SeenObjects::Time now);
    void end(WatchEnded event);
    bool are_all(bool Stream::* state) const;
    void notify(WatchEvent event);

    transport::HttpClient& http_;
    StoreAccess store_;
    WatchRequest request_;
    ListedObjects objects_;
    std::vector<std::shared_ptr<Stream>> streams_;
    std::map<std::string, std::map<std::string, Entry>> published_;  ///< By cluster and key.
    std::optional<WatchSnapshot> waiting_;  ///< Without entries, until all streams are complete.
    bool has_snapshot_ = false;             ///< One was published.
    bool is_connected_ = false;             ///< As last reported.
    std::string endpoint_;
    Callback<void(WatchEvent)> on_event_;
    bool is_cancelled_ = false;
    bool is_dropped_ = false;
    transport::LoopTimer timer_;
};

}  // namespace patroni::dcs::kubernetes
