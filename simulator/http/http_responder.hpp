#pragma once

#include "simulator/http/http_request.hpp"
#include "simulator/http/send_plan.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace patroni::simulation {

/// The connection of an HttpResponder. `answer` is the number of a response on it.
class ResponseSink {
public:
    virtual ~ResponseSink() = default;
    /// True while the client is waiting for that response.
    virtual bool answers(std::uint64_t answer) const = 0;
    virtual void answer(std::uint64_t answer, std::vector<std::string> segments,
                        SendPlan::End end) = 0;
    virtual void when_gone(std::function<void()> gone) = 0;
    virtual void reset() = 0;
};

/// Answers one request, now or later: with `reply`, or in pieces with `send` and `end`.
///
/// The server's faults apply to the data. Copies answer the same request. Call it on the server's
/// thread. After the response is complete or the connection is closed, calls have no effect. Until
/// then the client and its next request wait.
///
/// The request keeps its worker until the response is complete or the last copy is destroyed, even
/// if the client has left.
class HttpResponder {
public:
    /// `guard` is destroyed with the last copy.
    HttpResponder(std::weak_ptr<ResponseSink> connection, std::uint64_t answer,
                  std::shared_ptr<void> guard);

    void reply(HttpReply reply) const;
    void send(std::string bytes) const;
    /// Sends the last part. The connection stays open unless `close` is true.
    void end(std::string bytes, bool close = false) const;
    /// Sends a TCP reset.
    void reset() const;
    /// True while the client is waiting for the rest of the response.
    bool open() const;
    /// Sets the function to call if the connection closes before the response is complete.
    void when_gone(std::function<void()> gone) const;

private:
    std::weak_ptr<ResponseSink> connection_;
    std::uint64_t answer_;
    std::shared_ptr<void> guard_;
};

}  // namespace patroni::simulation
