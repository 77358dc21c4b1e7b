#include "postgres/connection.hpp"

#include "base/clock.hpp"
#include "base/start_thread.hpp"
#include "base/system.hpp"

#include <algorithm>
#include <array>
#include <condition_variable>
#include <cstdlib>
#include <future>
#include <mutex>
#include <poll.h>
#include <string_view>
#include <sys/socket.h>
#include <thread>

namespace patroni::postgres {
namespace {

// From libpq-fe.h and postgres_ext.h, which may be missing. They are part of libpq's ABI.
enum ConnectionStatus { connection_ok = 0, connection_bad = 1 };
enum ResultStatus {
    empty_query = 0,
    command_ok = 1,
    tuples_ok = 2,
    copy_out = 3,
    copy_in = 4,
};
enum PollingStatus { polling_reading = 1, polling_writing = 2 };
enum Verbosity { errors_default = 1, errors_verbose = 2 };
constexpr int field_sqlstate = 'C';

std::string text_of(const char* text) {
    return text == nullptr ? std::string() : std::string(text);
}

using Clock = std::chrono::steady_clock;

std::string exceeded_limit(int socket, Clock::time_point deadline, std::uint64_t bytes_before) {
    constexpr std::uint64_t k_max_bytes = 16'000'000;
    if (received_bytes(socket) > bytes_before + k_max_bytes) {
        return "it sent more than 16 MB";
    }
    return steady_now() >= deadline ? "no response in time" : "";
}

/// Closes a connection that exceeds its limits. libpq itself has none.
class Watchdog {
public:
    Watchdog(int socket, Clock::time_point deadline, std::uint64_t bytes_before)
        : thread_(start_thread(
              [this, socket, deadline, bytes_before] { watch(socket, deadline, bytes_before); })) {}
    ~Watchdog() { stop(); }
    Watchdog(const Watchdog&) = delete;
    Watchdog& operator=(const Watchdog&) = delete;

    /// Returns the exceeded limit, or an empty text.
    std::string end() {
        stop();
        return exceeded_;
    }

private:
    void watch(int socket, Clock::time_point deadline, std::uint64_t bytes_before) {
        constexpr std::chrono::milliseconds k_pause{10};
        std::unique_lock lock(mutex_);
        while (exceeded_.empty() &&
               !stopped_.wait_for(lock, k_pause, [&] { return is_stopped_; })) {
            exceeded_ = exceeded_limit(socket, deadline, bytes_before);
        }
        if (!exceeded_.empty()) {
            ::shutdown(socket, SHUT_RDWR);
        }
    }

    void stop() {
        {
            const std::lock_guard lock(mutex_);
            is_stopped_ = true;
        }
        stopped_.notify_one();
        if (thread_.joinable()) {
            thread_.join();
        }
    }

