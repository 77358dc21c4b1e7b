#include "follow/source_reader.hpp"

#include "entry_points/cluster_reader.hpp"

#include <utility>

namespace follow {

SourceReader::SourceReader(patroni::Runtime& runtime, patroni::Monitor& monitor,
                           patroni::Seeds seeds, patroni::ClientOptions options)
    : runtime_(runtime), monitor_(monitor), seeds_(std::move(seeds)), options_(std::move(options)) {
    sessions_.emplace_back(runtime_, monitor_, seeds_, options_);
}

void SourceReader::start_status(OnStatus done) {
    Session& session = begin_read();
    auto finish = [&session, done = std::move(done)](const auto& report) {
        done(report);
        --session.running_reads;
    };
    session.client.start_status(patroni::k_status_timeout, std::move(finish));
}

void SourceReader::start_record(Record record, RecordQueue::Done done) {
    Session& session = begin_read();
    auto finish = [&session, done = std::move(done)](const auto& document) {
        done(document);
        --session.running_reads;
    };
    session.records.add(std::move(record), std::move(finish));
}

void SourceReader::start_over(patroni::Discovery known) {
    options_.known = std::move(known);
    sessions_.emplace_back(runtime_, monitor_, seeds_, options_);
    drop_finished_sessions();
}

SourceReader::Session& SourceReader::begin_read() {
    drop_finished_sessions();
    ++sessions_.back().running_reads;
    return sessions_.back();
}

void SourceReader::drop_finished_sessions() {
    sessions_.remove_if([current = &sessions_.back()](const Session& session) {
        return &session != current && session.running_reads == 0;
    });
}

}  // namespace follow
