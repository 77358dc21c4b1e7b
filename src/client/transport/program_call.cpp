#include "transport/program_call.hpp"

#include "base/clock.hpp"
#include "base/operation_of.hpp"
#include "base/start_program.hpp"
#include "base/system.hpp"

#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/read.hpp>

#include <csignal>
#include <sys/wait.h>
#include <utility>

namespace patroni::transport {
namespace {

class ProgramCall final : public HttpClient::Companion,
                          public std::enable_shared_from_this<ProgramCall> {
public:
    ProgramCall(HttpClient& http, pid_t process, int output,
                Callback<void(Result<std::string>)> done)
        : process_(process), pipe_(http.context(), output), done_(std::move(done)) {}
    ProgramCall(const ProgramCall&) = delete;
    ProgramCall& operator=(const ProgramCall&) = delete;
    ~ProgramCall() override { stop(); }

    void start(HttpClient& http, SteadyTime deadline) {
        constexpr std::size_t k_max_bytes = std::size_t{4} * 1024 * 1024;
        boost::asio::async_read(
            pipe_, boost::asio::dynamic_buffer(output_, k_max_bytes),
            [self = shared_from_this()](const auto&, std::size_t) { self->finish(); });
        timer_ = http.wait(
            std::chrono::ceil<std::chrono::milliseconds>(deadline - steady_now()),
            [self = shared_from_this()] { self->fail(ErrorKind::timeout, "no response in time"); });
    }
    void cancel() { fail(ErrorKind::cancelled, "cancelled"); }
    void on_client_end() override {
        done_ = nullptr;
        stop();
    }

private:
    void fail(ErrorKind kind, const char* message) {
        error_ = error_.value_or(
            Error{.kind = kind, .message = message, .delivery = Delivery::may_have_been_sent});
        stop();
    }

    /// The program can have children, such as one that prints a token.
    void stop() {
        boost::system::error_code ignored;
        pipe_.close(ignored);
        if (const pid_t process = std::exchange(process_, 0); process > 0) {
            ::kill(-process, SIGKILL);
            ::waitpid(process, nullptr, 0);
        }
    }

    void finish() {
        stop();
        timer_.cancel();
        if (auto done = std::exchange(done_, nullptr)) {
            error_ ? done(*error_) : done(std::move(output_));
        }
    }

    pid_t process_;
    boost::asio::posix::stream_descriptor pipe_;
    Callback<void(Result<std::string>)> done_;
    std::string output_;
    std::optional<Error> error_;
    Operation timer_;
};

}  // namespace

Operation call_program(HttpClient& http, std::vector<std::string> words,
                       const std::vector<std::string>& variables, SteadyTime deadline,
                       Callback<void(Result<std::string>)> done) {
    Pipe pipe = open_pipe();
    const int output = pipe.write_end.number();
    auto process =
        output < 0 ? Error{.kind = ErrorKind::limit, .message = "no file descriptor is left"}
                   : start_program(std::move(words), environment_with(variables), output, output);
    if (!process) {
        return http.wait(std::chrono::milliseconds(0),
                         [error = std::move(process).error(), done = std::move(done)]() mutable {
                             done(std::move(error));
                         });
    }
    const auto call =
        std::make_shared<ProgramCall>(http, *process, pipe.read_end.release(), std::move(done));
    http.add(call);
    call->start(http, deadline);
    return operation_of(call);
}

}  // namespace patroni::transport
