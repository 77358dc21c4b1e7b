#include "base/clock.hpp"
#include "base/operation_of.hpp"
#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "discovery/discover.hpp"
#include "rest/member_api.hpp"
#include "topology/dcs_contact.hpp"

namespace patroni::discovery {
namespace {

constexpr std::chrono::milliseconds k_min_hang_time{500};

/// Used if the member is too old for `GET /cluster`, or the request failed.
Discovery from_status(const Origin& seed, const MemberStatus& status) {
    Discovery discovery;
    DiscoveredMember member;
    member.name = status.name;
    if (!status.scope.empty()) {
        member.scope = status.scope;
    }
    member.api = seed;
    discovery.members.push_back(std::move(member));
    discovery.seed = seed;
    const std::string rest =
        ", so only this member is known. For the others, list all members, or use the DCS or "
        "registrator as the source";
    if (!topology::has_cluster_route(status)) {
        discovery.problems.push_back(
            {"seed_without_cluster", seed.text(),
             "Patroni " + status.patroni_version +
                 " cannot list the other members (GET /cluster needs 1.6.1 or later)" + rest});
    } else {
        discovery.problems.push_back(
            {"seed_failed", seed.text(), "GET /cluster fails on this member" + rest});
    }
    return discovery;
}

class SeedQueries : public std::enable_shared_from_this<SeedQueries> {
public:
    SeedQueries(transport::HttpClient& http, Request request,
                Callback<void(Result<Discovery>)> done)
        : http_(http), request_(std::move(request)), done_(std::move(done)) {}

    void query_next() {
        // A dead seed must not use up the time of the others.
        const auto now = steady_now();
        const auto left = request_.seeds.endpoints.size() - index_;
        const auto share =
            (request_.deadline - now) / static_cast<std::chrono::steady_clock::rep>(left);
        call_ = rest::get_status(
            http_, access(index_, now + share * 2 / 3),
            [self = shared_from_this(), end = now + share](const Result<MemberStatus>& status) {
                self->on_status(status, end);
            });
    }

    void cancel() { call_.cancel(); }

private:
    rest::MemberAccess access(std::size_t seed, transport::SteadyTime deadline) const {
        return {.origin = request_.seeds.endpoints[seed],
                .tls = request_.member_tls,
                .deadlines = {.total = deadline},
                .budget = request_.member_budget,
                .by_our_clock = true,
                .is_polling = true};
    }

    bool is_without_dcs(const MemberStatus& status) const {
        const Value config = request_.roster->config_of(status.scope);
        return topology::has_lost_dcs(status, config, wall_now(), request_.is_repeated);
    }

    void on_status(const Result<MemberStatus>& status, transport::SteadyTime end_of_share) {
        const Origin& seed = request_.seeds.endpoints[index_];
        if (status && !topology::has_cluster_route(*status) && status->version) {
            return finish(from_status(seed, *status));
        }
        if (status && is_without_dcs(*status)) {
            is_dcs_lost_ = true;
            return on_failed(topology::cluster_not_requested(seed, *status, wall_now()));
        }
        if (status) {
            return get_cluster(index_, request_.deadline);
        }
        const Error& error = status.error();
        if (rest::is_unanswered(error) && !hung_seed_) {
            hung_seed_ = index_;
            hung_error_ = error;
        }
        if (error.http_status != 0 && error.delivery == Delivery::answered) {
            return get_cluster(index_, end_of_share);  // A proxy may forward only this path.
        }
        on_failed(error);
    }

    void get_cluster(std::size_t seed, transport::SteadyTime deadline) {
        call_ = rest::get_cluster(
            http_, access(seed, deadline),
            [self = shared_from_this(), seed](Result<rest::ClusterResponse> response) {
                self->on_cluster(self->request_.seeds.endpoints[seed], std::move(response));
            });
    }

    void on_cluster(const Origin& seed, Result<rest::ClusterResponse> response) {
        if (response && response->overview && response->overview->members.empty()) {
            response = no_member_listed(seed);
        }
        const bool is_hung_seed = index_ == request_.seeds.endpoints.size();
        if (is_hung_seed) {
            std::erase_if(problems_, [&](const Problem& one) { return one.where == seed.text(); });
        }
        if (response) {
            return finish(response->overview
                              ? members_of_overview(seed, std::move(*response->overview))
                              : from_status(seed, *response->status));
        }
        // The same request would block a thread of each other seed too.
        if (rest::is_unanswered(response.error())) {
            return fail(std::move(response).error());
        }
        if (is_hung_seed) {
            return fail(response.error().kind == ErrorKind::timeout ? hung_error_
                                                                    : response.error());
        }
        on_failed(std::move(response).error());
    }

    void on_failed(Error error) {
        const bool is_last = index_ + 1 == request_.seeds.endpoints.size();
        // `GET /patroni` waits for a hung PostgreSQL, but `GET /cluster` does not need it.
        const bool tries_hung_seed = is_last && hung_seed_ && !is_dcs_lost_ && !has_short_deadline_;
        if (error.kind == ErrorKind::cancelled || (is_last && !tries_hung_seed)) {
            return fail(std::move(error));
        }
        problems_.push_back(
            {"seed_failed", request_.seeds.endpoints[index_++].text(), error.message});
        tries_hung_seed ? get_cluster(*hung_seed_, request_.deadline) : query_next();
    }

    void fail(Error error) {
        if (!problems_.empty()) {
            error.message += " (also failed: " + earlier_problems() + ")";
        }
        done_(std::move(error));
    }

    void finish(Discovery discovery) {
        discovery.problems.insert(discovery.problems.begin(), problems_.begin(), problems_.end());
        done_(std::move(discovery));
    }

    /// For the message of the last error.
    std::string earlier_problems() const {
        return joined(problems_, "; ", [](const Problem& problem) {
            return problem.where + ": " + problem.message;
        });
    }

    transport::HttpClient& http_;
    Request request_;
    Callback<void(Result<Discovery>)> done_;
    /// A seed that is only slow may have lost its DCS, and the next attempt has more time.
    bool has_short_deadline_ =
        request_.is_repeated && request_.deadline - steady_now() < k_min_hang_time;
    std::size_t index_ = 0;
    std::optional<std::size_t>
        hung_seed_;  ///< The first one that did not respond to `GET /patroni`.
    Error hung_error_;
    bool is_dcs_lost_ = false;
    std::vector<Problem> problems_;
    Operation call_;
};

}  // namespace

Error no_member_listed(const Origin& seed) {
    return {.kind = ErrorKind::http_status,
            .message = "GET /cluster lists no member, not even the one that responds",
            .endpoint = seed.text(),
            .delivery = Delivery::answered};
}

Discovery members_of_overview(const Origin& seed, ClusterOverview overview) {
    Discovery discovery;
    for (const auto& published : overview.members) {
        DiscoveredMember member;
        if (!published.api || published.name != published.api->address.text()) {
            member.name = published.name;
        }
        member.scope = overview.scope;
        member.api = published.api;
        member.postgres = published.postgres;
        discovery.members.push_back(std::move(member));
    }
    sort_members(discovery);
    discovery.source = to_string(Seeds::Kind::api);
    discovery.seed = seed;
    discovery.seed_overview = std::move(overview);
    return discovery;
}

Operation read_seed_members(transport::HttpClient& http, const Request& request,
                            Callback<void(Result<Discovery>)> done) {
    auto queries = std::make_shared<SeedQueries>(http, request, std::move(done));
    queries->query_next();
    return operation_of(queries);
}

}  // namespace patroni::discovery
