#include "status/progress_check.hpp"

#include "base/clock.hpp"
#include "base/operation_of.hpp"
#include "base/wall_now.hpp"
#include "rest/member_api.hpp"
#include "transport/connect_limit.hpp"

#include <algorithm>
#include <chrono>
#include <memory>
#include <utility>

namespace patroni {
namespace {

using observe::k_stall_time;
using observe::Observation;
using std::chrono::milliseconds;

class ProgressCheck : public std::enable_shared_from_this<ProgressCheck> {
public:
    ProgressCheck(requests::Dispatcher& dispatcher, rest::MemberAccess access,
                  const std::vector<RosterEntry>& members, std::vector<Observation>& observations,
                  SamplesByAddress& samples, Callback<void()> done)
        : dispatcher_(dispatcher),
          access_(std::move(access)),
          members_(members),
          observations_(observations),
          samples_(samples),
          done_(std::move(done)) {
        transport::extend_handshake_limit(access_.deadlines);
    }

    void start(std::vector<ProgressQuestion> questions) {
        undecided_ = std::move(questions);
        query_undecided();
    }

    void cancel() {
        is_cancelled_ = true;
        for (Operation& operation : operations_) {
            operation.cancel();
        }
    }

private:
    void query_undecided() {
        pending_ = undecided_.size();
        for (const ProgressQuestion question : std::exchange(undecided_, {})) {
            access_.origin = *members_[question.asked].api;
            operations_.push_back(dispatcher_.get_status(
                access_,
                [self = shared_from_this(), question](const Result<MemberStatus>& response) {
                    self->on_response(question, response);
                }));
        }
    }

    void note(ProgressQuestion question, const MemberStatus& response) {
        Observation& replica = observations_[question.replica];
        if (question.asked != question.replica) {
            replica.notes.is_ahead_of_primary =
                response.location && replica.answer->standby_position() > response.location;
            return;
        }
        if (!response.standby_position()) {
            return;
        }
        observe::ReplicaSampler& samples = samples_[*members_[question.replica].api];
        samples.add(
            observe::ReplicaSample::of(response, wall_now() - replica.notes.leader_clock_lag),
            steady_now());
        note_progress(replica, samples, question.lag_limit);
        if (replica.notes.is_progress_in_doubt) {
            undecided_.push_back(question);
        }
    }

    void on_response(ProgressQuestion question, const Result<MemberStatus>& response) {
        if (response) {
            note(question, *response);
        }
        if (--pending_ > 0) {
            return;
        }
        // With less time, a working standby can still show its progress.
        const auto left = access_.deadlines.total - steady_now();
        const auto delay = std::min(k_stall_time, std::chrono::floor<milliseconds>(left * 3 / 4));
        if (undecided_.empty() || pauses_left_ == 0 || is_cancelled_ || delay.count() <= 0) {
            return done_();
        }
        pauses_left_ = delay < k_stall_time ? 0 : pauses_left_ - 1;
        operations_.push_back(dispatcher_.http().wait(delay, [self = shared_from_this()] {
            if (self->is_cancelled_) {
                return self->done_();
            }
            self->query_undecided();
        }));
    }

    requests::Dispatcher& dispatcher_;
    rest::MemberAccess access_;
    const std::vector<RosterEntry>& members_;
    std::vector<Observation>& observations_;
    SamplesByAddress& samples_;
    Callback<void()> done_;
    std::vector<Operation> operations_;
    std::vector<ProgressQuestion> undecided_;
    std::size_t pending_ = 0;
    milliseconds::rep pauses_left_ = observe::k_pace_time / k_stall_time;
    bool is_cancelled_ = false;
};

}  // namespace

Operation check_progress(requests::Dispatcher& dispatcher, rest::MemberAccess access,
                         const std::vector<RosterEntry>& members,
                         std::vector<Observation>& observations, SamplesByAddress& samples,
                         std::vector<ProgressQuestion> questions, Callback<void()> done) {
    const auto check = std::make_shared<ProgressCheck>(dispatcher, std::move(access), members,
                                                       observations, samples, std::move(done));
    check->start(std::move(questions));
    return operation_of(check);
}

}  // namespace patroni
