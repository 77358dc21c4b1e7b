#include "dcs/kubernetes/token_source.hpp"

#include "base/clock.hpp"
#include "base/named_file.hpp"
#include "base/never_destroyed.hpp"
#include "base/run_program.hpp"
#include "base/start_task.hpp"
#include "base/system.hpp"
#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "codec/credential_file.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "transport/no_fork.hpp"

#include <chrono>
#include <filesystem>
#include <map>
#include <thread>
#include <unistd.h>
#include <utility>

namespace patroni::dcs::kubernetes {
namespace {

/// Before the token expires.
constexpr std::chrono::minutes k_reserve{2};
Result<Secret> read_token(const std::string& file) {
    const auto refused = [&file](const char* reason) {
        return Error{.kind = ErrorKind::config, .message = reason, .endpoint = file};
    };
    std::error_code ignored;
    if (std::filesystem::is_fifo(file, ignored)) {
        return refused("it is a pipe, but the token is read for each request. Use a file");
    }
    const auto text = read_text_file(file);
    if (!text) {
        return text.error();
    }
    Secret token{std::string(trim(*text))};
    return token.empty() ? refused("the file has no token") : Result<Secret>(std::move(token));
}

/// The sources of this process, by the arguments and the variables of their programs.
class Logins {
public:
    /// nullptr if there is none.
    static std::shared_ptr<TokenSource> find(const Seeds& seeds) {
        const transport::NoFork no_fork;
        const std::lock_guard lock(instance().mutex_);
        const auto found = instance().sources_.find(key_of(seeds));
        return found == instance().sources_.end() ? nullptr : found->second.lock();
    }

    static void add(const Seeds& seeds, const std::shared_ptr<TokenSource>& source) {
        const transport::NoFork no_fork;
        const std::lock_guard lock(instance().mutex_);
        std::erase_if(instance().sources_, [](const auto& one) { return one.second.expired(); });
        instance().sources_[key_of(seeds)] = source;
    }

private:
    using Key = std::pair<std::vector<std::string>, std::vector<std::string>>;

    static Key key_of(const Seeds& seeds) {
        return {seeds.kubernetes.token_command, seeds.kubernetes.token_environment};
    }
    static Logins& instance() {
        static NeverDestroyed<Logins> logins;
        return logins.value;
    }

