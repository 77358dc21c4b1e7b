#pragma once

#include <patroni/member.hpp>
#include <patroni/runtime.hpp>
#include <patroni/types/callback.hpp>
#include <patroni/types/member_queries.hpp>
#include <patroni/types/operation.hpp>
#include <patroni/types/reply.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/url.hpp>

#include <chrono>
#include <memory>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

/// Limits of one `MemberGroup::first_good`.
struct GroupOptions {
    /// The limit for all members together. 0: `Capability::timeout`.
    std::chrono::milliseconds timeout{0};
    /// If a member has not responded after this time, the next one is queried as well. Up to half
    /// of it is added at random. 0: all members are queried in parallel.
    std::chrono::milliseconds hedge_after{200};
};

/// The accepted response with its member.
template <class T>
struct GroupReply : Reply<T> {
    Origin member;  ///< The member that has responded.
    /// The errors of members that were queried earlier, each with its endpoint.
    std::vector<Error> failures;
};

/// The members of one cluster, for requests that any of them can answer: GetStatus, GetCluster,
/// GetHistory, GetConfig, GetFailsafe, and a RawRequest that is a read. A dead or slow member does
/// not delay the response.
///
///     patroni::MemberGroup group{{a, b, c}};
///     auto cluster = group.first_good(patroni::GetCluster{}).data;
///
/// The order of the members is random, to spread the load. If a member fails, the next one is
/// queried immediately. If it is slow, the next one is queried in parallel. The first successful
/// response cancels the other requests. Each member is queried at most once.
///
/// Threads, event loops, exceptions and `fork` work as for Member.
/// @ingroup raw_requests
class MemberGroup {
public:
    /// Duplicate members are ignored. Throws Failure (config) if `members` is empty.
    explicit MemberGroup(std::vector<Origin> members, MemberOptions options = {});
    /// Uses the caller's event loop, which must outlive the group.
    MemberGroup(Runtime& runtime, std::vector<Origin> members, MemberOptions options = {});
    ~MemberGroup();
    MemberGroup(MemberGroup&&) noexcept;
    MemberGroup& operator=(MemberGroup&&) noexcept;

    /// Returns the first successful response. For a RawRequest, this is a response with status 2xx,
    /// or the first response if there is none.
    ///
    /// Throws Failure if no member gave a successful response. Its kind and delivery are those of
    /// the request that got furthest, and its message lists the error of each member. Throws
    /// Failure (config) for a RawRequest that is a write.
    template <class Request>
    GroupReply<typename Request::Data> first_good(Request request, GroupOptions options = {});

    /// Asynchronous version of `first_good`. The callback works as in `Member::start`.
    template <class Request>
    Operation start_first_good(Request request, GroupOptions options,
                               Callback<void(Result<GroupReply<typename Request::Data>>)> done);

private:
    class Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace patroni
