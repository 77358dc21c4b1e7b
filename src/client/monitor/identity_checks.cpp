#include "monitor/identity_checks.hpp"

#include "base/clock.hpp"
#include "base/logging.hpp"
#include "base/text.hpp"
#include "routing/selection.hpp"

#include <cstdint>
#include <utility>

namespace patroni::monitor {
namespace {

/// SQL returns a signed number, but Patroni reports the same bits without a sign.
std::string as_in_patroni(const std::string& system_identifier) {
    const auto number = parse_integer<std::int64_t>(system_identifier);
    return number ? std::to_string(static_cast<std::uint64_t>(*number)) : "";
}

Error wrong_server(const HostPort& postgres, std::string message) {
    return {
        .kind = ErrorKind::conflict, .message = std::move(message), .endpoint = postgres.text()};
}

}  // namespace

IdentityChecks::IdentityChecks(boost::asio::io_context& context,
                               std::shared_ptr<ClusterWatcher> watcher, Log log)
    : watcher_(std::move(watcher)), log_(std::move(log)), timer_(context) {
    owner_ = watcher_->dispatcher().add_owner(
        [this](const requests::Request&, const requests::Answer& answer) {
            if (std::holds_alternative<requests::NewContact>(answer)) {
                review();
            }
        });
}

void IdentityChecks::add(ConnectedServer server, Done done) {
    server.system_identifier = as_in_patroni(server.system_identifier);
    waiting_.push_back({std::move(server), steady_now(), std::move(done)});
    review();
}

void IdentityChecks::stop() {
    is_stopped_ = true;
    timer_.stop();
    watcher_->dispatcher().remove_owner(owner_);
}

void IdentityChecks::review() {
    const auto self = shared_from_this();  // A callback may destroy the Monitor.
    for (auto next = waiting_.begin(); next != waiting_.end() && !is_stopped_;) {
        const auto check = next++;
        if (auto result = judge(*check); result && !is_stopped_) {
            check->done(*std::move(result));
            waiting_.erase(check);
        }
    }
    if (!is_stopped_) {
        state_needs();
    }
}

/// Returns nullopt while the REST API must be queried.
std::optional<Result<void>> IdentityChecks::judge(Check& check) {
    const ConnectedServer& server = check.server;
    const auto found = watcher_->find_cluster(server.pool);
    WatchedCluster* cluster = found ? *found : nullptr;
    const auto now = cluster != nullptr ? cluster->live.topology() : nullptr;
    const TopologyMember* member = now ? routing::member_at(*now, server.postgres) : nullptr;
    if (member == nullptr) {
        return wrong_server(server.postgres, "the server has left the cluster. Run patctl status");
    }
    cluster->identities.keep_only_members(*now);
    const std::string identifier = cluster->system_identifier();
    const auto [kind, reason] =
        cluster->identities.judge({.scope = now->scope,
                                   .cluster_identifier = identifier,
                                   .server_identifier = server.system_identifier,
                                   .member = *member,
                                   .contact = watcher_->dispatcher().contacts().at(member->api),
                                   .connected_at = check.connected_at},
                                  steady_now());
    using enum IdentityRules::Verdict::Kind;
    if (kind == accepted) {
        return Result<void>();
    }
    if (kind == undecided) {
        check.api = *member->api;
        return std::nullopt;
    }
    const std::string refusal = "PostgreSQL at " + server.postgres.text() + " is not " +
                                shown_word(member->name) + " of " + in_quotes(now->scope) + ": " +
                                reason + ". It is not used. Check the address of that member";
    warn(refusal);
    watcher_->report_refused(server.pool, server.postgres, ErrorKind::conflict);
    return wrong_server(server.postgres, refusal);
}

void IdentityChecks::state_needs() {
    requests::Demand demand;
    for (const Check& check : waiting_) {
        demand.needs.push_back({.server = check.api, .since = check.connected_at});
    }
    watcher_->dispatcher().set_demand(owner_, std::move(demand));
    if (waiting_.empty()) {
        timer_.stop();
    } else {
        timer_.start(IdentityRules::due(waiting_.front().connected_at), [this] { review(); });
    }
}

/// A pool tries the same server again until the source has dropped it.
void IdentityChecks::warn(const std::string& message) {
    if (std::exchange(last_warning_, message) != message) {
        write_log(log_, LogLevel::warning, message);
    }
}

}  // namespace patroni::monitor
