#include "dcs/store_writer.hpp"

#include "base/clock.hpp"
#include "base/operation_of.hpp"
#include "dcs/store_reader.hpp"
#include "dcs/write_judge.hpp"

namespace patroni::dcs {
namespace {

/// For the caller, a refusal by the DCS is an outcome and not a failed call.
StoreOutcome rejected_outcome(Error error) {
    StoreOutcome outcome;
    outcome.kind =
        error.kind == ErrorKind::unsupported ? OutcomeKind::unsupported : OutcomeKind::rejected;
    outcome.reason = error.kind != ErrorKind::unauthorized ? Reason::unrecognized
                     : error.http_status == 403            ? Reason::access_denied
                                                           : Reason::not_authenticated;
    outcome.http_status = error.http_status;
    outcome.message = error.message;
    outcome.server_text = error.server_text;
    outcome.error = std::move(error);
    return outcome;
}

/// One write. It keeps itself alive until the callback has run.
class Writing : public std::enable_shared_from_this<Writing> {
public:
    Writing(transport::HttpClient& http, StoreAccess access,
            std::shared_ptr<const Dialogues> dialogues, StoreWrite write,
            transport::SteadyTime deadline, Callback<void(Result<StoreOutcome>)> done)
        : http_(http),
          turns_(std::move(access)),
          dialogues_(std::move(dialogues)),
          dialogue_(dialogues_->write(write)),
          judge_(std::move(write)),
          deadline_(deadline),
          done_(std::move(done)) {}

    void start() {
        const auto now = steady_now();
        // Half of the time is reserved for reading the DCS if the response is lost.
        const auto half = now + (deadline_ - now) / 2;
        turns_.begin(half, call_, [self = shared_from_this()](Result<void> ready) {
            if (!ready) {
                return self->done_(std::move(ready).error());
            }
            self->start_endpoint();
        });
    }

    void cancel() {
        judge_.cancel();
        call_.cancel();
    }

private:
    void start_endpoint() {
        const StoreAccess& access = turns_.access();
        if (access.identity && access.endpoints.size() > 1 &&
            !access.identity->is_of_this(turns_.name())) {
            return fetch_store_id();
        }
        send(dialogue_->start());
    }

    void fetch_store_id() {
        call_ = try_read_store(
            http_, turns_.this_endpoint(), key_reader(), turns_.end_of_turn(),
            [self = shared_from_this()](ReadResult now) { self->on_store_id(std::move(now)); });
    }

    void on_store_id(ReadResult now) {
        // An endpoint that refuses the read, for example because of missing rights, still gets the
        // write: its response is more useful. Only `config` means another DCS.
        const auto can_respond = [](const Refusal& refusal) {
            return refusal.error.delivery == Delivery::answered && !refusal.is_other_service &&
                   refusal.error.kind != ErrorKind::config;
        };
        auto* refusal = std::get_if<Refusal>(&now);
        if (refusal == nullptr || can_respond(*refusal)) {
            return send(dialogue_->start());
        }
        refusal->error.delivery = Delivery::not_sent;  // Of the write.
        refusal->try_next = refusal->error.kind != ErrorKind::cancelled;
        on_refused(std::move(*refusal));
    }

    void send(http_protocol::Request request) {
        transport::Call call = turns_.call(std::move(request));
        // A write does not reuse a connection. The server may have closed it already, and then it
        // is unknown whether the write has arrived.
        call.keep_alive = !dialogue_->is_write();
        call.idempotent = call.keep_alive;
        call_ = call_store(http_, std::move(call),
                           [self = shared_from_this()](Result<http_protocol::Response> result) {
                               self->on_response(std::move(result));
                           });
    }

    void on_response(Result<http_protocol::Response> result) {
        if (!result) {
            return on_failed(std::move(result).error());
        }
        WriteStep step = dialogue_->resume(*result);
        if (auto* request = std::get_if<http_protocol::Request>(&step)) {
            return send(std::move(*request));
        }
        if (auto* refusal = std::get_if<Refusal>(&step)) {
            return on_refused(std::move(*refusal));
        }
        if (auto* lost = std::get_if<Lost>(&step)) {
            return on_lost(std::move(lost->error));
        }
        finish(std::move(std::get<StoreOutcome>(step)));
    }

    void on_failed(Error error) {
        if (auto settled = dialogue_->settled()) {
            return finish(std::move(*settled));
        }
        if (dialogue_->has_written() ||
            (dialogue_->is_write() && error.delivery != Delivery::not_sent)) {
            return on_lost(std::move(error));
        }
        error.delivery = Delivery::not_sent;
        const bool try_next = error.kind != ErrorKind::cancelled && error.kind != ErrorKind::config;
        on_refused(Refusal{std::move(error), try_next});
    }

    /// The endpoint has certainly not executed the write.
    void on_refused(Refusal refusal) {
        if (judge_.is_cancelled()) {
            refusal.try_next = refusal.is_other_service = false;
        }
        if (turns_.next(refusal)) {
            return start_endpoint();
        }
        if (judge_.has_lost()) {
            return finish(
                judge_.unknown("the response was lost, and the write could not be repeated"));
        }
        Error& error = refusal.error;
        if (error.delivery == Delivery::answered && !refusal.try_next) {
            return finish(rejected_outcome(std::move(error)));
        }
        done_(std::move(error));
    }

    /// It is unknown whether the write was executed.
    void on_lost(Error error) {
        error.endpoint = turns_.name();
        judge_.on_lost(std::move(error));
        if (judge_.is_cancelled()) {
            return finish(judge_.unknown("the write was cancelled after it was sent"));
        }
        turns_.put_last();
        call_ = read_store(
            http_, turns_.access(), key_reader(), deadline_,
            [self = shared_from_this()](Result<Snapshot> now) { self->on_read(std::move(now)); });
    }

    void on_read(Result<Snapshot> now) {
        if (!now) {
            return finish(judge_.unknown("the response was lost, and reading the DCS failed: " +
                                         now.error().message));
        }
        if (auto outcome = judge_.judge(*now)) {
            return finish(std::move(*outcome));
        }
        start();
    }

    std::unique_ptr<ReadDialogue> key_reader() const {
        return dialogues_->read(judge_.write().key);
    }

    void finish(StoreOutcome outcome) { done_(judge_.settle(std::move(outcome))); }

    transport::HttpClient& http_;
    EndpointTurns turns_;
    std::shared_ptr<const Dialogues> dialogues_;
    std::unique_ptr<WriteDialogue> dialogue_;
    WriteJudge judge_;
    transport::SteadyTime deadline_;
    Callback<void(Result<StoreOutcome>)> done_;
    Operation call_;
};

}  // namespace

Operation write_store(transport::HttpClient& http, StoreAccess access,
                      std::shared_ptr<const Dialogues> dialogues, StoreWrite write,
                      transport::SteadyTime deadline, Callback<void(Result<StoreOutcome>)> done) {
    auto writing = std::make_shared<Writing>(http, std::move(access), std::move(dialogues),
                                             std::move(write), deadline, std::move(done));
    writing->start();
    return operation_of(writing);
}

}  // namespace patroni::dcs
