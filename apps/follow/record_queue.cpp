#include "follow/record_queue.hpp"

#include "codec/documents.hpp"
#include "monitor/monitor_impl.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

namespace follow {

RecordQueue::RecordQueue(patroni::Monitor& monitor, const patroni::ClientOptions& options)
    : runtime_(impl_of(monitor)->runtime()), reader_(*impl_of(monitor), {.log = options.log}) {}

void RecordQueue::add(Record record, Done done) {
    auto waiting = reads_ | std::views::drop(1);
    if (const auto same = std::ranges::find(waiting, record, &Read::record);
        same != waiting.end()) {
        return same->clients.push_back(std::move(done));
    }
    reads_.push_back({std::move(record), {std::move(done)}});
    if (reads_.size() == 1) {
        start_first();
    }
}

void RecordQueue::start_first() {
    // The next read must not begin within a callback of the reader.
    const auto finish_with = [this](auto make_document) {
        return [this, make_document](const auto& result) {
            using Document = patroni::Result<patroni::Value>;
            runtime_.post(
                [this, alive = std::weak_ptr(alive_),
                 document = result ? Document(make_document(*result)) : Document(result.error())] {
                    if (!alive.expired()) {
                        finish_first(document);
                    }
                });
        };
    };
    const Record& record = reads_.front().record;
    if (record.kind == Record::Kind::history) {
        reader_.history({record.scope, record.group},
                        finish_with(patroni::codec::history_document));
    } else {
        reader_.config({record.scope, record.group}, finish_with(patroni::codec::config_document));
    }
}

void RecordQueue::finish_first(const patroni::Result<patroni::Value>& document) {
    const std::vector<Done> clients = std::move(reads_.front().clients);
    reads_.pop_front();
    if (!reads_.empty()) {
        start_first();
    }
    for (const Done& done : clients) {
        done(document);
    }
}

}  // namespace follow
