#include "base/base64.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "dcs/etcd3/etcd3_dialogues.hpp"

#include <algorithm>
#include <utility>

namespace patroni::dcs::etcd3 {
namespace {

constexpr std::string_view k_watch = "/watch";

/// Counts the keys of the prefix. The response is small, and etcd needs a quorum for it.
class Probe final : public ReadDialogue {
public:
    Probe(std::string prefix, Credentials credentials)
        : prefix_(std::move(prefix)), session_(std::move(credentials)) {}

    http_protocol::Request start() override {
        return session_.start("/kv/range",
                              Value::object({{"key", encode_base64(prefix_)},
                                             {"range_end", encode_base64(range_end(prefix_))},
                                             {"count_only", true}}));
    }

    Step resume(const http_protocol::Response& response) override {
        const std::string what = "count " + prefix_;
        if (auto detour = session_.handle(response, what)) {
            return step_of<Step>(*std::move(detour));
        }
        if (response.status != 200) {
            return explain(response, what);
        }
        const auto document = codec::parse_json(response.body);
        const Value* header = document ? document->find("header") : nullptr;
        Snapshot now;
        now.revision = header != nullptr ? number_of(*header, "revision") : 0;
        if (now.revision == 0) {
            return Refusal{undecodable(response, "no header.revision"), true};
        }
        now.store = codec::text_field(*header, "cluster_id");
        now.raft_term = number_of(*header, "raft_term");
        return now;
    }

private:
    std::string prefix_;
    Session session_;
};

}  // namespace

WatchPrefix::WatchPrefix(std::string prefix, Credentials credentials,
                         std::shared_ptr<StoreIdentity> identity)
    : LineWatch(std::move(identity)),
      prefix_(std::move(prefix)),
      credentials_(std::move(credentials)),
      session_(credentials_) {}

WatchStep WatchPrefix::start(const std::string& endpoint) {
    must_compare_keys_ = true;
    return LineWatch::start(endpoint);
}

WatchStep WatchPrefix::on_read(Snapshot snapshot) {
    reported_ = KeyDigest(snapshot.entries);
    must_compare_keys_ = false;
    return LineWatch::on_read(std::move(snapshot));
}

std::unique_ptr<ReadDialogue> WatchPrefix::probe() {
    if (must_compare_keys_) {
        reported_at_probe_ = reported_.value();  // Changes can arrive before the response.
    }
    return LineWatch::probe();
}

WatchStep WatchPrefix::on_probed(const Snapshot& now) {
    if (std::exchange(must_compare_keys_, false) &&
        KeyDigest(now.entries).value() != reported_at_probe_) {
        return read_again();
    }
    return LineWatch::on_probed(now);
}

std::unique_ptr<ReadDialogue> WatchPrefix::reader() const {
    return std::make_unique<ReadPrefix>(prefix_, credentials_);
}

std::unique_ptr<ReadDialogue> WatchPrefix::make_probe() const {
    if (must_compare_keys_) {
        return std::make_unique<ReadPrefix>(prefix_, credentials_, cursor());
    }
    return std::make_unique<Probe>(prefix_, credentials_);
}

WatchStep WatchPrefix::request_stream() {
    // With `progress_notify`, etcd reports its revision while nothing changes. That keeps the
    // cursor newer than the next compaction.
    return send(session_.start(
        k_watch, Value::object({{"create_request",
                                 Value::object({{"key", encode_base64(prefix_)},
                                                {"range_end", encode_base64(range_end(prefix_))},
                                                {"start_revision", std::to_string(cursor() + 1)},
                                                {"progress_notify", true}})}})));
}

WatchStep WatchPrefix::send(http_protocol::Request request) const {
    if (session_.is_login()) {
        return {.next = Ask{std::move(request)}};
    }
    return {.next = Open{std::move(request)}};
}

WatchStep WatchPrefix::on_response(const http_protocol::Response& response) {
    auto detour = session_.handle(response, what());
    if (!detour) {
        return {.next = explain(response, what())};
    }
    if (auto* request = std::get_if<http_protocol::Request>(&*detour)) {
        return send(std::move(*request));
    }
    return {.next = std::get<Refusal>(*std::move(detour))};
}

WatchStep WatchPrefix::on_opened(const http_protocol::Response& head) {
    session_.handle(head, what());
    return {};
}

void WatchPrefix::on_line(std::string_view line, WatchStep& step) {
    const auto document = codec::parse_json(line);
    if (!document) {
        step.next = broken_stream(document.error().message);
        return;
    }
    if (document->find("error") != nullptr) {
        http_protocol::Response response;
        response.status = 503;
        response.body = line;
        step.next = explain(response, what());
        return;
    }
    const Value* result = document->find("result");
    if (result == nullptr || result->find("header") == nullptr) {
        step.next = broken_stream("no result.header");
        return;
    }
    on_result(*result, step);
}

void WatchPrefix::on_result(const Value& result, WatchStep& step) {
    // etcd sends nothing after this message, but keeps the connection open.
    if (codec::flag_field(result, "canceled")) {
        return on_cancelled(result, step);
    }
    const Value& header = *result.find("header");
    const std::uint64_t revision = number_of(header, "revision");
    const bool is_created = codec::flag_field(result, "created");
    WatchStep checked = check_endpoint(codec::text_field(header, "cluster_id"),
                                       is_created ? number_of(header, "raft_term") : 0);
    if (!std::holds_alternative<Listen>(checked.next)) {
        step.next = std::move(checked.next);
        return;
    }
    if (is_created) {
        step.served = true;
        // With a lower revision, this node lags behind the others, or the DCS was restored.
        step.probe_now = must_compare_keys_ || revision < cursor();
        return;
    }
    const Value* events = result.find("events");
    if (events != nullptr && !add_events(*events, step)) {
        step.next = broken_stream("an event without a key or revision, or out of order");
    } else if (events == nullptr && revision > cursor()) {
        // Only valid without events: while etcd catches up, the header already has the newest
        // revision.
        set_cursor(revision);
    }
}

void WatchPrefix::on_cancelled(const Value& result, WatchStep& step) {
    const std::string reason = codec::text_field(result, "cancel_reason");
    if (number_of(result, "compact_revision") != 0 ||
        reason.find("compacted") != std::string::npos) {
        step.next = read_again().next;
        return;
    }
    const http_protocol::Response response = refused_watch(reason);
    // Older releases call an expired token "permission denied" too.
    if (response.status == 401 || response.status == 403) {
        if (auto login = session_.renew()) {
            step.next = Ask{*std::move(login)};
            return;
        }
    }
    step.next = explain(response, what());
}

/// Groups the changes of one revision: they belong to one transaction, or to one expired lease,
/// such as the leader key and the member key of a dead node. Returns false if an event is invalid.
bool WatchPrefix::add_events(const Value& events, WatchStep& step) {
    const auto* list = events.if_array();
    if (list == nullptr) {
        return false;
    }
    std::vector<WatchChanges> changes_by_revision;
    std::uint64_t last = 0;
    for (const Value& event : *list) {
        const Value* row = event.find("kv");
        const std::string* key = row != nullptr ? codec::find_text(*row, "key") : nullptr;
        auto decoded_key = key != nullptr ? decode_base64(*key) : std::nullopt;
        const std::uint64_t revision = row != nullptr ? number_of(*row, "mod_revision") : 0;
        if (!decoded_key || !decoded_key->starts_with(prefix_) || revision == 0 ||
            revision < last) {
            return false;
        }
        last = revision;
        if (revision <= cursor()) {
            continue;
        }
        Change change;
        change.removed = codec::text_field(event, "type") == "DELETE";
        auto value = decode_base64(codec::text_field(*row, "value"));
        if (!value) {
            return false;
        }
        change.entry = {*std::move(decoded_key), *std::move(value), revision};
        if (changes_by_revision.empty() || changes_by_revision.back().revision != revision) {
            changes_by_revision.push_back({{}, revision});
        }
        changes_by_revision.back().changes.push_back(std::move(change));
    }
    for (WatchChanges& changes : changes_by_revision) {
        for (const Change& change : changes.changes) {
            reported_.apply(change);
        }
        step.events.push_back(std::move(changes));
    }
    set_cursor(std::max(cursor(), last));
    return true;
}

}  // namespace patroni::dcs::etcd3
