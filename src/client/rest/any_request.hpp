#pragma once

#include "rest/decode_queries.hpp"
#include "rest/encode.hpp"

#include <patroni/outcome.hpp>
#include <patroni/types/callback.hpp>
#include <patroni/types/reply.hpp>

#include <chrono>
#include <concepts>
#include <memory>
#include <optional>
#include <type_traits>
#include <utility>

namespace patroni::rest {

/// True for commands, which return an Outcome instead of data.
template <class Request>
constexpr bool is_write = std::is_same_v<typename Request::Data, Outcome>;

/// `value` points to a `Request::Data`. Empty for commands and RawRequest.
struct AnyData {
    std::shared_ptr<void> value = nullptr;
    /// The status document within `value`, if there is one.
    const MemberStatus* status = nullptr;
};

/// Any request of member_queries.hpp or member_commands.hpp. Hides its type, so that MemberCaller
/// is compiled once and not for each of the 22 types. Copies share the request.
class AnyRequest {
public:
    template <class Request>
        requires(!std::same_as<Request, AnyRequest>)
    AnyRequest(Request request) : kept_(std::make_shared<const Of<Request>>(std::move(request))) {}

    Result<Encoded> encode(const KnownVersion& version) const { return kept_->encode(version); }
    /// See rest::needs_version().
    bool needs_version() const { return kept_->needs_version(); }
    /// True if the request may change the cluster. It is sent only once, and without a response it
    /// returns an Outcome instead of an Error.
    bool may_change() const { return kept_->may_change(); }
    Result<AnyData> decode(const http_protocol::Response& response) const {
        return kept_->decode(response);
    }
    /// From the table of calls; for a restart plus the time for PostgreSQL to start.
    std::chrono::milliseconds default_timeout() const;
    /// Finds the default only if `timeout` is not positive, because that encodes the request.
    std::chrono::milliseconds timeout_or_default(std::chrono::milliseconds timeout) const {
        return timeout.count() > 0 ? timeout : default_timeout();
    }

private:
    struct Kept {
        virtual ~Kept() = default;
        virtual Result<Encoded> encode(const KnownVersion& version) const = 0;
        virtual bool needs_version() const = 0;
        virtual bool may_change() const = 0;
        virtual Result<AnyData> decode(const http_protocol::Response& response) const = 0;
    };
    template <class Request>
    struct Of;

    std::shared_ptr<const Kept> kept_;
};

struct AnyReply : Reply<AnyData> {
    std::optional<Outcome> outcome;  ///< Set if the request may change the cluster.
};

template <class Request>
Reply<typename Request::Data> reply_of(AnyReply answer);

/// Converts a callback for a typed reply.
template <class Request>
Callback<void(Result<AnyReply>)> typed(Callback<void(Result<Reply<typename Request::Data>>)> done) {
    return [done = std::move(done)](Result<AnyReply> answer) mutable {
        if (!answer) {
            return done(std::move(answer).error());
        }
        done(reply_of<Request>(*std::move(answer)));
    };
}

template <class Request>
struct AnyRequest::Of final : Kept {
    explicit Of(Request request_in) : request(std::move(request_in)) {}

    Result<Encoded> encode(const KnownVersion& version) const override {
        return rest::encode(request, version);
    }
    bool needs_version() const override { return rest::needs_version(request); }
    bool may_change() const override {
        if constexpr (std::is_same_v<Request, RawRequest>) {
            return !request.is_read();
        } else {
            return is_write<Request>;
        }
    }
    Result<AnyData> decode(const http_protocol::Response& response) const override {
        if constexpr (is_write<Request> || std::is_same_v<Request, RawRequest>) {
            static_cast<void>(response);
            return AnyData();
        } else {
            auto data = rest::decode(request, response);
            if (!data) {
                return std::move(data).error();
            }
            using Data = typename Request::Data;
            const auto value = std::make_shared<Data>(*std::move(data));
            if constexpr (std::is_same_v<Data, MemberStatus>) {
                return AnyData{value, value.get()};
            } else if constexpr (std::is_same_v<Data, CheckHealth::Data>) {
                return AnyData{value, value->status ? &*value->status : nullptr};
            } else {
                return AnyData{value};
            }
        }
    }

    Request request;
};

template <class Request>
Reply<typename Request::Data> reply_of(AnyReply answer) {
    using Data = typename Request::Data;
    Reply<Data> reply;
    if constexpr (is_write<Request>) {
        reply.data = *std::move(answer.outcome);
    } else if constexpr (std::is_same_v<Request, RawRequest>) {
        reply.data.outcome = std::move(answer.outcome);
    } else {
        reply.data = std::move(*std::static_pointer_cast<Data>(answer.data.value));
    }
    reply.status = answer.status;
    reply.headers = std::move(answer.headers);
    reply.body = std::move(answer.body);
    reply.elapsed = answer.elapsed;
    return reply;
}

}  // namespace patroni::rest
