#pragma once

#include <patroni/error.hpp>
#include <patroni/outcome.hpp>

#include <chrono>
#include <optional>

namespace patroni::testing {

/// The expected result of a cell of the fault matrix, as documented in include/patroni/error.hpp.
struct Expected {
    std::optional<ErrorKind> kind;  ///< nullopt: the call succeeds.
    Delivery delivery = Delivery::answered;
    /// Also valid, if the result depends on timing.
    std::optional<ErrorKind> or_kind = std::nullopt;
    std::optional<Delivery> or_delivery = std::nullopt;
    bool by_deadline = false;  ///< The call ends only at its deadline.
};

constexpr auto k_not_sent = Delivery::not_sent;
constexpr auto k_perhaps = Delivery::may_have_been_sent;
constexpr auto k_answered = Delivery::answered;

constexpr Expected ends(ErrorKind kind, Delivery delivery) {
    return {.kind = kind, .delivery = delivery};
}
constexpr Expected times_out(Delivery delivery) {
    return {.kind = ErrorKind::timeout, .delivery = delivery, .by_deadline = true};
}
/// A reset can arrive before or after the kernel has accepted the first byte.
inline constexpr Expected k_reset_at_once{
    .kind = ErrorKind::reset, .delivery = k_not_sent, .or_delivery = k_perhaps};

inline std::chrono::milliseconds time_for(const Expected& expected) {
    return std::chrono::milliseconds(expected.by_deadline ? 120 : 10'000);
}

/// The result of a call to one member: a failure, the outcome of a write, or neither for a
/// successful read.
struct CallEnd {
    std::optional<Error> failure;
    std::optional<Outcome> outcome;
};

void expect_error(const Error& error, const Expected& expected);
/// A read must end with a failure. So must a write that was not sent. If the write may have been
/// sent, its outcome is unknown and contains the error.
void expect_end(const CallEnd& end, bool is_write, const Expected& expected);

/// Adds a cell to the total, which is printed when the program ends.
void count_cell();

/// Fails if a call that began at `start` has ended more than a second after its timeout.
void expect_no_hang(std::chrono::steady_clock::time_point start, std::chrono::milliseconds timeout);

}  // namespace patroni::testing
