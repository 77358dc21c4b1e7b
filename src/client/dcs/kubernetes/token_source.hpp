#pragma once

#include "base/descriptor.hpp"
#include "base/owning_process.hpp"

#include <patroni/seeds.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/secret.hpp>
#include <patroni/types/timestamp.hpp>

#include <atomic>
#include <chrono>
#include <future>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

namespace patroni::dcs::kubernetes {

/// A program that prints an `ExecCredential` with a token or a client certificate.
struct TokenProgram {
    std::vector<std::string> words;        ///< Its file and arguments; empty: none.
    std::vector<std::string> environment;  ///< "NAME=value", in addition to this process's.
    /// The maximum runtime, and the minimum time between two runs.
    std::chrono::milliseconds limit;
    std::shared_ptr<std::atomic<bool>> is_cancelled = std::make_shared<std::atomic<bool>>(false);
};

/// The token for requests: a constant, the content of a file that is renewed every hour (service
/// accounts), or the output of a program (cloud providers).
class TokenSource {
public:
    /// How often to call `is_ready` while it is false.
    static constexpr std::chrono::milliseconds k_poll_interval{10};

    ~TokenSource();
    TokenSource(const TokenSource&) = delete;
    TokenSource& operator=(const TokenSource&) = delete;

    /// Without a token, starts the program on another thread. That run has `login_limit`, because
    /// its user may have to log in. Later runs have `limit`. Error `config`: the file is
    /// unreadable.
    static Result<std::shared_ptr<TokenSource>> create(
        const Seeds& seeds, std::chrono::milliseconds login_limit = std::chrono::minutes(5),
        std::chrono::milliseconds limit = std::chrono::seconds(10));

    /// Like `create`, but all backends of this process with the same program share one source. So
    /// the user logs in once.
    static Result<std::shared_ptr<TokenSource>> shared(const Seeds& seeds);

    /// False while a request must wait for the program, because there is no valid token. Error
    /// `config`: the login has failed. Thread-safe, and never waits, like `get`.
    Result<bool> is_ready();
    /// Blocks until `is_ready` is no longer false.
    Result<void> await_token();

    /// Empty if no token is needed, or the file is unreadable. The program runs again before its
    /// token expires.
    Secret get();
    /// A file in memory with the program's current certificate and key; empty without one.
    std::string certificate_file() const;
    /// Runs the program again, after its token was refused.
    void renew();

private:
    struct Token {
        Secret text;
        Secret certificate;  ///< With its key, as PEM.
        std::optional<WallTime> valid_until;
    };

    struct Run {
        Result<Token> token;
        std::chrono::steady_clock::time_point ended_at;
    };

    TokenSource(const Seeds& seeds, std::chrono::milliseconds login_limit,
                std::chrono::milliseconds limit);
    void set_token(Token token);
    void update();
    void run_again();
    static Result<Token> run(const TokenProgram& program);

    OwningProcess owner_;
    mutable std::mutex mutex_;  ///< For all members that change.
    Token token_;
    Descriptor certificate_;
    std::string file_;
    std::shared_ptr<const CredentialFile> kubeconfig_;  ///< Set if the token itself is in it.
    TokenProgram program_;
    std::chrono::milliseconds login_limit_;
    bool needs_login_;                  ///< The program has not printed a token yet.
    std::optional<Error> login_error_;  ///< Of its last run, while `needs_login_`.
    std::future<Run> next_;
    std::optional<std::chrono::steady_clock::time_point> ended_at_;  ///< Of the last run.
};

}  // namespace patroni::dcs::kubernetes
