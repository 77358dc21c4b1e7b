#include "patctl/failure.hpp"

#include "patctl/exit_code.hpp"
#include "patctl/options/options.hpp"
#include "patctl/reporter.hpp"

#include <utility>

namespace patctl {
namespace {

std::string advice_for(const patroni::Error& error, const SourceAdvice& advice) {
    if (error.tls_cause == patroni::TlsCause::untrusted) {
        return advice.unknown_ca;
    }
    return error.kind == patroni::ErrorKind::unauthorized ? advice.login : "";
}

}  // namespace

patroni::Error misuse(std::string message) {
    return patroni::Error{.kind = patroni::ErrorKind::config, .message = std::move(message)};
}

int report_failure(const patroni::Error& error, Terminal& terminal, const SourceAdvice& advice) {
    const std::string kind = error.kind == patroni::ErrorKind::conflict
                                 ? std::string()
                                 : std::string(to_string(error.kind)) + ": ";
    print_advice(terminal, kind + to_line(error));
    terminal.last_error = error;
    if (const std::string text = advice_for(error, advice); !text.empty()) {
        terminal.err("patctl: " + text + "\n");
        terminal.last_message += ". " + text;
    }
    if (error.kind == patroni::ErrorKind::timeout && !error.endpoint.empty() &&
        error.delivery == patroni::Delivery::may_have_been_sent) {
        terminal.err("patctl: patctl doctor, with the same source, shows which servers respond\n");
    }
    return exit_code(error);
}

int report_read_failure(const patroni::Error& error, const Options& options, Terminal& terminal,
                        const SourceAdvice& advice) {
    const int code = report_failure(error, terminal, advice);
    if (error.kind == patroni::ErrorKind::timeout && options.timeout < std::chrono::seconds(10)) {
        terminal.err("patctl: On a slow network: --timeout 10\n");
    }
    return options.check ? int{check_unknown} : code;
}

patroni::Problem problem_of(const patroni::Error& error) {
    return {std::string(to_string(error.kind)), error.endpoint.raw(), error.message};
}

int exit_code(const patroni::Error& error) {
    if (error.kind == patroni::ErrorKind::cancelled || error.kind == patroni::ErrorKind::conflict) {
        return exit_failed;
    }
    // A server that does not support a request counts as a source that could not be read.
    const bool ours = error.kind == patroni::ErrorKind::config ||
                      (error.kind == patroni::ErrorKind::unsupported &&
                       error.delivery == patroni::Delivery::not_sent);
    return ours ? exit_usage : exit_nothing;
}

int exit_code(const patroni::Outcome& outcome) {
    return outcome.kind == patroni::OutcomeKind::unknown ? exit_unknown
           : outcome.as_asked()                          ? exit_done
                                                         : exit_failed;
}

int check_code(patroni::advice::CheckResult result) {
    using enum patroni::advice::CheckResult;
    switch (result) {
        case ok:
            return check_ok;
        case degraded:
            return check_degraded;
        case critical:
            return check_no_leader;
        case unknown:
            break;
    }
    return check_unknown;
}

}  // namespace patctl
