#include "client/cluster_requests.hpp"

#include "rest/member_api.hpp"
#include "rest/member_caller.hpp"

#include <patroni/capability.hpp>

#include <algorithm>
#include <chrono>

namespace patroni {
namespace {

/// Parts of the time that is left.
constexpr int k_overview_percent = 90;
constexpr int k_detail_percent = 50;
/// An older early response is not used: the leader can change while a hung member delays the round.
constexpr std::chrono::seconds k_max_early_age{1};
/// The candidates for `GET /cluster` share the time. In a large cluster, an equal share would be
/// too short for any of them.
constexpr std::size_t k_max_shares = 3;

}  // namespace

template <class T>
Callback<void(Result<T>)> ClusterRequests::Early<T>::receiver() {
    return [this](Result<T> response) {
        if (done) {
            std::exchange(done, nullptr)(std::move(response));
        } else {
            result = std::move(response);
            received_at = std::chrono::steady_clock::now();
        }
    };
}

template <class T>
bool ClusterRequests::Early<T>::is_recent() const {
    return !result || std::chrono::steady_clock::now() - received_at < k_max_early_age;
}

template <class T>
void ClusterRequests::Early<T>::then(Callback<void(Result<T>)> callback) {
    if (result) {
        callback(*std::move(result));
    } else {
        done = std::move(callback);
    }
}

ClusterRequests::ClusterRequests(transport::HttpClient& http, const MemberPoll& members,
                                 transport::SteadyTime deadline, bool wants_config)
    : http_(http), members_(members), deadline_(deadline), wants_config_(wants_config) {}

void ClusterRequests::cancel() {
    is_cancelled_ = true;
    for (auto& operation : operations_) {
        operation.cancel();
    }
}

bool ClusterRequests::has_overview(std::size_t member) const {
    const auto& status = members_.observations()[member].answer;
    return status && status->version &&
           find_capability("GET", "/cluster")->works_in(*status->version);
}

void ClusterRequests::on_observation(std::size_t member) {
    const Discovery& discovery = members_.discovery();
    const auto identity =
        is_cancelled_ || !discovery.clusters.empty() ? std::nullopt : identity_of(member);
    if (!identity || !has_overview(member)) {
        return;
    }
    const auto [entry, is_first] = early_.try_emplace(*identity, EarlyRequests{member});
    EarlyRequests& early = entry->second;
    if (is_first || early.overview || early.config) {
        return;
    }
    if (!discovery.seed_overview) {
        send_overview(early.first_member, discovery.members.size(),
                      early.overview.emplace().receiver());
    }
    if (wants_config_) {
        // Patroni responds from its cached copy of the DCS. Without one it reads the DCS, which can
        // hang. So the limit is short, and get_config then uses another member.
        const auto limit = std::chrono::steady_clock::now() + std::chrono::milliseconds(100) +
                           4 * members_.observations()[member].round_trip;
        send<GetConfig>(member, std::min(limit, deadline_for(member, k_detail_percent / 2)),
                        early.config.emplace().receiver());
    }
}

void ClusterRequests::get_overview(std::size_t member, std::size_t candidates,
                                   Callback<void(Result<ClusterOverview>)> done) {
    EarlyRequests* early = find_early(member);
    if (early != nullptr && early->overview && early->overview->is_recent() &&
        early->first_member == member) {
        return early->overview->then(std::move(done));
    }
    send_overview(member, candidates, std::move(done));
}

void ClusterRequests::get_config(std::size_t member, Callback<void(Result<Value>)> done) {
    EarlyRequests* early = find_early(member);
    if (early == nullptr || !early->config || !early->config->is_recent()) {
        return send<GetConfig>(member, deadline_for(member, k_detail_percent), std::move(done));
    }
    early->config->then([this, member, done = std::move(done)](Result<Value> config) mutable {
        if (config || is_cancelled_) {
            return done(std::move(config));
        }
        send<GetConfig>(member, deadline_for(member, k_detail_percent), std::move(done));
    });
}

void ClusterRequests::get_history(std::size_t member, Callback<void(Result<History>)> done) {
    send<GetHistory>(member, deadline_for(member, k_detail_percent), std::move(done));
}

/// Returns nullopt if the member's cluster is known only after all members have responded.
std::optional<ClusterRequests::Identity> ClusterRequests::identity_of(std::size_t member) const {
    const auto& status = members_.observations()[member].answer;
    if (!status || !status->system_identifier) {
        return std::nullopt;
    }
    return Identity(members_.discovery().members[member].scope.value_or(status->scope),
                    *status->system_identifier);
}

ClusterRequests::EarlyRequests* ClusterRequests::find_early(std::size_t member) {
    const auto identity = identity_of(member);
    const auto found = identity ? early_.find(*identity) : early_.end();
    return found == early_.end() ? nullptr : &found->second;
}

/// A slow member gets more than `percent` of the time: twice as long as its `GET /patroni` took.
transport::SteadyTime ClusterRequests::deadline_for(std::size_t member, int percent) const {
    const auto expected =
        std::chrono::steady_clock::now() + 2 * members_.observations()[member].round_trip;
    return std::max(part_of(deadline_, percent),
                    std::min(expected, part_of(deadline_, k_overview_percent)));
}

void ClusterRequests::send_overview(std::size_t member, std::size_t candidates,
                                    Callback<void(Result<ClusterOverview>)> done) {
    const int percent = k_overview_percent / static_cast<int>(std::min(candidates, k_max_shares));
    operations_.push_back(
        rest::get_cluster(http_, members_.access(member, deadline_for(member, percent)),
                          [owner = owner_.lock(),
                           done = std::move(done)](Result<rest::ClusterResponse> response) mutable {
                              done(rest::overview_of(std::move(response)));
                          }));
}

template <class Request>
void ClusterRequests::send(std::size_t member, transport::SteadyTime deadline,
                           Callback<void(Result<typename Request::Data>)> done) {
    rest::MemberCaller caller(http_, members_.access(member, deadline_));
    operations_.push_back(caller.start(Request{}, deadline,
                                       [owner = owner_.lock(), done = std::move(done)](
                                           Result<Reply<typename Request::Data>> reply) mutable {
                                           if (!reply) {
                                               return done(std::move(reply).error());
                                           }
                                           done(std::move(reply->data));
                                       }));
}

}  // namespace patroni
