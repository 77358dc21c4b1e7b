#include "rest/health_route.hpp"

#include "base/text.hpp"

#include <patroni/types/capability.hpp>

#include <algorithm>

namespace patroni::rest {
namespace {

using enum HealthRoute;

template <class... Words>
bool is_any(std::string_view path, Words... words) {
    return ((path == words) || ...);
}

/// The rules before 2.0.0, in Patroni's order. `path` includes the query.
HealthRoute route_before_2_0(std::string_view path, const Version& version) {
    const bool has_leader_paths = version >= Version{1, 5, 0};
    if (contains(path, "master") ||
        (has_leader_paths && (contains(path, "leader") || contains(path, "primary")))) {
        const bool standby = contains(path, "standby_leader") || contains(path, "standby-leader");
        return has_leader_paths && standby ? standby_leader : leader;
    }
    if (version >= Version{1, 6, 0} && contains(path, "read-write")) {
        return leader;
    }
    if (contains(path, "replica")) {
        return replica;
    }
    if (version >= Version{1, 6, 0} && contains(path, "read-only")) {
        return read_only;
    }
    if (version >= Version{1, 6, 0} && contains(path, "health")) {
        return health;
    }
    if (version >= Version{1, 4, 0} && is_any(path, "/sync", "/synchronous")) {
        return sync;
    }
    return version >= Version{1, 4, 0} && is_any(path, "/async", "/asynchronous") ? async : nothing;
}

/// The rules since 2.0.0, in Patroni's order.
HealthRoute route_since_2_0(std::string_view path, const Version& version) {
    const bool knows_quorum = version >= Version{4, 0, 0};
    const bool splits_read_only = version >= Version{2, 1, 5};
    if (contains(path, "standby_leader") || contains(path, "standby-leader")) {
        return standby_leader;
    }
    if (contains(path, "leader")) {
        return version >= Version{2, 1, 0} ? leader : primary;
    }
    if (contains(path, "master") || contains(path, "primary") || contains(path, "read-write")) {
        return primary;
    }
    if (contains(path, "replica")) {
        return replica;
    }
    if (contains(path, "read-only") && !(splits_read_only && contains(path, "sync")) &&
        !(knows_quorum && contains(path, "quorum"))) {
        return read_only;
    }
    if (contains(path, "health")) {
        return health;
    }
    if (is_any(path, "/sync", "/synchronous")) {
        return sync;
    }
    if (is_any(path, "/async", "/asynchronous")) {
        return async;
    }
    if (is_any(path, "/read-only-sync", "/read-only-synchronous")) {
        return read_only_sync;
    }
    if (knows_quorum && path == "/quorum") {
        return quorum;
    }
    return knows_quorum && path == "/read-only-quorum" ? read_only_quorum : nothing;
}

/// Patroni routes by this part.
std::string_view first_part(std::string_view path) {
    path.remove_prefix(std::min(path.find_first_not_of('/'), path.size()));
    return path.substr(0, path.find('/'));
}

/// Adds a remark if this version checks something else than the path says.
void add_remark(std::string_view path, RoutedCheck& check, const Version& version) {
    const auto remark = [&](std::string text) {
        check.remarks.push_back("Patroni " + to_string(version) + " " + std::move(text));
    };
    if (check.route == nothing) {
        remark("does not know this check, so it always fails");
    } else if (contains(path, "read-only") && check.route == read_only && path != "/read-only") {
        if (contains(path, "sync") || contains(path, "quorum")) {
            remark("treats it as /read-only");
        }
    } else if (contains(path, "leader") && check.route == primary) {
        remark("treats it as /primary: it fails on a standby leader");
    } else if (check.route == leader && version < Version{2, 0, 0}) {
        remark("passes it for any holder of the leader lock, even in a standby cluster");
    } else if (check.route == standby_leader && version < Version{2, 0, 0}) {
        remark("treats it as /leader in a cluster that is not a standby cluster");
    }
}

}  // namespace

/// `/liveness` and `/readiness` are health checks here.
bool is_api_call(std::string_view target, const Version& version) {
    const bool cuts_query = version >= Version{2, 0, 0};
    const auto part = first_part(cuts_query ? target.substr(0, target.find('?')) : target);
    const Capability* call = find_capability("GET", "/" + std::string(part));
    return call != nullptr && call->answers != "nothing" && !call->is_health_check() &&
           call->works_in(version);
}

/// Before 2.0.0 the query is a part of the path, so `/?lag=1` is an unknown path.
RoutedCheck route_health_check(std::string_view target, const Version& version) {
    RoutedCheck check;
    const auto mark = target.find('?');
    check.has_query = mark != std::string_view::npos;
    if (version < Version{2, 0, 0}) {
        const std::string_view path = target == "/" ? "/master" : target;
        check.route = route_before_2_0(path, version);
        if (check.has_query) {
            check.has_query = false;
            check.remarks.push_back(
                "Patroni " + to_string(version) +
                " treats the query as part of the path: its parameters are ignored");
        }
        add_remark(path, check, version);
        return check;
    }
    const std::string_view full = target.substr(0, mark);
    const std::string_view path = full == "/" ? "/primary" : full;
    const auto part = first_part(path);
    if (part == "liveness" || part == "readiness") {
        check.route = part == "liveness" ? liveness : readiness;
        return check;
    }
    check.route = route_since_2_0(path, version);
    add_remark(path, check, version);
    return check;
}

}  // namespace patroni::rest
