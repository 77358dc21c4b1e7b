#include "dcs/store_reader.hpp"

#include "base/clock.hpp"
#include "base/operation_of.hpp"
#include "transport/budget.hpp"

#include <chrono>
#include <cstdint>
#include <iterator>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace patroni::dcs {
namespace {

/// A read in pages keeps only the current response.
constexpr transport::Budget::Limits k_page_limits{.bytes = 2 * k_answer_bytes,
                                                  .entries = 1'000'000};
constexpr transport::Budget::Limits k_limits{.bytes = 2 * k_answer_bytes};

/// One read. It keeps itself alive until the callback has run.
///
/// An endpoint that has not responded within its turn is not left: the next one is tried beside it.
/// The first to respond gets all the remaining time. So several slow endpoints do as well as one.
class Reading : public std::enable_shared_from_this<Reading> {
public:
    Reading(transport::HttpClient& http, StoreAccess access, std::unique_ptr<ReadDialogue> dialogue,
            std::shared_ptr<transport::Budget> budget, Callback<void(Page)> page,
            Callback<void(ReadResult)> done)
        : http_(http),
          turns_(std::move(access)),
          dialogue_(std::move(dialogue)),
          budget_(std::move(budget)),
          page_(std::move(page)),
          done_(std::move(done)) {}

    void start() {
        turns_.begin(budget_->deadline(), call_, [self = shared_from_this()](Result<void> ready) {
            if (!ready) {
                return self->finish(Refusal{std::move(ready).error()});
            }
            self->start_endpoint();
        });
    }

    void cancel() {
        stop_turn_timer();
        call_.cancel();
        for (auto& [index, call] : first_calls_) {
            call.cancel();
        }
    }

private:
    bool sends_password(const http_protocol::Request& request) const {
        const auto authorization = http_protocol::find_header(request.headers, "Authorization");
        return turns_.access().has_password &&
               (request.is_login || authorization.value_or("").starts_with("Basic "));
    }

    void start_endpoint() {
        http_protocol::Request request = dialogue_->start();
        const bool has_choice = turns_.has_next() || !first_calls_.empty();
        const bool checks_liveness = has_choice && sends_password(request);
        if (checks_liveness) {
            request = liveness_request(!request.is_login);  // A login fails fast without a quorum.
        }
        first_calls_[turns_.index()] =
            call_store(http_, make_call(std::move(request)),
                       [self = shared_from_this(), index = turns_.index(),
                        checks_liveness](Result<http_protocol::Response> result) {
                           self->on_first_response(index, checks_liveness, std::move(result));
                       });
        prepared_for_ = checks_liveness ? std::nullopt : std::optional(turns_.index());
        if (turns_.has_next()) {
            start_turn_timer();
        }
    }

    void start_turn_timer() {
        const auto left = turns_.end_of_turn() - steady_now();
        turn_timer_ = http_.wait(std::chrono::ceil<std::chrono::milliseconds>(left),
                                 [self = shared_from_this(), turn = ++turn_] {
                                     if (turn == self->turn_) {
                                         self->turns_.skip();
                                         self->start_endpoint();
                                     }
                                 });
    }

    void stop_turn_timer() {
        ++turn_;
        turn_timer_.cancel();
    }

    void on_first_response(std::size_t index, bool is_liveness,
                           Result<http_protocol::Response> result) {
        first_calls_.erase(index);
        if (!done_ || has_endpoint_) {
            return;
        }
        has_endpoint_ = true;
        stop_turn_timer();
        turns_.select(index);
        if (std::exchange(prepared_for_, std::nullopt) != index) {
            dialogue_->start();  // It has been at another endpoint in the meantime.
        }
        if (!is_liveness || is_dead_or_hung(result)) {
            return on_response(std::move(result));
        }
        // An alarm makes all nodes unhealthy, although they serve reads. So the last one is used.
        if (result && result->status >= 500 && turns_.has_next()) {
            return on_refused(Refusal{
                answered_error(ErrorKind::http_status, *result, "it reports that it is unhealthy"),
                true});
        }
        send(dialogue_->start());
    }

    transport::Call make_call(http_protocol::Request request) const {
        transport::Call call = turns_.call(std::move(request));
        call.deadlines.total = budget_->deadline();
        call.limits.body_bytes = k_answer_bytes;
        call.budget = budget_;
        call.keep_alive = true;
        call.idempotent = true;
        return call;
    }

    void send(http_protocol::Request request) {
        call_ = call_store(http_, make_call(std::move(request)),
                           [self = shared_from_this(),
                            number = ++request_number_](Result<http_protocol::Response> result) {
                               if (number == self->request_number_) {
                                   self->on_response(std::move(result));
                               }
                           });
    }

    /// The next page may already be requested when the previous one turns out to be invalid.
    void cancel_request() {
        ++request_number_;
        std::exchange(call_, {}).cancel();
    }