    std::mutex mutex_;
    std::condition_variable stopped_;
    bool is_stopped_ = false;
    std::string exceeded_;
    std::thread thread_;
};

/// libpq's own function prints notices to standard error.
void note_notice(void* has_notice, const char*) {
    *static_cast<bool*>(has_notice) = true;
}

/// PQcancel has no time limit, and blocks while the postmaster is hung. So it gets a thread that
/// can be left behind. The result is ready when that thread no longer affects the connection.
std::future<void> start_canceller(const Libpq* libpq, Libpq::Handle* connection,
                                  std::future<void> answered, std::function<bool()> must_cancel) {
    std::shared_ptr<Libpq::Cancel> request(libpq->get_cancel(connection), libpq->free_cancel);
    std::packaged_task<void()> task([libpq, request = std::move(request),
                                     answered = std::move(answered),
                                     must_cancel = std::move(must_cancel)] {
        constexpr std::chrono::milliseconds k_pause{50};
        std::array<char, 256> error{};
        // A request has no effect if it arrives before the statement, so it is repeated.
        while (answered.wait_for(k_pause) == std::future_status::timeout) {
            if (must_cancel()) {
                libpq->cancel(request.get(), error.data(), static_cast<int>(error.size()));
            }
        }
    });
    std::future<void> ended = task.get_future();
    start_thread(std::move(task)).detach();
    return ended;
}

}  // namespace

Parameters parameters_of(const HostPort& server) {
    Parameters parameters{{"host", server.host}, {"port", std::to_string(server.port)}};
    if (!server.ip.empty()) {
        parameters.emplace_back("hostaddr", server.ip);
    }
    return parameters;
}

Result<Connection> Connection::open(const Parameters& parameters,
                                    std::optional<std::chrono::milliseconds> limit) {
    const auto libpq = load_libpq();
    if (!libpq) {
        return libpq.error();
    }
    Connection connection(*libpq);
    if (limit) {
        connection.set_limit(*limit);
    }
    connection.connect(parameters);
    return connection;
}

Result<Connection> Connection::open_warily(Parameters parameters, std::chrono::milliseconds limit) {
    const auto libpq = load_libpq();
    // LDAP over TLS, for example, needs the password in clear text.
    if (libpq && (*libpq)->version() >= 160000 && std::getenv("PGREQUIREAUTH") == nullptr) {
        parameters.emplace_back("require_auth", "!password");
    }
    return open(parameters, limit);
}

void Connection::set_limit(std::chrono::milliseconds limit) {
    deadline_ = steady_now() + limit;
    bytes_before_limit_ = handle_ ? received_bytes(libpq_->socket(handle_.get())).value_or(0) : 0;
}

template <class Work>
auto Connection::within_limits(Work work) {
    std::optional<Watchdog> watchdog;
    if (deadline_ && handle_) {
        watchdog.emplace(libpq_->socket(handle_.get()), *deadline_, bytes_before_limit_);
    }
    auto result = work();
    if (watchdog && abort_reason_.empty()) {
        abort_reason_ = watchdog->end();
    }
    return result;
}

void Connection::connect(const Parameters& parameters) {
    std::vector<const char*> keywords;
    std::vector<const char*> values;
    for (const auto& [keyword, value] : parameters) {
        keywords.push_back(keyword.c_str());
        values.push_back(value.c_str());
    }
    keywords.push_back(nullptr);
    values.push_back(nullptr);
    const auto start = deadline_ ? libpq_->connect_start : libpq_->connect;
    handle_.reset(start(keywords.data(), values.data(), 0));
    if (handle_) {
        libpq_->set_notice_processor(handle_.get(), &note_notice, has_notice_.get());
    }
    if (handle_ && deadline_) {
        libpq_->set_error_verbosity(handle_.get(), errors_verbose);
        wait_for_connection();
        libpq_->set_error_verbosity(handle_.get(), errors_default);
    }
    if (!within_limits([this] { return prepare(); })) {
        handle_.reset();
    }
}

void Connection::wait_for_connection() {
    int next = polling_writing;
    while (libpq_->status(handle_.get()) != connection_bad &&
           (next == polling_reading || next == polling_writing)) {
        pollfd socket{libpq_->socket(handle_.get()),
                      static_cast<short>(next == polling_reading ? POLLIN : POLLOUT), 0};
        const auto left =
            std::chrono::ceil<std::chrono::milliseconds>(*deadline_ - steady_now()).count();
        const int ready = ::poll(&socket, 1, static_cast<int>(std::max<std::int64_t>(left, 0)));
        abort_reason_ = exceeded_limit(socket.fd, *deadline_, bytes_before_limit_);
        if (!abort_reason_.empty()) {
            return;
        }
        if (ready > 0) {
            next = libpq_->connect_poll(handle_.get());
        }
    }
}

/// Checks a new connection, and sets the date style, as psycopg2 does, and the encoding. Each costs
/// a round trip, so it is only set if it differs.
bool Connection::prepare() {
    if (!handle_) {
        failure_ = {{}, "out of memory"};
        return false;
    }
    if (!abort_reason_.empty()) {
        failure_ = {{}, abort_reason_};
        return false;
    }
    if (libpq_->status(handle_.get()) != connection_ok) {
        const std::string message = text_of(libpq_->error_message(handle_.get()));
        login_error_ = login_error_of(message);
        failure_ = {{}, deadline_ ? plain_login_message(message) : message};
        return false;
    }
    const std::string style = text_of(libpq_->parameter_status(handle_.get(), "DateStyle"));
    if (!style.starts_with("ISO")) {
        execute("SET DATESTYLE TO 'ISO'");
    }
    const std::string encoding =
        text_of(libpq_->parameter_status(handle_.get(), "client_encoding"));
    if (encoding != "UTF8" && encoding != "SQL_ASCII") {
        libpq_->set_client_encoding(handle_.get(), "UTF8");
    }
    return true;
}

Connection::Answer Connection::execute(const std::string& statements) {
    return {libpq_->execute(handle_.get(), statements.c_str()), Clearer{libpq_}};
}

/// If the connection is broken, the result is missing or has no text.
QueryFailure Connection::failure_of(const Libpq::Answer* answer) const {
    const char* text = answer == nullptr ? nullptr : libpq_->result_error_message(answer);
    QueryFailure failure;
    failure.text = abort_reason_.empty() ? text_of(text) : abort_reason_;
    if (failure.text.empty()) {
        failure.text = text_of(libpq_->error_message(handle_.get()));
    }
    if (answer != nullptr) {
        failure.sqlstate = text_of(libpq_->result_error_field(answer, field_sqlstate));
    }
    return failure;
}

QueryResult Connection::rows_of(const Libpq::Answer* answer) const {
    QueryResult result;
    result.has_rows = true;
    const int fields = libpq_->fields(answer);
    for (int field = 0; field < fields; ++field) {
        result.columns.push_back(
            {text_of(libpq_->field_name(answer, field)), libpq_->field_type(answer, field)});
    }
    const int rows = libpq_->rows(answer);
    for (int row = 0; row < rows; ++row) {
        QueryResult::Row& values = result.rows.emplace_back();
        for (int field = 0; field < fields; ++field) {
            if (libpq_->is_null(answer, row, field) != 0) {
                values.emplace_back();
                continue;
            }
            const auto length = static_cast<std::size_t>(libpq_->length(answer, row, field));
            values.emplace_back(std::string(libpq_->value(answer, row, field), length));
        }
    }
    return result;
}

QueryAnswer Connection::query(const std::string& statements) {
    const Answer answer = within_limits([&] { return execute(statements); });
    QueryAnswer out;
    const int status = answer ? libpq_->result_status(answer.get()) : -1;
    // These texts are those of psycopg2, which patronictl prints.
    switch (status) {
        case tuples_ok:
            out.result = rows_of(answer.get());
            break;
        case command_ok:
            break;
        case empty_query:
            out.failure = {{}, "can't execute an empty query"};
            break;
        case copy_out:
            out.failure = {{}, "can't execute COPY TO: use the copy_to() method instead"};
            break;
        case copy_in:
            out.failure = {{}, "can't execute COPY FROM: use the copy_from() method instead"};
            break;
        default:
            out.failure = failure_of(answer.get());
    }
    return out;
}

QueryAnswer Connection::query_or_cancel(const std::string& statement,
                                        std::function<bool()> must_cancel) {
    std::promise<void> answered;
    const auto canceller =
        start_canceller(libpq_, handle_.get(), answered.get_future(), std::move(must_cancel));
    *has_notice_ = false;
    QueryAnswer answer = query(statement);
    answer.has_notice = *has_notice_;
    answered.set_value();
    if (canceller.wait_for(*deadline_ - steady_now()) == std::future_status::timeout) {
        handle_.reset();  // The request could cancel a later statement.
    }
    return answer;
}

}  // namespace patroni::postgres
