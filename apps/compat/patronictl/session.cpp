#include "patronictl/session.hpp"

#include "base/text.hpp"
#include "change_steps/member_reader.hpp"
#include "codec/seeds_url.hpp"
#include "patronictl/mapped_members.hpp"
#include "patronictl/rest_view.hpp"
#include "python/python_text.hpp"

#include <algorithm>
#include <array>
#include <cstdio>
#include <ctime>
#include <utility>

namespace patronictl {
namespace {

using patroni::ErrorKind;

/// Pause between two attempts to read the DCS, as in Patroni.
constexpr auto k_retry_pause = std::chrono::seconds(5);
constexpr std::chrono::seconds k_limit{600};
/// Users of patctl see that the DCS is down and can use another source.
constexpr std::chrono::seconds k_patctl_limit{5};

/// For how long the original tries to reach its DCS. With etcd, it never gives up.
std::optional<std::chrono::seconds> patience_with(patroni::Seeds::Kind kind) {
    using enum patroni::Seeds::Kind;
    if (kind == etcd2 || kind == etcd3) {
        return std::nullopt;
    }
    return std::chrono::seconds(kind == zookeeper ? 16 : 11);
}

int level_number(std::string_view name) {
    constexpr std::array<std::pair<std::string_view, int>, 8> levels{{{"CRITICAL", 50},
                                                                      {"FATAL", 50},
                                                                      {"ERROR", 40},
                                                                      {"WARNING", 30},
                                                                      {"WARN", 30},
                                                                      {"INFO", 20},
                                                                      {"DEBUG", 10},
                                                                      {"NOTSET", 0}}};
    for (const auto& [word, number] : levels) {
        if (word == name) {
            return number;
        }
    }
    return -1;
}

std::string local_time_text(std::chrono::system_clock::time_point now) {
    const std::time_t seconds = std::chrono::system_clock::to_time_t(now);
    std::tm parts{};
    localtime_r(&seconds, &parts);
    char text[32];
    std::strftime(text, sizeof text, "%Y-%m-%d %H:%M:%S", &parts);
    return text;
}

std::string fraction(std::chrono::system_clock::time_point now, int digits) {
    const auto since = now.time_since_epoch() % std::chrono::seconds(1);
    char text[16];
    std::snprintf(text, sizeof text, "%06d",
                  static_cast<int>(std::chrono::floor<std::chrono::microseconds>(since).count()));
    return std::string(text).substr(0, static_cast<std::size_t>(digits));
}

/// True for errors that can be temporary. A refused password is permanent.
bool may_come_back(ErrorKind kind) {
    switch (kind) {
        case ErrorKind::resolve:
        case ErrorKind::connect_refused:
        case ErrorKind::unreachable:
        case ErrorKind::timeout:
        case ErrorKind::reset:
            return true;
        default:
            return false;
    }
}

/// The path above the groups of a Citus cluster, from the path of group 0.
std::string above_groups(const std::string& path) {
    return path.substr(0, path.size() - 2);
}

}  // namespace

bool is_log_level(std::string_view name) {
    return level_number(name) >= 0;
}

Session::Session(const Streams& streams, patroni::client_config::Settings settings,
                 std::string_view log_level, ClusterReader clusters,
                 std::optional<std::chrono::milliseconds> limit)
    : streams_(streams),
      limit_begins_(streams.now()),
      limit_(limit),
      settings_(std::move(settings)),
      log_level_(level_number(log_level)),
      clusters_(std::move(clusters)) {
    citus_ = configured_group().has_value();
    // The time limit is for servers, so it restarts after each wait for the user.
    streams_.read_line = outside_limit(streams.read_line);
    streams_.read_all = outside_limit(streams.read_all);
    streams_.ask_hidden = outside_limit(streams.ask_hidden);
    streams_.sleep = outside_limit(streams.sleep);
    if (!clusters_) {
        clusters_ = [this](const std::string& path, std::optional<int> group, bool all_groups) {
            if (!has_store()) {
                return read_members(path);
            }
            return view_of(store().snapshot(path, store_timeout()), path, group, all_groups);
        };
    }
}

Session::~Session() = default;

template <class Answer, class... Arguments>
std::function<Answer(Arguments...)> Session::outside_limit(
    std::function<Answer(Arguments...)> wait) {
    return [this, wait = std::move(wait)](Arguments... arguments) {
        const std::shared_ptr<void> behind(nullptr, [this](void*) { begin_limit(); });
        return wait(std::move(arguments)...);
    };
}

void Session::begin_limit() {
    limit_begins_ = streams_.now();
}

std::string Session::scope(const Parsed& parsed) const {
    if (auto typed = parsed.text("cluster_name")) {
        return std::move(*typed);
    }
    const auto* configured = config().find("scope");
    if (configured != nullptr && !configured->is_null()) {
        return python::str(*configured);  // `scope: 12` is the cluster "12".
    }
    if (is_patctl()) {
        needed(settings_.store);  // An unreadable configuration is the better reason.
    }
    throw Fail(
        "No cluster name was given: neither as an argument nor as scope in the configuration");
}

std::optional<int> Session::group(const Parsed& parsed) {
    return integer_of(parsed, "group");
}

std::optional<int> Session::configured_group() const {
    const auto* configured = config().find("citus.group");
    const auto* number = configured == nullptr ? nullptr : configured->if_int();
    return number == nullptr ? std::nullopt : std::optional(static_cast<int>(*number));
}

std::optional<int> Session::group_or_configured(const Parsed& parsed) const {
    const auto typed = group(parsed);
    return typed ? typed : configured_group();
}

const patroni::client_config::MemberSettings& Session::members() const {
    const auto& members = needed(settings_.members);
    for (const auto& warning : members.warnings) {
        warn(warning);
    }
    return members;
}

bool Session::has_store() const {
    return !settings_.store || is_store(settings_.store->seeds.kind);
}

DcsCluster Session::read_members(const std::string& path) const {
    if (citus_) {
        throw Fail(
            "The groups of a Citus cluster cannot be read with Raft. Use patctl with the URL of a "
            "member");
    }
    const patroni::MemberOptions options{.tls = needed(settings_.members).tls};
    const patroni::Cluster seen =
        read_from_members(seeds(), std::make_shared<patroni::TaskContainers>(), options,
                          scope_of(path), std::min(time_left(), patroni::k_members_timeout));
    return view_of_members(seen, path, options, /*needs_config=*/true);
}

patroni::Store& Session::store() {
    if (!store_) {
        // Commands that do not use the DCS do not print its warnings.
        for (const auto& doubt : config().warnings()) {
            warn(doubt);
        }
        for (const auto& warning : needed(settings_.store).warnings) {
            warn(warning);
        }
        try {
            store_ =
                std::make_unique<patroni::Store>(seeds(), patroni::StoreOptions{.writable = true});
        } catch (const patroni::Failure& failure) {
            throw Fail(to_line(failure.error()));
        }
    }
    return *store_;
}

std::string Session::path(std::string_view scope, std::optional<int> group) const {
    std::string name_space = "service";
    if (settings_.store && settings_.store->seeds.kind == patroni::Seeds::Kind::kubernetes) {
        name_space = seeds().name_space;
    } else if (const auto* configured = config().find("namespace");
               configured != nullptr && !configured->is_null()) {
        if (configured->if_string() == nullptr) {
            throw Fail("namespace in the configuration is no text");  // Also if it is empty.
        }
        name_space = *configured->if_string();
    }
    std::string path = "/" + name_space + "/";
    path += scope;
    // Repeated slashes are merged, but not those after the cluster name.
    path.erase(
        std::unique(path.begin(), path.end(), [](char a, char b) { return a == '/' && b == '/'; }),
        path.end());
    path += "/";
    if (!group && citus_) {
        group = configured_group().value_or(0);
    }
    return group ? path + std::to_string(*group) + "/" : path;
}

std::chrono::milliseconds Session::time_left() const {
    std::chrono::duration<double> limit = is_patctl() ? k_patctl_limit : k_limit;
    if (limit_) {
        limit = *limit_;
    } else if (const auto text = streams_.environment.set("PATRONICTL_TIMEOUT")) {
        const auto number = python::parse_float(*text);
        constexpr double longest = 30.0 * 24 * 3600;
        if (!number || !(*number > 0) || *number > longest) {
            throw Fail("PATRONICTL_TIMEOUT must be a number of seconds, not '" +
                       patroni::shown_word(*text) + "'");
        }
        limit = std::chrono::duration<double>(*number);
    }
    const auto left = limit - (streams_.now() - limit_begins_);
    return std::max(std::chrono::milliseconds(1),
                    std::chrono::duration_cast<std::chrono::milliseconds>(left));
}

std::chrono::milliseconds Session::store_timeout() const {
    return std::min(time_left(), patroni::Store::default_timeout);
}

patroni::ClusterName Session::resolve(std::string_view name, std::optional<int> group) const {
    patroni::ClusterName parsed = patroni::ClusterName::parse(name);
    if (is_patctl() && parsed.group) {
        return parsed;
    }
    return {std::string(name), group};
}

/// patronictl needs a `citus` section or `--group`. patctl also recognizes Citus by its keys.
DcsCluster Session::read_cluster(std::string_view scope, std::optional<int> group) {
    if (!is_patctl()) {
        return read_keys(scope, group);
    }
    const patroni::ClusterName name = resolve(scope, group);
    citus_ = configured_group().has_value();
    DcsCluster cluster = read_keys(name.scope, name.group);
    if (citus_ || !cluster.members.empty() || !cluster.holds_groups()) {
        return cluster;
    }
    citus_ = true;
    return read_keys(name.scope, name.group);
}

bool Session::may_retry_read() const {
    const bool has_own_limit = is_patctl() || streams_.environment.set("PATRONICTL_TIMEOUT");
    const auto patience = has_own_limit || !settings_.store
                              ? std::nullopt
                              : patience_with(settings_.store->seeds.kind);
    return time_left() > k_retry_pause &&
           (!patience || streams_.now() - limit_begins_ + k_retry_pause <= *patience);
}

DcsCluster Session::read_keys(std::string_view scope, std::optional<int> group) {
    if (settings_.store) {
        set_namespace_from_scope(settings_.store->seeds, scope);
    }
    citus_ = citus_ || group.has_value();
    const bool all_groups = citus_ && !group;
    // For all groups, the path above them.
    const std::string prefix = all_groups ? above_groups(path(scope, 0)) : path(scope, group);
    while (true) {
        try {
            DcsCluster cluster = clusters_(prefix, group, all_groups);
            if (is_patctl() && settings_.store) {
                map_members(seeds(), std::string(scope), cluster);
            }
            read_once_ = true;
            return cluster;
        } catch (const patroni::Failure& failure) {
            // After one successful read, a failing read has already been retried for ten seconds.
            if (read_once_ || !may_come_back(failure.error().kind)) {
                throw Fail(to_line(failure.error()));
            }
            log("ERROR", "The DCS cannot be read: " + to_line(failure.error()));
            if (!may_retry_read()) {
                throw Fail((failure.error().kind == patroni::ErrorKind::timeout
                                ? "The store did not answer in time (" +
                                      std::string(is_patctl() ? "--timeout SECONDS"
                                                              : "PATRONICTL_TIMEOUT=SECONDS") +
                                      "): "
                                : "The DCS cannot be read: ") +
                           to_line(failure.error()));
            }
            log("INFO", "waiting on DCS");
            const auto begun = limit_begins_;  // This pause counts against the limit.
            streams_.sleep(k_retry_pause);
            limit_begins_ = begun;
        }
    }
}

void Session::echo(std::string_view line) const {
    streams_.out(std::string(line) + "\n");
}

void Session::log(std::string_view level, std::string_view message) const {
    if (level_number(level) < log_level_) {
        return;
    }
    const auto now = streams_.now();
    streams_.err(local_time_text(now) + "," + fraction(now, 3) + " - " + std::string(level) +
                 " - " + std::string(message) + "\n");
}

std::string Session::timestamp(int digits) const {
    const auto now = streams_.now();
    return digits == 0 ? local_time_text(now) : local_time_text(now) + "." + fraction(now, digits);
}

}  // namespace patronictl