    void on_response(Result<http_protocol::Response> result) {
        if (!result) {
            const ErrorKind kind = result.error().kind;
            // A wrong setting, such as an unreadable certificate, is the same for all endpoints.
            const bool try_next = kind != ErrorKind::cancelled && kind != ErrorKind::config;
            return on_refused(Refusal{std::move(result).error(), try_next});
        }
        Step step = dialogue_->resume(*result);
        if (auto* request = std::get_if<http_protocol::Request>(&step)) {
            return send(std::move(*request));
        }
        if (auto* refusal = std::get_if<Refusal>(&step)) {
            if (refusal->error.kind == ErrorKind::unauthorized &&
                !std::exchange(was_rejected_, true) &&
                turns_.access().renew_credentials(first_credentials_)) {
                return send(dialogue_->start());
            }
            return on_refused(std::move(*refusal));
        }
        auto* arrived = std::get_if<Arrived>(&step);
        Snapshot& head = arrived != nullptr ? arrived->head : std::get<Snapshot>(step);
        if (auto refusal = turns_.check_identity(head, *result)) {
            return on_refused(std::move(*refusal));
        }
        head.certificate = result->certificate;
        if (arrived == nullptr) {
            on_page(Page{std::exchange(head.entries, {}), true, head.hidden}, &head);
            return;
        }
        // The DCS prepares the next page while this one is decoded.
        const bool is_last = !arrived->next;
        if (!is_last) {
            send(*std::move(arrived->next));
        }
        on_page(dialogue_->decode(*result), is_last ? &head : nullptr);
    }

    /// `last` is the result after this page; nullptr if more pages follow.
    void on_page(Result<Page> page, Snapshot* last) {
        if (!page) {
            cancel_request();
            return on_refused(Refusal{std::move(page).error(), false, true});
        }
        if (!budget_->add_entries(page->entries.size())) {
            Error error = *budget_->refusal(steady_now());
            error.endpoint = turns_.name();
            error.delivery = Delivery::answered;
            return finish(Refusal{std::move(error)});
        }
        page_(*std::move(page));
        if (last != nullptr) {
            last->endpoint = turns_.name();
            finish(std::move(*last));
        }
    }

    void on_refused(Refusal refusal) {
        has_endpoint_ = false;
        const bool is_final = !refusal.try_next && !refusal.is_other_service &&
                              turns_.access().is_configured(turns_.index());
        if (refusal.error.kind == ErrorKind::cancelled) {
            return finish(std::move(refusal));
        }
        if (turns_.next(refusal)) {
            return start_endpoint();
        }
        if (is_final || first_calls_.empty()) {
            finish(std::move(refusal));
        }
    }

    void finish(ReadResult result) {
        auto done = std::exchange(done_, nullptr);
        cancel_request();
        cancel();
        done(std::move(result));
    }

    transport::HttpClient& http_;
    EndpointTurns turns_;
    std::unique_ptr<ReadDialogue> dialogue_;
    std::shared_ptr<transport::Budget> budget_;
    Callback<void(Page)> page_;
    Callback<void(ReadResult)> done_;
    Operation turn_timer_;
    std::uint64_t turn_ = 0;                        ///< Earlier timers are ignored.
    std::optional<std::size_t> prepared_for_;       ///< The dialogue expects its first response.
    std::map<std::size_t, Operation> first_calls_;  ///< By endpoint, until it responds.
    const DcsCredentials* first_credentials_ = turns_.access().current_credentials();
    bool was_rejected_ = false;  ///< The DCS has rejected the credentials of this read.
    bool has_endpoint_ = false;  ///< The dialogue continues at one.
    Operation call_;
    std::uint64_t request_number_ = 0;  ///< Responses to earlier requests are ignored.
};

Operation start(const std::shared_ptr<Reading>& reading) {
    reading->start();
    return operation_of(reading);
}

Callback<void(ReadResult)> with_error_only(Callback<void(Result<Snapshot>)> done) {
    return [done = std::move(done)](ReadResult result) mutable {
        if (auto* refusal = std::get_if<Refusal>(&result)) {
            return done(std::move(refusal->error));
        }
        done(std::get<Snapshot>(std::move(result)));
    };
}

}  // namespace

Operation read_store_pages(transport::HttpClient& http, StoreAccess access,
                           std::unique_ptr<ReadDialogue> dialogue, transport::SteadyTime deadline,
                           Callback<void(Page)> page, Callback<void(Result<Snapshot>)> done) {
    return start(
        std::make_shared<Reading>(http, std::move(access), std::move(dialogue),
                                  std::make_shared<transport::Budget>(deadline, k_page_limits),
                                  std::move(page), with_error_only(std::move(done))));
}

Operation read_store(transport::HttpClient& http, StoreAccess access,
                     std::unique_ptr<ReadDialogue> dialogue, transport::SteadyTime deadline,
                     Callback<void(Result<Snapshot>)> done) {
    return try_read_store(http, std::move(access), std::move(dialogue), deadline,
                          with_error_only(std::move(done)));
}

Operation try_read_store(transport::HttpClient& http, StoreAccess access,
                         std::unique_ptr<ReadDialogue> dialogue, transport::SteadyTime deadline,
                         Callback<void(ReadResult)> done) {
    const auto entries = std::make_shared<std::vector<Entry>>();
    return start(std::make_shared<Reading>(
        http, std::move(access), std::move(dialogue),
        std::make_shared<transport::Budget>(deadline, k_limits),
        [entries](Page page) {
            if (page.first) {
                *entries = std::move(page.entries);
            } else {
                std::move(page.entries.begin(), page.entries.end(), std::back_inserter(*entries));
            }
        },
        [entries, done = std::move(done)](ReadResult result) mutable {
            if (auto* snapshot = std::get_if<Snapshot>(&result)) {
                snapshot->entries = std::move(*entries);
            }
            done(std::move(result));
        }));
}

}  // namespace patroni::dcs
