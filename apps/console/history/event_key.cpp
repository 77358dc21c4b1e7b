#include "console/history/event_key.hpp"

#include "report/problem_ages.hpp"

#include <utility>

namespace console {

EventKey key_of(const Event& event) {
    auto [kind, member] = patroni::report::ProblemAges::identity(
        {.kind = event.kind, .member = event.member, .message = {}});
    return {.store = event.store,
            .cluster = event.cluster,
            .kind = std::move(kind),
            .member = std::move(member)};
}

}  // namespace console
