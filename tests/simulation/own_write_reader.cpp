#include "simulation/own_write_reader.hpp"

namespace patroni::many_clients {
namespace {

constexpr std::chrono::seconds k_pool_call_timeout{20};

}  // namespace

void OwnWriteReader::start() {
    threads_.start(application_.process(), [this] { run(); });
}

/// A failover can come between two writes, so the earlier write is read again after the later one.
void OwnWriteReader::run() {
    Pool<SqlDriver> writes(application_.monitor(), driver_);
    Pool<SqlDriver> reads(application_.monitor(), driver_,
                          {.selector = {.target = Selector::Target::replica, .or_primary = true}});
    std::optional<Write> earlier;
    while (!stopped_.stop_requested()) {
        if (const std::optional<Write> latest = write(writes)) {
            if (read(reads, *latest) && read(reads, earlier.value_or(*latest))) {
                earlier = latest;
                read_at_ = application_.now();
            }
        }
        threads_.sleep(1s);
    }
}

std::optional<OwnWriteReader::Write> OwnWriteReader::write(Pool<SqlDriver>& pool) {
    try {
        Write written;
        written.position = pool.transaction_with_position(
            [&](SqlDriver::Transaction& transaction) { transaction.write(written.record); },
            {.timeout = k_pool_call_timeout, .stop = stopped_.get_token()});
        return written;
    } catch (const Failure& failure) {
        note_failure("WRITE", failure);
    } catch (const std::exception& exception) {
        if (!SqlDriver::sqlstate(exception)) {
            throw;
        }
    }
    return std::nullopt;
}

bool OwnWriteReader::read(Pool<SqlDriver>& pool, const Write& write) {
    const ClusterState& cluster = servers_.cluster();
    const std::string name = "its write at " + Lsn(write.record.end).text() + " on timeline " +
                             std::to_string(write.record.timeline);
    try {
        const auto lease =
            pool.acquire({.timeout = k_pool_call_timeout,
                          .stop = stopped_.get_token(),
                          .after = scenario_.is_careless ? CommitPosition() : write.position});
        const MemberState& member = driver_.execute(*lease);
        application_.note("READS " + name + " from " + member.name);
        if (!has_commit(cluster, member, write.record)) {
            report(17, "misses " + name + " on " + member.name);
        }
        return true;
    } catch (const DiscardedWrite& discarded) {
        note_failure("READ", discarded);
        if (cluster.source() != nullptr && has_commit(cluster, *cluster.source(), write.record)) {
            report(17, "gets DiscardedWrite for " + name + ", which the primary has");
        }
        return true;
    } catch (const Failure& failure) {
        note_failure("READ", failure);
        return failure.error().kind == ErrorKind::conflict;
    } catch (const std::exception& exception) {
        if (!SqlDriver::sqlstate(exception)) {
            throw;
        }
        return false;
    }
}

void OwnWriteReader::note_failure(const char* call, const Failure& failure) {
    last_error_ = failure.error().message;
    application_.note(call + (" FAILS: " + last_error_));
}

void OwnWriteReader::report(int invariant, const std::string& text) {
    violations_.report(invariant, "client " + std::to_string(application_.number()), text);
}

}  // namespace patroni::many_clients
