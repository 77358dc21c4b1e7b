#include "base/deadline_after.hpp"
#include "base/logging.hpp"
#include "base/operation_of.hpp"
#include "entry_points/call_loop.hpp"
#include "entry_points/hedged_request.hpp"
#include "entry_points/make_member_access.hpp"
#include "entry_points/runtime_impl.hpp"
#include "rest/member_caller.hpp"
#include "transport/http_client.hpp"

#include <patroni/member_group.hpp>

#include <algorithm>
#include <vector>

namespace patroni {
namespace {

/// The response to a RawRequest is not decoded, so its status decides.
bool is_good(const rest::AnyReply& reply) {
    return reply.data.value != nullptr || (reply.status >= 200 && reply.status < 300);
}

std::vector<Origin> without_duplicates(std::vector<Origin> members) {
    for (auto member = members.begin(); member != members.end(); ++member) {
        members.erase(std::remove(member + 1, members.end(), *member), members.end());
    }
    return members;
}

}  // namespace

class [[gnu::visibility("hidden")]] MemberGroup::Impl {
public:
    using Hedge = HedgedRequest<rest::AnyReply>;
    using Done = Hedge::Done;

    Impl(Runtime* runtime, std::vector<Origin> members, const MemberOptions& options)
        : loop_(runtime, {.max_connections = members.size(), .log = options.log}),
          members_(without_duplicates(std::move(members))) {
        if (members_.empty()) {
            throw Failure(Error{.kind = ErrorKind::config,
                                .message = "a MemberGroup needs at least one member"});
        }
        for (const auto& member : members_) {
            callers_.emplace_back(loop_.http(), make_member_access(member, options));
        }
    }

    CallLoop& loop() noexcept { return loop_; }
    const OwningProcess& owner() const noexcept { return loop_.owner(); }

    Operation start(const rest::AnyRequest& request, GroupOptions options, Done done) {
        // Several members could carry out a command that changes something.
        if (request.may_change()) {
            throw Failure(Error{.kind = ErrorKind::config,
                                .message = "a MemberGroup only reads: use Member::call to write"});
        }
        const auto timeout = request.timeout_or_default(options.timeout);
        const auto deadline = deadline_after(timeout);
        return loop_.begin<Hedge::Answer>(
            std::move(done),
            [this, request, deadline, hedge_after = options.hedge_after](Done next) {
                const auto hedge = std::make_shared<Hedge>(
                    impl_of(loop_.runtime()).context, loop_.alive(), members_.size(), hedge_after,
                    [this, request, deadline](std::size_t index,
                                              Callback<void(Result<rest::AnyReply>)> on_response) {
                        // Without retries: the next member is queried instead.
                        return callers_[index].start(request, deadline, 0, std::move(on_response));
                    },
                    is_good, std::move(next));
                hedge->start();
                return operation_of(hedge);
            });
    }

    Hedge::Answer call(const rest::AnyRequest& request, GroupOptions options) {
        return loop_.block<Hedge::Answer>(request.timeout_or_default(options.timeout),
                                          [&](std::chrono::milliseconds left, Done done) {
                                              options.timeout = left;
                                              start(request, options, std::move(done));
                                          });
    }

    template <class Request>
    GroupReply<typename Request::Data> reply_of(Hedge::Answer answer) const {
        GroupReply<typename Request::Data> reply;
        static_cast<Reply<typename Request::Data>&>(reply) =
            rest::reply_of<Request>(std::move(answer.value));
        reply.member = members_[answer.index];
        reply.failures = std::move(answer.failures);
        return reply;
    }

private:
    CallLoop loop_;
    std::vector<Origin> members_;
    std::vector<rest::MemberCaller> callers_;  ///< One for each of `members_`.
};

MemberGroup::MemberGroup(std::vector<Origin> members, MemberOptions options)
    : impl_(std::make_unique<Impl>(nullptr, std::move(members), options)) {}
MemberGroup::MemberGroup(Runtime& runtime, std::vector<Origin> members, MemberOptions options)
    : impl_(std::make_unique<Impl>(&runtime, std::move(members), options)) {}
MemberGroup::MemberGroup(MemberGroup&&) noexcept = default;

MemberGroup::~MemberGroup() {
    abandon_if_inherited(impl_);
}

MemberGroup& MemberGroup::operator=(MemberGroup&& other) noexcept {
    abandon_if_inherited(impl_);
    impl_ = std::move(other.impl_);
    return *this;
}

template <class Request>
GroupReply<typename Request::Data> MemberGroup::first_good(Request request, GroupOptions options) {
    return impl_->reply_of<Request>(impl_->call(std::move(request), options));
}

template <class Request>
Operation MemberGroup::start_first_good(
    Request request, GroupOptions options,
    Callback<void(Result<GroupReply<typename Request::Data>>)> done) {
    impl_->loop().check_start(done);
    return impl_->start(std::move(request), options,
                        [this_group = impl_.get(),
                         done = std::move(done)](Result<Impl::Hedge::Answer> answer) mutable {
                            if (!answer) {
                                return done(std::move(answer).error());
                            }
                            done(this_group->reply_of<Request>(*std::move(answer)));
                        });
}

#define PATRONI_REQUEST(Request)                                                       \
    template GroupReply<Request::Data> MemberGroup::first_good(Request, GroupOptions); \
    template Operation MemberGroup::start_first_good(                                  \
        Request, GroupOptions, Callback<void(Result<GroupReply<Request::Data>>)>);
PATRONI_REQUEST(GetStatus)
PATRONI_REQUEST(GetCluster)
PATRONI_REQUEST(GetHistory)
PATRONI_REQUEST(GetConfig)
PATRONI_REQUEST(GetFailsafe)
PATRONI_REQUEST(RawRequest)
#undef PATRONI_REQUEST

}  // namespace patroni
