#pragma once

#include "dcs/kubernetes/listed_objects.hpp"
#include "dcs/store_reader.hpp"

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <variant>
#include <vector>

namespace patroni::dcs::kubernetes {

/// The responses about the faults of pods and Services, by request. The API server reads events
/// from its etcd, so a client that repeats its reads must not repeat these requests.
struct RecentDetails {
    std::chrono::steady_clock::time_point since = {};
    std::map<std::string, http_protocol::Response> responses = {};
};

/// Reads the keys below a prefix in rounds. The requests of a round can be sent at the same time:
///
/// 1. All listings; of a known cluster only those with its labels, unless it is not there.
/// 2. The listings with objects that are newer than another listing, at the revision of that one.
/// 3. What explains a fault: events of pods that do not start, a Service that misses the leader.
///
/// Usually the first round is the only one. This class does no I/O.
class JoinedRead {
public:
    using Round = std::vector<std::unique_ptr<ReadDialogue>>;
    using Next = std::variant<Round, Snapshot, Error>;

    JoinedRead(std::string prefix, const Access& access,
               std::shared_ptr<RecentDetails> details = std::make_shared<RecentDetails>());

    Round start();
    /// `results` has one for each dialogue of the last round.
    Next resume(std::vector<Result<Snapshot>> results);
    /// True if the keys are complete without the current round.
    bool asks_for_details() const { return questions_ > 0; }

private:
    using Part = ListedObjects::Part;

    Round list(const std::function<bool(const Part&)>& is_wanted, std::uint64_t moment = 0);
    Next after_listing();
    void join();
    Round ask_for_details();
    void ask(http_protocol::Request request, std::function<void(const Value&)> use, Round& round);
    void explain_pod(Entry& member, Round& round);
    void explain_service(Entry& leader, Round& round);

    std::string prefix_;
    Access access_;
    std::shared_ptr<RecentDetails> details_;
    ListedObjects objects_;
    std::map<const Part*, Snapshot> heads_;  ///< Of the parts that were read, without entries.
    std::vector<Part*> pending_;             ///< Empty in the last round.
    bool is_at_one_moment_ = false;
    std::size_t questions_ = 0;
    Snapshot snapshot_;
};

/// Runs a JoinedRead.
Operation read_joined(transport::HttpClient& http, StoreAccess store, JoinedRead read,
                      transport::SteadyTime deadline, Callback<void(Result<Snapshot>)> done);

}  // namespace patroni::dcs::kubernetes
