// tests/servers/one_host/test_pool.py cancels real statements.
#include "unit/pool/pool_fixture.hpp"

#include <stop_token>

namespace patroni::testing::pool {
namespace {

using namespace std::chrono_literals;

/// The cancel requests of a CancelDriver. They can outlive the test.
struct CancelRequests {
    std::atomic<int> sent = 0;
    std::atomic<int> sent_in_time = 0;  ///< Before the socket was shut down.
    std::promise<void> response;
    std::shared_future<void> has_response = response.get_future();
};

struct CancelDriver : QueryDriver {
    struct Transaction : FakeDriver::Transaction {
        Transaction(Connection& connection_in, const CancelDriver& driver_in)
            : FakeDriver::Transaction(connection_in), driver(driver_in) {}
        // NOLINTNEXTLINE(bugprone-derived-method-shadowing-base-method): the pool knows the type
        void commit() const { driver.on_commit(); }
        const CancelDriver& driver;
    };
    Transaction begin(Connection& connection) const { return {connection, *this}; }

    std::function<void()> canceller(const Connection& connection) const {
        const auto server = std::make_shared<Descriptor>(::dup(connection.server.number()));
        return [shared = requests, server] {
            char byte = 0;
            const bool is_open = ::recv(server->number(), &byte, 1, MSG_DONTWAIT) < 0;
            shared->sent_in_time += is_open ? 1 : 0;
            ++shared->sent;
            shared->has_response.wait();
        };
    }

    std::shared_ptr<CancelRequests> requests = {};
    std::function<void()> on_commit = [] {};
};

class PoolCancelTest : public PoolTest {
protected:
    Pool<CancelDriver> make_cancel_pool(std::function<void()> on_commit = [] {}) {
        return {*monitor_, CancelDriver{{{&database_}}, requests_, std::move(on_commit)}};
    }

    std::shared_ptr<CancelRequests> requests_ = std::make_shared<CancelRequests>();
    std::stop_source stop_;
};

TEST_F(PoolCancelTest, CancelsAStatementBeforeItShutsTheSocketDown) {
    requests_->response.set_value();
    auto pool = make_cancel_pool();
    const auto work = [&](Transaction& transaction) {
        stop_.request_stop();
        transaction.hang();
    };
    const Error error = error_of([&] { pool.transaction(work, {.stop = stop_.get_token()}); });
    EXPECT_EQ(error.kind, ErrorKind::cancelled);
    EXPECT_EQ(error.delivery, Delivery::not_sent);
    EXPECT_EQ(requests_->sent_in_time, 1);
}

TEST_F(PoolCancelTest, NeitherACallNorThePoolWaitsForAHungCancelRequest) {
    {
        auto pool = make_cancel_pool();
        const auto work = [&](Transaction& transaction) {
            stop_.request_stop();
            transaction.hang();
        };
        const Error error = error_of([&] { pool.transaction(work, {.stop = stop_.get_token()}); });
        EXPECT_EQ(error.kind, ErrorKind::cancelled);
    }
    EXPECT_EQ(database_.open, 0);
    requests_->response.set_value();
}

TEST_F(PoolCancelTest, ACommitThatIsConfirmedAfterACancelRequestIsUnknown) {
    requests_->response.set_value();
    auto pool = make_cancel_pool([&] { stop_.request_stop(); });
    const Error error =
        error_of([&] { pool.transaction([](Transaction&) {}, {.stop = stop_.get_token()}); });
    EXPECT_EQ(error.kind, ErrorKind::cancelled);
    EXPECT_EQ(error.delivery, Delivery::may_have_been_sent);
    EXPECT_EQ(database_.open, 0);
}

TEST_F(PoolCancelTest, CancelsWhatALeaseHasLeftRunning) {
    requests_->response.set_value();
    auto pool = make_cancel_pool();
    pool.acquire();
    pool.acquire().report_error("57P05");
    EXPECT_EQ(requests_->sent, 0) << "these sessions were idle";
    pool.acquire()->is_in_transaction = true;
    wait_until([&] { return requests_->sent == 1; });
}

}  // namespace
}  // namespace patroni::testing::pool