    std::mutex mutex_;
    std::map<Key, std::weak_ptr<TokenSource>> sources_;
};

}  // namespace

Result<std::shared_ptr<TokenSource>> TokenSource::shared(const Seeds& seeds) {
    const auto& how = seeds.kubernetes;
    if (how.token_command.empty() || !how.token_file.empty() || !seeds.token.empty()) {
        return create(seeds);
    }
    if (auto known = Logins::find(seeds); known && !known->owner_.is_inherited()) {
        return known;
    }
    auto source = create(seeds);
    if (source) {
        Logins::add(seeds, *source);
    }
    return source;
}

Result<std::shared_ptr<TokenSource>> TokenSource::create(const Seeds& seeds,
                                                         std::chrono::milliseconds login_limit,
                                                         std::chrono::milliseconds limit) {
    const std::shared_ptr<TokenSource> source(new TokenSource(seeds, login_limit, limit));
    if (!source->file_.empty()) {
        if (auto token = read_token(source->file_); !token) {
            return std::move(token).error();
        }
    }
    source->update();
    return source;
}

TokenSource::TokenSource(const Seeds& seeds, std::chrono::milliseconds login_limit,
                         std::chrono::milliseconds limit)
    : token_{seeds.token, {}, std::nullopt},
      file_(seeds.kubernetes.token_file),
      kubeconfig_(seeds.kubernetes.token_command.empty() ? CredentialFile::of(seeds) : nullptr),
      program_{seeds.kubernetes.token_command, seeds.kubernetes.token_environment, limit},
      login_limit_(login_limit),
      needs_login_(!program_.words.empty() && seeds.token.empty()) {}

Result<TokenSource::Token> TokenSource::run(const TokenProgram& program) {
    const auto refused = [](const std::string& why) {
        return Error{.kind = ErrorKind::config,
                     .message = "no token for Kubernetes (exec in the kubeconfig): " + why,
                     .step = ErrorStep::login};
    };
    const auto result = run_program(program.words, program.environment, program.limit,
                                    *program.is_cancelled, ProgramErrors::inherited);
    if (!result) {
        return refused(result.error().message);
    }
    if (!result->has_succeeded) {
        return refused(program.words.front() + " failed. Run it manually");
    }
    const auto document = codec::parse_json(result->output);
    const Value status = document ? codec::object_field(*document, "status") : Value();
    std::string token = codec::text_field(status, "token");
    const std::string certificate = codec::text_field(status, "clientCertificateData");
    const std::string key = codec::text_field(status, "clientKeyData");
    if (token.empty() && (certificate.empty() || key.empty())) {
        return refused(program.words.front() +
                       " printed no ExecCredential with a token or a certificate and its key");
    }
    const auto end = codec::timestamp_field(status, "expirationTimestamp");
    return Token{Secret(std::move(token)),
                 Secret(certificate.empty() ? "" : certificate + "\n" + key + "\n"),
                 end ? end->time : std::nullopt};
}

/// A running program would delay the end of its thread.
TokenSource::~TokenSource() {
    *program_.is_cancelled = true;
}

std::string TokenSource::certificate_file() const {
    const std::lock_guard lock(mutex_);
    return certificate_.number() < 0 ? "" : path_of(certificate_);
}

void TokenSource::set_token(Token token) {
    if (const std::string& text = token.certificate.reveal(); !text.empty()) {
        if (certificate_.number() < 0) {
            certificate_ = open_private_file();
        }
        // An incomplete certificate is refused by the server. Another thread may be reading the
        // file, so it is never empty.
        const bool is_written =
            ::pwrite(certificate_.number(), text.data(), text.size(), 0) > 0 &&
            ::ftruncate(certificate_.number(), static_cast<off_t>(text.size())) == 0;
        static_cast<void>(is_written);
    }
    token_ = std::move(token);
    needs_login_ = false;
    login_error_.reset();
}

/// Takes the result of a finished run, and starts one that is due.
void TokenSource::update() {
    if (next_.valid() && next_.wait_for(std::chrono::seconds(0)) == std::future_status::ready) {
        Run last = next_.get();
        ended_at_ = last.ended_at;
        if (last.token) {
            set_token(*std::move(last.token));
        } else if (needs_login_) {
            login_error_ = std::move(last.token).error();
        }
    }
    if (needs_login_ || (token_.valid_until && wall_now() > *token_.valid_until - k_reserve)) {
        run_again();
    }
}

Result<bool> TokenSource::is_ready() {
    const std::lock_guard lock(mutex_);
    update();
    const bool has_expired = token_.valid_until && wall_now() > *token_.valid_until;
    if (next_.valid() && (needs_login_ || has_expired)) {
        return false;
    }
    if (login_error_) {
        return *login_error_;
    }
    return true;
}

Result<void> TokenSource::await_token() {
    auto ready = is_ready();
    while (ready && !*ready) {
        std::this_thread::sleep_for(k_poll_interval);
        ready = is_ready();
    }
    return ready ? Result<void>() : std::move(ready).error();
}

Secret TokenSource::get() {
    if (!file_.empty()) {
        auto token = read_token(file_);
        return token ? *std::move(token) : Secret();
    }
    if (kubeconfig_) {
        return kubeconfig_->current().token;
    }
    const std::lock_guard lock(mutex_);
    update();
    return token_.text;
}

void TokenSource::renew() {
    const std::lock_guard lock(mutex_);
    run_again();
}

/// A program that fails, or whose token is refused, does not run for each request.
void TokenSource::run_again() {
    const bool is_too_early = ended_at_ && steady_now() - *ended_at_ < program_.limit;
    if (program_.words.empty() || next_.valid() || is_too_early) {
        return;
    }
    TokenProgram program = program_;
    program.limit = needs_login_ ? login_limit_ : program_.limit;
    next_ = start_task([program = std::move(program)] {
        auto token = run(program);
        return Run{std::move(token), steady_now()};
    });
}

}  // namespace patroni::dcs::kubernetes
