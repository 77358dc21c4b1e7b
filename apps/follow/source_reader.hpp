#pragma once

#include "follow/record_queue.hpp"

#include <patroni/client.hpp>

#include <cstddef>
#include <functional>
#include <list>

namespace follow {

/// Reads the status and the records of all clusters.
class SourceReader {
public:
    using OnStatus = std::function<void(const patroni::Result<patroni::StatusReport>&)>;

    /// Throws Failure.
    SourceReader(patroni::Runtime& runtime, patroni::Monitor& monitor, patroni::Seeds seeds,
                 patroni::ClientOptions options);

    /// Valid until `start_over`.
    patroni::Client& client() { return sessions_.back().client; }
    void start_status(OnStatus done);
    void start_record(Record record, RecordQueue::Done done);
    /// Later reads remember nothing but `known`. Running ones still get their results.
    void start_over(patroni::Discovery known);

private:
    struct Session {
        Session(patroni::Runtime& runtime, patroni::Monitor& monitor, const patroni::Seeds& seeds,
                const patroni::ClientOptions& options)
            : client(runtime, seeds, options), records(monitor, options) {}

        patroni::Client client;
        RecordQueue records;
        std::size_t running_reads = 0;
    };

    Session& begin_read();
    void drop_finished_sessions();

    patroni::Runtime& runtime_;
    patroni::Monitor& monitor_;
    patroni::Seeds seeds_;
    patroni::ClientOptions options_;
    std::list<Session> sessions_;  ///< New reads use the last one.
};

}  // namespace follow
