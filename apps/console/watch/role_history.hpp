#pragma once

#include "console/watch/sign.hpp"

#include <patroni/status.hpp>
#include <patroni/types/timestamp.hpp>

#include <string>
#include <utility>
#include <vector>

namespace console {

struct RoleSpan {
    std::string member;
    Sign sign = Sign::asynchronous;
    patroni::WallTime begin{};
    patroni::WallTime end{};
};

/// The roles that this console has observed in the last day. A time without polls has no span.
class RoleHistory {
public:
    explicit RoleHistory(std::vector<RoleSpan> earlier = {}) : spans_(std::move(earlier)) {}

    void add(const patroni::ClusterStatus& status, patroni::WallTime now);
    /// Sorted by their begin.
    const std::vector<RoleSpan>& spans() const noexcept { return spans_; }

private:
    std::vector<RoleSpan> spans_;
};

}  // namespace console
