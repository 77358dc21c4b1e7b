#include "dcs/line_watch.hpp"

#include "base/text.hpp"
#include "codec/json.hpp"

#include <utility>

namespace patroni::dcs {

void LineSplitter::put(std::string_view bytes) {
    if (too_long_) {
        return;
    }
    if (begin_ != 0) {
        buffer_.erase(0, begin_);
        searched_ -= begin_;
        begin_ = 0;
    }
    buffer_.append(bytes);
}

std::optional<std::string_view> LineSplitter::next() {
    while (!too_long_) {
        const std::size_t end = buffer_.find('\n', searched_);
        if (end == std::string::npos || end - begin_ > max_line_bytes_) {
            searched_ = buffer_.size();
            too_long_ = searched_ - begin_ > max_line_bytes_;
            return std::nullopt;
        }
        const std::string_view line = trim(std::string_view(buffer_).substr(begin_, end - begin_));
        begin_ = searched_ = end + 1;
        if (!line.empty()) {
            return line;
        }
    }
    return std::nullopt;
}

std::string_view LineSplitter::rest() const {
    return trim(std::string_view(buffer_).substr(begin_));
}

void LineSplitter::clear() {
    std::string().swap(buffer_);  // Releases the memory of a very long line.
    begin_ = searched_ = 0;
    too_long_ = false;
}

LineWatch::LineWatch(std::shared_ptr<StoreIdentity> identity)
    : identity_(identity ? std::move(identity) : std::make_shared<StoreIdentity>()) {}

WatchStep LineWatch::start(const std::string& endpoint) {
    endpoint_ = endpoint;
    return knows_cursor_ ? open() : read_again();
}

WatchStep LineWatch::open() {
    lines_.clear();
    return request_stream();
}

WatchStep LineWatch::read_again() {
    knows_cursor_ = false;
    return {.next = Read{}};
}

WatchStep LineWatch::check_endpoint(const std::string& store, std::uint64_t raft_term) {
    if (identity_->is_foreign(endpoint_, store)) {
        return {.next = other_store()};
    }
    if (identity_->lags_behind(endpoint_, raft_term)) {
        return {.next = behind_others()};
    }
    if (store_.empty()) {
        store_ = store;
    } else if (!store.empty() && store != store_) {
        return read_again();  // The DCS was rebuilt, and its revisions start over.
    }
    return {};
}

WatchStep LineWatch::on_read(Snapshot snapshot) {
    WatchStep checked = check_endpoint(snapshot.store, snapshot.raft_term);
    if (std::holds_alternative<Refusal>(checked.next)) {
        return checked;
    }
    store_ = snapshot.store;
    cursor_ = snapshot.revision;
    knows_cursor_ = true;
    WatchStep step = open();
    step.served = true;
    step.events.push_back(WatchSnapshot{std::move(snapshot), std::exchange(has_snapshot_, true)});
    return step;
}

WatchStep LineWatch::on_received(std::string_view bytes) {
    WatchStep step;
    lines_.put(bytes);
    while (const auto line = lines_.next()) {
        on_line(*line, step);
        if (!std::holds_alternative<Listen>(step.next)) {
            return step;
        }
    }
    // A new stream from the same revision would begin with the same line.
    if (lines_.is_too_long()) {
        step.next = read_again().next;
    }
    return step;
}

WatchStep LineWatch::on_ended() {
    WatchStep step;
    if (const auto rest = lines_.rest(); !rest.empty() && codec::parse_json(rest)) {
        on_line(rest, step);
    }
    if (std::holds_alternative<Listen>(step.next)) {
        step.next = on_stream_closed().next;
    }
    return step;
}

WatchStep LineWatch::on_stream_closed() {
    return {.next = stream_ended()};
}

std::unique_ptr<ReadDialogue> LineWatch::probe() {
    cursor_at_probe_ = cursor_;  // Changes can arrive before the response.
    return make_probe();
}

WatchStep LineWatch::on_probed(const Snapshot& now) {
    WatchStep checked = check_endpoint(now.store, now.raft_term);
    // A quorum has responded, so the whole DCS went back: it was restored from a backup.
    if (std::holds_alternative<Listen>(checked.next) && now.revision < cursor_at_probe_) {
        return read_again();
    }
    return checked;
}

Refusal broken_stream(const std::string& detail) {
    return {Error{.kind = ErrorKind::decode,
                  .message = "not a stream of changes: " + detail,
                  .delivery = Delivery::answered},
            true};
}

}  // namespace patroni::dcs
