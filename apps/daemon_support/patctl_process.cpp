#include "daemon_support/patctl_process.hpp"

#include "base/descriptor.hpp"
#include "base/start_program.hpp"
#include "base/text.hpp"
#include "codec/json.hpp"
#include "codec/usage_hint.hpp"
#include "transport/loop_timer.hpp"

#include <boost/asio/buffer.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>

#include <array>
#include <csignal>
#include <fcntl.h>
#include <memory>
#include <sys/wait.h>
#include <unistd.h>
#include <utility>

namespace patroni::daemon_support {
namespace {

constexpr std::size_t k_max_text_bytes = 1024 * 1024;

struct Pipe {
    Descriptor reader;
    Descriptor writer;
};

std::optional<Pipe> open_pipe() {
    std::array<int, 2> ends{};
    return ::pipe2(ends.data(), O_CLOEXEC) == 0
               ? std::optional(Pipe{Descriptor(ends[0]), Descriptor(ends[1])})
               : std::nullopt;
}

/// Reads the output of one run until its end. Its pending operations keep it alive.
class Run : public std::enable_shared_from_this<Run> {
public:
    using OnEnd = std::function<void(const PatctlResult&)>;

    Run(boost::asio::io_context& context, pid_t process, OnEnd on_end)
        : process_(process),
          output_{Stream(context), {}, result_.output},
          errors_{Stream(context), {}, result_.messages},
          limit_(context),
          on_end_(std::move(on_end)) {}

    void begin(Descriptor output, Descriptor errors, std::chrono::seconds limit) {
        output_.stream.assign(output.release());
        errors_.stream.assign(errors.release());
        limit_.start(limit, [process = process_] { ::kill(-process, SIGKILL); });
        read(output_);
        read(errors_);
    }

private:
    using Stream = boost::asio::posix::stream_descriptor;
    struct Source {
        Stream stream;
        std::array<char, 4096> buffer;
        std::string& text;
    };

    void read(Source& source) {
        source.stream.async_read_some(
            boost::asio::buffer(source.buffer),
            [self = shared_from_this(), &source](const auto& error, std::size_t size) {
                if (error) {
                    return --self->open_streams_ == 0 ? self->end() : void();
                }
                if (source.text.size() < k_max_text_bytes) {
                    source.text.append(source.buffer.data(), size);
                }
                self->read(source);
            });
    }

    /// Called when both streams have ended, so the process exits at once.
    void end() {
        limit_.stop();
        int status = 0;
        if (::waitpid(process_, &status, 0) == process_ && WIFEXITED(status)) {
            result_.exit_code = WEXITSTATUS(status);
        }
        std::exchange(on_end_, nullptr)(result_);
    }

    pid_t process_;
    PatctlResult result_;
    Source output_;
    Source errors_;
    transport::LoopTimer limit_;
    OnEnd on_end_;
    int open_streams_ = 2;
};

}  // namespace

/// A document ends with a line "}", or is one line.
std::vector<Value> PatctlResult::documents() const {
    std::vector<Value> documents;
    std::string one;
    for (const std::string_view line : split(output, '\n')) {
        one.append(line).append("\n");
        if (line == "}" || (line.starts_with("{") && line.ends_with("}"))) {
            if (auto document = codec::parse_json(one)) {
                documents.push_back(*std::move(document));
            }
            one.clear();
        }
    }
    return documents;
}

std::string PatctlResult::last_message() const {
    std::string_view text = trim(messages);
    text = text.substr(0, text.rfind(patroni::codec::k_usage_hint));
    text = text.substr(text.rfind('\n') + 1);
    constexpr std::string_view k_name = "patctl: ";
    return std::string(text.starts_with(k_name) ? text.substr(k_name.size()) : text);
}

Result<pid_t> run_patctl(boost::asio::io_context& context, std::vector<std::string> arguments,
                         std::function<void(const PatctlResult&)> on_end,
                         std::chrono::seconds limit, const std::vector<std::string>& variables) {
    auto output = open_pipe();
    auto errors = open_pipe();
    if (!output || !errors) {
        return Error{.kind = ErrorKind::limit,
                     .message = "cannot run patctl: no file descriptor is left"};
    }
    const auto process = start_program(std::move(arguments), environment_with(variables),
                                       output->writer.number(), errors->writer.number());
    if (process) {
        std::make_shared<Run>(context, *process, std::move(on_end))
            ->begin(std::move(output->reader), std::move(errors->reader), limit);
    }
    return process;
}

}  // namespace patroni::daemon_support
