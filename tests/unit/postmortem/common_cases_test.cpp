#include "unit/postmortem/written_logs.hpp"

namespace patroni::postmortem {
namespace {

using CommonCases = WrittenLogs;

TEST_F(CommonCases, ALostQuorumIsProvenByAReplicaWithHeartbeats) {
    leads("a", 0, 20);
    follows("b", "a", 0, 90);
    for (const std::string node : {"1", "2", "3"}) {
        const std::string error = "Request to server http://10.0.0." + node + ":2379 failed: Error";
        patroni("a", 33, error);
        patroni("b", 43, error);
    }
    patroni("a", 36, "demoting self because DCS is not accessible and I was a leader");
    postgres("a", 36.1, k_shutdown);
    promote("a", 55);
    leads("a", 60, 90);
    EXPECT_EQ(only_incident().cause, "dcs_down");
}

}  // namespace
}  // namespace patroni::postmortem
