#pragma once

#include "follow/client_request.hpp"
#include "monitor/record_reader.hpp"

#include <patroni/client.hpp>

#include <deque>
#include <functional>
#include <vector>

namespace follow {

/// Answers "history" and "config" for all clients, one read at a time. Equal questions share a
/// read that has not begun, so that each answer is newer than its question.
class RecordQueue {
public:
    using Done = std::function<void(const patroni::Result<patroni::Value>&)>;

    /// `monitor` must outlive this object.
    RecordQueue(patroni::Monitor& monitor, const patroni::ClientOptions& options);

    void add(Record record, Done done);

private:
    struct Read {
        Record record;
        std::vector<Done> clients;
    };

    void start_first();
    void finish_first(const patroni::Result<patroni::Value>& document);

    patroni::Runtime& runtime_;
    std::deque<Read> reads_;  ///< The first one is running.
    patroni::RecordReader reader_;
    std::shared_ptr<const bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace follow
