// The table conformance/sqlstates.txt, which also tests the packages for Python and Go.
#include "unit/pool/pool_fixture.hpp"

#include <fstream>
#include <map>
#include <sstream>

namespace patroni::testing::pool {
namespace {

struct DriverWithState : FakeDriver {
    static PoolSessionState state(const Connection& connection) {
        return connection.server.number() < 0 ? PoolSessionState::closed : PoolSessionState::idle;
    }
};

std::string result_of_commit(Pool<DriverWithState>& pool, bool ends_session) {
    try {
        pool.transaction([&](Transaction& transaction) {
            if (std::exchange(ends_session, false)) {
                transaction.connection.server.close();
            }
        });
        return "retry";
    } catch (const SqlError&) {
        return "failed";
    } catch (const Failure& failure) {
        return failure.error().delivery == Delivery::may_have_been_sent ? "unknown"
                                                                        : failure.what();
    }
}

TEST_F(PoolTest, JudgesTheErrorsOfACommitAsTheTableDoes) {
    Pool<DriverWithState> pool(*monitor_, DriverWithState{{&database_}});
    const std::map<std::string, std::string> result_by_meaning{
        {"failed", "failed"},     {"conflict", "retry"},   {"read_only", "failed"},
        {"rolled_back", "retry"}, {"no_login", "unknown"}, {"unknown", "unknown"}};
    std::ifstream table(PATRONI_CONFORMANCE_FILES "/sqlstates.txt");
    std::string row;
    ASSERT_TRUE(std::getline(table, row)) << "the heading";
    while (std::getline(table, row)) {
        std::string sqlstate;
        std::string severity;
        std::string meaning;
        std::istringstream(row) >> sqlstate >> severity >> meaning;
        database_.commit_errors = {sqlstate};
        EXPECT_EQ(result_of_commit(pool, severity != "ERROR"), result_by_meaning.at(meaning))
            << row;
    }
}

}  // namespace
}  // namespace patroni::testing::pool
