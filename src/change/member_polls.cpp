#include "change/member_polls.hpp"

#include "base/operation_of.hpp"
#include "codec/member_decoder.hpp"

#include <algorithm>
#include <memory>
#include <utility>

namespace patroni::change {
namespace {

struct MemberRequests {
    void on_ended() {
        if (++ended == requests.size()) {
            done(std::move(statuses));
        }
    }
    void cancel() { std::ranges::for_each(requests, &Operation::cancel); }

    Callback<void(Statuses)> done;
    std::vector<Operation> requests;
    std::size_t ended = 0;
    Statuses statuses;
};

}  // namespace

std::chrono::milliseconds poll_interval(std::size_t members) {
    return std::chrono::milliseconds(500) * std::max<std::int64_t>(1, std::int64_t(members));
}

Operation poll_members(const ClusterIo& io, const OperationPlan& plan,
                       const std::vector<const PublishedMember*>& members,
                       std::chrono::milliseconds timeout, Callback<void(Statuses)> done) {
    const auto poll = std::make_shared<MemberRequests>();
    poll->done = std::move(done);
    for (const PublishedMember* member : members) {
        if (!member->api) {
            continue;
        }
        poll->requests.push_back(io.get_status(
            *member->api, timeout,
            [poll, scope = plan.scope, identifier = plan.seen.initialize.value_or(""),
             name = member->name](Result<MemberStatus> status) {
                if (status && codec::identity_mismatch(*status, scope, name, identifier).empty()) {
                    poll->statuses.emplace(name, *std::move(status));
                }
                poll->on_ended();
            }));
    }
    if (poll->requests.empty()) {
        poll->requests.push_back(
            io.wait(std::chrono::milliseconds(0), [poll] { poll->on_ended(); }));
    }
    return operation_of(poll);
}

}  // namespace patroni::change
