#include "change/member_polls.hpp"

#include "codec/member_decoder.hpp"

#include <algorithm>
#include <utility>

namespace patroni::change {

std::chrono::milliseconds poll_interval(std::size_t members) {
    return std::chrono::milliseconds(500) * std::max<std::int64_t>(1, std::int64_t(members));
}

MemberPolls::MemberPolls(const ClusterIo& io, const OperationPlan& plan)
    : io_(io), scope_(plan.scope), system_identifier_(plan.seen.initialize.value_or("")) {}

Operation MemberPolls::poll(const std::vector<const PublishedMember*>& members,
                            std::chrono::milliseconds timeout, Callback<void(Statuses)> done) {
    ++round_;
    awaited_ = 0;
    for (const PublishedMember* member : members) {
        Request& request = requests_[member->name];
        if (!member->api || request.open) {
            continue;
        }
        ++awaited_;
        request.open = io_.get_status(
            *member->api, request.timeout,
            [self = shared_from_this(), name = member->name, round = round_](
                Result<MemberStatus> status) { self->on_status(name, round, std::move(status)); });
    }
    timer_ = io_.wait(awaited_ > 0 ? timeout : std::chrono::milliseconds(0),
                      [self = shared_from_this(), done = std::move(done)]() mutable {
                          done(std::exchange(self->arrived_, {}));
                      });
    return timer_;
}

void MemberPolls::on_status(const std::string& member, std::size_t round,
                            Result<MemberStatus> status) {
    Request& request = requests_[member];
    request.open.reset();
    if (status && codec::identity_mismatch(*status, scope_, member, system_identifier_).empty()) {
        arrived_.insert_or_assign(member, *std::move(status));
    } else if (!status && status.error().kind == ErrorKind::timeout &&
               status.error().delivery != Delivery::not_sent) {
        request.timeout *= 2;
    }
    if (round == round_ && --awaited_ == 0) {
        timer_.cancel();
    }
}

void MemberPolls::stop() {
    for (auto& [member, request] : requests_) {
        if (request.open) {
            request.open->cancel();
        }
    }
}

}  // namespace patroni::change
