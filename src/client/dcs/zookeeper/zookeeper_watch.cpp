#include "dcs/zookeeper/zookeeper_dialogues.hpp"

namespace patroni::dcs::zookeeper {

TreeWatch::TreeWatch(const std::string& prefix)
    : prefix_(prefix), reader_(std::make_shared<TreeReader>(prefix, TreeReader::Watch::yes)) {}

void TreeWatch::on_ready(const std::string& endpoint) {
    endpoint_ = endpoint;
    is_connected_ = true;
    is_loss_reported_ = false;
    events_.push_back(WatchConnected{endpoint});
    // A running read starts over on its own.
    if (!is_reading_) {
        reader_->forget();
    }
}

void TreeWatch::on_lost(const Error& error) {
    is_connected_ = false;
    if (!std::exchange(is_loss_reported_, true)) {
        events_.push_back(WatchLost{error});
    }
}

void TreeWatch::on_event(const NodeEvent& event) {
    const bool is_top = event.path + "/" == prefix_;
    if (is_top || event.path.starts_with(prefix_)) {
        reader_->mark(event.path);
    }
}

bool TreeWatch::wants_read() const {
    return is_connected_ && !is_reading_ && !is_waiting_ && !has_ended_ && reader_->is_marked();
}

void TreeWatch::on_read(const Result<void>& result) {
    is_reading_ = false;
    if (!result && result.error().kind == ErrorKind::limit) {
        return on_refused(result.error());
    }
    if (!result) {
        reader_->forget();
        return;
    }
    if (reader_->refusal()) {
        return on_refused(*reader_->refusal());
    }
    // The DCS had refused the read before, which was reported as a loss.
    if (std::exchange(is_loss_reported_, false)) {
        events_.push_back(WatchConnected{endpoint_});
    }
    if (reader_->was_whole()) {
        events_.push_back(WatchSnapshot{reader_->snapshot(), std::exchange(has_snapshot_, true)});
        return;
    }
    auto changes = reader_->take_changes();
    if (!changes.empty()) {
        events_.push_back(WatchChanges{std::move(changes), reader_->revision()});
    }
}

// After the first snapshot, missing rights may be granted again.
void TreeWatch::on_refused(const Error& error) {
    if (!has_snapshot_ && error.kind == ErrorKind::unauthorized) {
        has_ended_ = true;
        events_.push_back(WatchEnded{error});
        return;
    }
    if (!std::exchange(is_loss_reported_, true)) {
        events_.push_back(WatchLost{error});
    }
    reader_->forget();
    is_waiting_ = true;
}

}  // namespace patroni::dcs::zookeeper
