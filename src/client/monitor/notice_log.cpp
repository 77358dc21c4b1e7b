#include "monitor/notice_log.hpp"

#include "base/logging.hpp"
#include "base/never_destroyed.hpp"
#include "transport/no_fork.hpp"

#include <mutex>
#include <set>

namespace patroni::monitor {
namespace {

constexpr int k_max_pending_notices = 10'000;

struct NoticeRoutes {
    std::mutex mutex;
    std::set<const void*> existing;
};

void with_notice_routes(const std::function<void(std::set<const void*>&)>& work) {
    const transport::NoFork no_fork;
    static NeverDestroyed<NoticeRoutes> routes;
    const std::lock_guard lock(routes.value.mutex);
    work(routes.value.existing);
}

/// libpq also passes an error as a notice if it arrives between two statements.
LogLevel level_of(const Notice& notice) {
    const std::string& severity = notice.severity.raw();
    if (severity == "DEBUG") {
        return LogLevel::debug;
    }
    const bool is_info = severity == "NOTICE" || severity == "INFO" || severity == "LOG";
    return is_info ? LogLevel::info : LogLevel::warning;
}

}  // namespace

bool NoticeLog::admit(const Notice& notice) {
    if (!log_.is_enabled(level_of(notice))) {
        return false;
    }
    if (pending_ >= k_max_pending_notices) {
        ++dropped_;
        return false;
    }
    ++pending_;
    return true;
}

void NoticeLog::write(const std::string& server, const Notice& notice) {
    if (--pending_ == 0 && dropped_ != 0) {
        write_log(log_, LogLevel::warning,
                  std::to_string(dropped_.exchange(0)) +
                      " notices of PostgreSQL were dropped, because the log is too slow. Raise "
                      "client_min_messages");
    }
    // Each session gets the notice about a shutdown or crash. Any other belongs to one statement.
    const std::string& sqlstate = notice.sqlstate.raw();
    const bool is_repeated = sqlstate.starts_with("57P") && !causes_.begins(server, sqlstate);
    write_log(
        log_, is_repeated ? LogLevel::debug : level_of(notice),
        "PostgreSQL on " + UntrustedText(server) + ": " + notice.severity + ": " + notice.message);
}

NoticeRoute::NoticeRoute(std::function<void(Notice)> receive) : receive_(std::move(receive)) {
    with_notice_routes([this](auto& routes) { routes.insert(this); });
}

NoticeRoute::~NoticeRoute() {
    with_notice_routes([this](auto& routes) { routes.erase(this); });
}

void NoticeRoute::deliver(const void* key, Notice notice) {
    with_notice_routes([&](const auto& routes) {
        if (routes.contains(key)) {
            static_cast<const NoticeRoute*>(key)->receive_(std::move(notice));
        }
    });
}

}  // namespace patroni::monitor
