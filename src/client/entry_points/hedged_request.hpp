#pragma once

#include "base/random_engine.hpp"

#include <patroni/types/callback.hpp>
#include <patroni/types/operation.hpp>
#include <patroni/types/result.hpp>

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <numeric>
#include <optional>
#include <utility>
#include <vector>

namespace patroni {

/// Sends a request to one member after the other, in random order, until one gives a good response.
/// It does not wait longer than `hedge_after` for one member; 0: queries all at the same time.
/// Keeps itself alive until `done` was called or `owner` is gone.
template <class T>
class HedgedRequest : public std::enable_shared_from_this<HedgedRequest<T>> {
public:
    struct Answer {
        std::size_t index = 0;  ///< Of the member.
        T value;
        std::vector<Error> failures;  ///< Of the other members.
    };
    using Done = Callback<void(Result<Answer>)>;
    /// Queries one member. The callback may be called before the function returns.
    using Send = std::function<Operation(std::size_t index, Callback<void(Result<T>)>)>;

    HedgedRequest(boost::asio::io_context& context, std::weak_ptr<const void> owner,
                  std::size_t count, std::chrono::milliseconds hedge_after, Send send,
                  std::function<bool(const T&)> is_good, Done done)
        : timer_(context),
          owner_(std::move(owner)),
          order_(count),
          hedge_after_(hedge_after),
          send_(std::move(send)),
          is_good_(std::move(is_good)),
          done_(std::move(done)) {
        std::iota(order_.begin(), order_.end(), std::size_t{0});
        std::shuffle(order_.begin(), order_.end(), random_engine());
    }

    void start() {
        if (hedge_after_.count() == 0) {
            while (done_ && next_ < order_.size()) {
                send_next();
            }
            return;
        }
        send_next();
        start_timer();
    }

    void cancel() {
        is_cancelled_ = true;
        cancel_requests();
    }

private:
    void cancel_requests() {
        next_ = order_.size();
        timer_.cancel();
        for (auto& operation : operations_) {
            operation.cancel();
        }
    }

    void send_next() {
        const std::size_t index = order_[next_++];
        ++pending_;
        operations_.push_back(
            send_(index, [self = this->shared_from_this(), index](Result<T> result) {
                self->on_response(index, std::move(result));
            }));
    }

    /// The delay has a jitter of up to 50%, because many clients may lose the same member.
    void start_timer() {
        if (!done_ || next_ >= order_.size()) {
            return;
        }
        std::uniform_int_distribution<std::chrono::milliseconds::rep> jitter(
            0, hedge_after_.count() / 2);
        timer_.expires_after(hedge_after_ + std::chrono::milliseconds(jitter(random_engine())));
        timer_.async_wait(
            [self = this->shared_from_this()](const boost::system::error_code& error) {
                if (!error && !self->owner_.expired() && self->next_ < self->order_.size()) {
                    self->send_next();
                    self->start_timer();
                }
            });
    }

    void on_response(std::size_t index, Result<T> result) {
        --pending_;
        if (!done_) {
            return;
        }
        if (result && is_good_(*result)) {
            return finish(Answer{index, *std::move(result), std::move(failures_)});
        }
        if (!result && result.error().kind == ErrorKind::config) {
            return finish(std::move(result).error());  // The same for every member.
        }
        if (!result) {
            failures_.push_back(std::move(result).error());
        } else if (!fallback_) {
            fallback_ = Answer{index, *std::move(result), {}};
        }
        if (next_ < order_.size()) {
            send_next();
            return start_timer();
        }
        if (pending_ == 0) {
            finish_without_good_response();
        }
    }

    void finish_without_good_response() {
        if (is_cancelled_) {
            return finish(cancel_error());
        }
        if (fallback_) {
            fallback_->failures = std::move(failures_);
            return finish(*std::move(fallback_));
        }
        finish(combined_error());
    }

    Error cancel_error() const {
        const auto found =
            std::find_if(failures_.rbegin(), failures_.rend(),
                         [](const Error& failure) { return failure.kind == ErrorKind::cancelled; });
        if (found != failures_.rend()) {
            return *found;
        }
        return Error{.kind = ErrorKind::cancelled,
                     .message = "cancelled before a member returned a usable response"};
    }

    /// Returns the error of the request that got furthest, with the messages of all.
    Error combined_error() const {
        Error error = *std::max_element(
            failures_.begin(), failures_.end(),
            [](const Error& a, const Error& b) { return a.delivery < b.delivery; });
        if (failures_.size() == 1) {
            return error;
        }
        error.message = "no member returned a usable response:";
        for (const auto& failure : failures_) {
            error.message += (&failure == &failures_.front() ? " " : "; ") +
                             failure.endpoint.escaped() + ": " + failure.message;
        }
        error.endpoint.clear();
        return error;
    }

    void finish(Result<Answer> result) {
        auto done = std::exchange(done_, nullptr);
        cancel_requests();
        done(std::move(result));
    }

    boost::asio::steady_timer timer_;
    std::weak_ptr<const void> owner_;
    std::vector<std::size_t> order_;
    std::chrono::milliseconds hedge_after_;
    Send send_;
    std::function<bool(const T&)> is_good_;
    Done done_;
    std::size_t next_ = 0;
    std::size_t pending_ = 0;
    bool is_cancelled_ = false;
    std::vector<Operation> operations_;
    std::vector<Error> failures_;
    std::optional<Answer> fallback_;  ///< The first response that was not good.
};

}  // namespace patroni
