#pragma once

#include "rest/any_request.hpp"
#include "rest/member_access.hpp"
#include "transport/http_client.hpp"

#include <patroni/types/callback.hpp>
#include <patroni/types/operation.hpp>

#include <memory>
#include <utility>

namespace patroni::rest {

/// Sends requests to one member in the form that its version understands:
///
///     caller.start(CheckHealth{}, deadline, [](Result<Reply<CheckHealth::Data>> reply) { ... });
///
/// Used on the thread of the HttpClient, which must outlive it. Requests may outlive the caller.
class MemberCaller {
public:
    /// The deadline of `access` is not used.
    MemberCaller(transport::HttpClient& http, MemberAccess access);

    /// `done` is called once, possibly from within start(). A request that may change something
    /// returns an Error only if it was not sent. `more_attempts`: see RetryPolicy.
    Operation start(AnyRequest request, transport::SteadyTime deadline, int more_attempts,
                    Callback<void(Result<AnyReply>)> done);

    template <class Request>
    Operation start(Request request, transport::SteadyTime deadline,
                    Callback<void(Result<Reply<typename Request::Data>>)> done) {
        return start(AnyRequest(std::move(request)), deadline, access().retry.more_attempts,
                     typed<Request>(std::move(done)));
    }

    /// The last reported version. Cleared when the member may have been restarted or upgraded.
    const KnownVersion& version() const;
    const MemberAccess& access() const;

private:
    struct State;
    class Exchange;

    std::shared_ptr<State> state_;
};

}  // namespace patroni::rest
