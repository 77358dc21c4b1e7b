#include "transport/budget.hpp"

#include <string>

namespace patroni::transport {
namespace {

std::size_t saturating_sum(std::size_t sum_so_far, std::size_t more) {
    const std::size_t sum = sum_so_far + more;
    return sum < sum_so_far ? static_cast<std::size_t>(-1) : sum;
}

}  // namespace

bool Budget::add_bytes(std::size_t count) {
    bytes_ = saturating_sum(bytes_, count);
    return bytes_ <= limits_.bytes;
}

bool Budget::add_entries(std::size_t count) {
    entries_ = saturating_sum(entries_, count);
    return entries_ <= limits_.entries;
}

std::optional<Error> Budget::refusal(SteadyTime now) const {
    if (bytes_ > limits_.bytes) {
        return Error{.kind = ErrorKind::limit,
                     .message = "the responses together are larger than " +
                                std::to_string(limits_.bytes) + " bytes"};
    }
    if (entries_ > limits_.entries) {
        return Error{.kind = ErrorKind::limit,
                     .message = "the responses together have more than " +
                                std::to_string(limits_.entries) + " entries"};
    }
    if (now >= deadline_) {
        return Error{.kind = ErrorKind::timeout, .message = "the time limit has passed"};
    }
    return std::nullopt;
}

}  // namespace patroni::transport
