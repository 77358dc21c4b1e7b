#pragma once

#include "change_rules/leader_request.hpp"
#include "change_steps/requests.hpp"
#include "patronictl/dcs_view.hpp"
#include "patronictl/session.hpp"

#include <patroni/types/result.hpp>

#include <optional>
#include <string>

namespace patronictl {

/// Calls the REST API of members as patronictl does. It sends the credentials with every request
/// and follows redirects. After a failed connection it retries three times, for GET and DELETE also
/// after a broken one. The time limit is `Session::time_left`. `session` must outlive it.
class MemberApi {
public:
    explicit MemberApi(Session& session);

    struct Answer {
        int status = 0;
        std::string body;  ///< Safe to print if the output is a terminal.
    };

    /// Sends one request and returns the response with any status. `endpoint`, such as "restart",
    /// replaces the path of the member's API URL. `body` is sent as JSON; nullptr for none. Throws
    /// Fail if there is no response.
    Answer ask(const DcsMember& member, const std::string& method, const std::string& endpoint,
               const patroni::Value* body = nullptr);
    /// Returns the Error, for commands that continue with the next member.
    patroni::Result<Answer> try_to_ask(const DcsMember& member, const std::string& method,
                                       const std::string& endpoint,
                                       const patroni::Value* body = nullptr);

    /// Requests a switchover or failover from `member`, or through the DCS if the member does not
    /// respond or is nullptr. The result has the one that was used.
    patroni::change_rules::LeaderResult change_leader(patroni::change_rules::LeaderRequest request,
                                                      const DcsMember* member);

    /// Escapes text of a server for a terminal.
    std::string shown(std::string text) const;

private:
    Session& session_;
    patroni::change_steps::StepLoop loop_{patroni::RunOptions{}};
    patroni::change_steps::Requests requests_;
};

}  // namespace patronictl
