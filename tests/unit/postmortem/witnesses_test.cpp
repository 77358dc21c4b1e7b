// A fault of a replica must not look like one of the leader.
#include "unit/postmortem/written_logs.hpp"

namespace patroni::postmortem {
namespace {

using ::testing::Contains;

/// b and c have followed a until it has failed. b takes over.
class Witnesses : public WrittenLogs {
protected:
    static constexpr const char* k_refused = "[Errno 111] Connection refused";
    static constexpr const char* k_unreachable = "ConnectTimeoutError";

    Witnesses() {
        follows("b", "a", 0, 40);
        follows("c", "a", 0, 40);
        promote("b", 51);
        leads("b", 52, 92);
        follows("c", "b", 52, 92);
    }

    void query_fails(const std::string& member, double second, const std::string& error) {
        patroni(member, second,
                "Request failed to a: GET http://127.0.0.1:8008/patroni (" + error + ")");
    }
    std::vector<std::string> causes() const {
        Incident incident = only_incident();
        incident.other_causes.push_back(incident.cause);
        return incident.other_causes;
    }
};

TEST_F(Witnesses, CanHaveStreamedFromAReplicaThatWasRestarted) {
    postgres("b", 29.9, k_shutdown);
    postgres("c", 30, "could not send end-of-streaming message to primary: no COPY in progress");
    postgres("b", 32, "entering standby mode");
    query_fails("b", 50, k_unreachable);
    EXPECT_THAT(causes(), Contains("host_lost"));
}

TEST_F(Witnesses, CanHaveStreamedFromAReplicaThatHasCrashed) {
    postgres("b", 0, "entering standby mode");
    postgres("c", 35,
             "could not receive data from WAL stream: server closed the connection unexpectedly");
    patroni("b", 41, k_not_running);
    query_fails("b", 50, k_refused);
    EXPECT_THAT(causes(), Contains("patroni_killed"));
}

TEST_F(Witnesses, ThatReachTheHostOutweighThoseThatDoNot) {
    query_fails("c", 49, k_unreachable);
    query_fails("b", 50, k_refused);
    EXPECT_THAT(causes(), Contains("patroni_killed"));
}

}  // namespace
}  // namespace patroni::postmortem
