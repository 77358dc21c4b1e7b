#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "dcs/etcd2/etcd2_dialogues.hpp"
#include "dcs/etcd2/etcd2_requests.hpp"

#include <utility>

namespace patroni::dcs::etcd2 {
namespace {

/// etcd no longer has the changes after the cursor.
constexpr std::int64_t k_watcher_cleared = 400;
constexpr std::int64_t k_index_cleared = 401;

bool is_removal(std::string_view action) {
    return action == "delete" || action == "expire" || action == "compareAndDelete";
}

/// Reads the directory without its keys, with a quorum.
class Probe final : public ReadDialogue {
public:
    Probe(std::string path, Credentials credentials)
        : path_(std::move(path)), credentials_(std::move(credentials)) {}

    http_protocol::Request start() override {
        return key_request("GET", path_, "?quorum=true", credentials_);
    }
    Step resume(const http_protocol::Response& response) override {
        if (response.status == 200 || error_code(response) == k_key_not_found) {
            return store_state(response);
        }
        return explain(response, path_);
    }

private:
    std::string path_;
    Credentials credentials_;
};

}  // namespace

WatchTree::WatchTree(std::string path, Credentials credentials,
                     std::shared_ptr<StoreIdentity> identity, Resumption resumption)
    : LineWatch(std::move(identity)),
      path_(std::move(path)),
      credentials_(std::move(credentials)),
      resumption_(resumption) {}

WatchStep WatchTree::start(const std::string& endpoint) {
    skips_missed_changes_ = resumption_ == Resumption::newest_state;
    return LineWatch::start(endpoint);
}

WatchStep WatchTree::on_read(Snapshot snapshot) {
    skips_missed_changes_ = false;
    return LineWatch::on_read(std::move(snapshot));
}

std::unique_ptr<ReadDialogue> WatchTree::reader() const {
    return std::make_unique<ReadTree>(path_, credentials_, Missing::empty);
}

std::unique_ptr<ReadDialogue> WatchTree::make_probe() const {
    return std::make_unique<Probe>(path_, credentials_);
}

WatchStep WatchTree::request_stream() {
    return {.next = Open{key_request(
                "GET", path_,
                "?wait=true&recursive=true&stream=true&waitIndex=" + std::to_string(cursor() + 1),
                credentials_)}};
}

WatchStep WatchTree::on_response(const http_protocol::Response& response) {
    const auto code = error_code(response);
    if (code == k_index_cleared || code == k_watcher_cleared) {
        return read_again();
    }
    return {.next = explain(response, path_)};
}

WatchStep WatchTree::on_opened(const http_protocol::Response& head) {
    const Snapshot now = store_state(head);
    WatchStep step = check_endpoint(now.store, now.raft_term);
    if (!std::holds_alternative<Listen>(step.next)) {
        return step;
    }
    opened_at_ = now.revision;
    // Each missed change needs a request, so a former leader would look current for seconds.
    if (skips_missed_changes_ && opened_at_ > cursor()) {
        return read_again();
    }
    step.served = true;
    // Either this node lags behind the others, or the DCS was restored from a backup.
    step.probe_now = opened_at_ < cursor();
    return step;
}

void WatchTree::on_line(std::string_view line, WatchStep& step) {
    const auto document = codec::parse_json(line);
    if (!document) {
        step.next = broken_stream(document.error().message);
        return;
    }
    if (codec::int_field(*document, "errorCode")) {
        http_protocol::Response response;
        response.status = 500;
        response.body = line;
        step.next = on_response(response).next;
        return;
    }
    const std::uint64_t before = cursor();
    if (!add_event(*document, step)) {
        step.next = broken_stream("an event without a key or index");
        return;
    }
    // etcd sends only one change that is older than the stream, and then nothing more. The next one
    // needs a new request.
    if (cursor() != before && cursor() <= opened_at_) {
        step.next = open().next;
    }
}

/// Returns false if the document is not an event.
bool WatchTree::add_event(const Value& document, WatchStep& step) {
    const Value* node = document.find("node");
    const std::string* key = node != nullptr ? codec::find_text(*node, "key") : nullptr;
    const std::uint64_t revision = node != nullptr ? revision_of(*node) : 0;
    if (key == nullptr || revision == 0) {
        return false;
    }
    // etcd reports the removal of a watched directory twice.
    if (revision <= cursor()) {
        return true;
    }
    set_cursor(revision);
    const bool is_directory = codec::flag_field(*node, "dir");
    Change change;
    change.removed = is_removal(codec::text_field(document, "action"));
    change.entry.key = *key + (is_directory ? "/" : "");
    change.entry.revision = revision;
    if (is_directory && !change.removed) {
        return true;
    }
    if (!change.removed) {
        change.entry.value = codec::text_field(*node, "value");
    }
    step.events.push_back(WatchChanges{{std::move(change)}, revision});
    return true;
}

}  // namespace patroni::dcs::etcd2
