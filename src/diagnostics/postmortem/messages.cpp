#include "postmortem/messages.hpp"

#include <algorithm>
#include <array>
#include <cstring>
#include <vector>

namespace patroni::postmortem {
namespace {

constexpr Writer k_info = Writer::patroni_info;
constexpr Writer k_warning = Writer::patroni_warning;
constexpr Writer k_postgres = Writer::postgres;

// Patroni wrote "i" for "I" until 2.0, and "master" for "primary" until 2.1.
constexpr auto k_messages = std::to_array<Message>({
    {"Lock owner: ", k_info, Kind::sees_lock},
    {"no action. I am ", k_info, Kind::follows},
    {"i am the leader with the lock", k_info, Kind::leads},
    {"acquired session lock as a leader", k_info, Kind::leads},
    {"i am the standby leader with", k_info, Kind::in_standby_cluster},
    {"i am following a standby leader", k_info, Kind::in_standby_cluster},
    {"promoted self to a standby leader", k_info, Kind::in_standby_cluster},
    {"starting as a standby leader", k_info, Kind::in_standby_cluster},
    {"bootstrap a new standby leader", k_info, Kind::in_standby_cluster},
    {"waiting for standby_leader", k_info, Kind::in_standby_cluster},
    {"demoting to a standby cluster", k_info, Kind::in_standby_cluster},
    {"the old known standby leader", k_info, Kind::in_standby_cluster},
    {"cannot be a real ", k_info, Kind::in_standby_cluster},
    {"Local timeline=", k_info, Kind::on_timeline},
    {"primary_timeline=", k_info, Kind::leader_timeline},
    {"master_timeline=", k_info, Kind::leader_timeline},

    {"following new leader after trying", k_info, Kind::lock_free},
    {"wal position moved since last heart beat", k_info, Kind::lock_free},
    {"following a different leader because", k_info, Kind::declines},
    {"My wal position exceeds maximum", k_info, Kind::lags},
    {"PAUSE: removed leader lock", k_info, Kind::paused},
    {"bootstrap a new cluster", k_info, Kind::bootstraps},
    {"waiting for leader to bootstrap", k_info, Kind::bootstraps},
    {"initialized a new cluster", k_info, Kind::bootstraps},
    {"failed to acquire initialize lock", k_info, Kind::bootstraps},
    {"Got response from ", k_info, Kind::api_responds},
    {"Request failed to ", k_warning, Kind::api_unreachable},
    {"promoted self to leader", k_info, Kind::promoted},
    {"Releasing the leader key voluntarily because the pre-promote", k_warning,
     Kind::promotion_cancelled},

    {"received switchover request", k_info, Kind::switchover_request},
    {"Manual scheduled ", k_info, Kind::switchover_request},
    {"received failover request", k_info, Kind::failover_request},
    {"failover key after acquiring", k_info, Kind::honors_request},
    {"switchover: to ", k_info, Kind::honors_request},
    {"manual failover: to ", k_info, Kind::honors_request},
    {"updated leader lock during restart", k_info, Kind::restarts},

    {"switchover: demot", k_info, Kind::switchover},
    {"manual failover: demot", k_info, Kind::manual_failover},
    {"Demoting self (graceful)", k_info, Kind::demotes_on_request},
    {"Demoting self (demote-cluster)", k_info, Kind::demotes_cluster},
    {"Demoting self (offline)", k_info, Kind::demotes_without_dcs},
    {"demoting self because DCS is not", k_info, Kind::demotes_without_dcs},
    {"demoted self because DCS is not", k_info, Kind::demoted_without_dcs},
    {"failed to update leader lock", k_warning, Kind::lock_not_renewed},
    {"Demoting self (immediate-nolock)", k_info, Kind::demotes_without_lock},
    {"demoting self because I ", k_info, Kind::demotes_without_lock},
    {"demoting self because i ", k_info, Kind::demotes_without_lock},
    {"demoted self after trying", k_info, Kind::demotes_without_lock},
    {"Demoting self (immediate)", k_info, Kind::demotes_otherwise},
    {"Demoting self because ", k_info, Kind::demotes_otherwise},
    {"starting after demotion", k_info, Kind::demotes_otherwise},
    {"released leader key voluntarily", k_info, Kind::demotes_otherwise},

    {"Request to server ", k_warning, Kind::dcs_error},
    {"Failed to get list of machines", k_warning, Kind::dcs_error},
    {"Retrying (Retry(", k_warning, Kind::dcs_error},
    {"Connection dropped: ", k_warning, Kind::dcs_error},
    {"ERROR: refresh_session", k_warning, Kind::dcs_error},
    {"ERROR: get_cluster", k_warning, Kind::dcs_error},
    {"Exceeded retry deadline", k_warning, Kind::dcs_error},
    {"Error communicating with DCS", k_warning, Kind::dcs_lost},
    {"because failsafe mode is enabled", k_info, Kind::failsafe_holds},

    {"thread_stack_size = ", k_info, Kind::patroni_start},
    {"No PostgreSQL configuration items changed", k_info, Kind::config_loaded},
    {"Reloading PostgreSQL configuration", k_info, Kind::reloads},
    {"Assigning synchronous standby status", k_info, Kind::uses_synchronous_mode},
    {"Assigning synchronous_standby_names", k_info, Kind::uses_synchronous_mode},
    {"Setting synchronous replication to", k_info, Kind::uses_synchronous_mode},
    {"second timeout, timing slack", k_info, Kind::uses_watchdog},
    {"Postgresql is not stopped due paused", k_info, Kind::leaves_postgres},
    {"Postgresql is not running", k_warning, Kind::postgres_down},
    {"Failed to determine PostgreSQL state", k_warning, Kind::postgres_silent},
    {"postmaster pid=", k_info, Kind::starts_postgres},
    {"failing to start postgres", k_info, Kind::start_failed},
    {"failed to start postgres", k_info, Kind::start_failed},
    {"doing crash recovery in a single user mode", k_info, Kind::recovers},
    {"running pg_rewind from ", k_info, Kind::rewinding},
    {"pg_rewind exit code=0", k_info, Kind::rewound},
    {"no rewind required", k_info, Kind::rewind_needless},
    {"remove_data_directory_on_", k_warning, Kind::removes_diverged},
    {"reinitializing due to diverged timelines", k_info, Kind::removes_diverged},
    {"Removing data directory", k_info, Kind::removes_data},
    {"replica has been created using", k_info, Kind::copied},

    {"systemd[1]: ", Writer::systemd, Kind::patroni_stop},
    {"systemd: Started", Writer::systemd, Kind::patroni_stop},  // Some syslogs have no pid.
    {"systemd: Stopping", Writer::systemd, Kind::patroni_stop},
    {"systemd: patroni", Writer::systemd, Kind::patroni_stop},

    {"database system is ready to accept connections", k_postgres, Kind::ready},
    {"entering standby mode", k_postgres, Kind::standby},
    {"received promote request", k_postgres, Kind::promoting},
    {"redo is not required", k_postgres, Kind::without_redo},
    {"selected new timeline ID: ", k_postgres, Kind::selects_timeline},
    {"received fast shutdown request", k_postgres, Kind::shutdown},
    {"received smart shutdown request", k_postgres, Kind::shutdown},
    {"received immediate shutdown request", k_postgres, Kind::halt},
    {"database system is shut down", k_postgres, Kind::shut_down},
    {"terminating connection due to unexpected postmaster exit", k_postgres, Kind::crash},
    {"terminating any other active server processes", k_postgres, Kind::crash},
    {"could not write to file ", k_postgres, Kind::disk_full},
    {"could not write to log file ", k_postgres, Kind::disk_full},
    {"could not create file ", k_postgres, Kind::disk_full},
    {"could not fsync file ", k_postgres, Kind::disk_full},
    {"database system was shut down at", k_postgres, Kind::was_shut_down},
    {"database system was interrupted", k_postgres, Kind::interrupted},
    {"database system was not properly shut down", k_postgres, Kind::unclean},
    {"completed backup recovery", k_postgres, Kind::restored},
    {"last completed transaction was at log time", k_postgres, Kind::last_commit},
    {"could not send end-of-streaming message", k_postgres, Kind::stream_ended},
    {"could not receive data from WAL stream", k_postgres, Kind::stream_broken},
    {"started streaming WAL from primary", k_postgres, Kind::streaming},
    {"new target timeline is ", k_postgres, Kind::new_timeline},
    {"new timeline ", k_postgres, Kind::diverged},
    {"received SIGHUP, reloading", k_postgres, Kind::reloaded},
});

/// Searches all messages at the same time (Wu and Manber). The last four bytes of a window tell how
/// far it can move, so most bytes of a line are never read.
class MessageSearch {
public:
    MessageSearch() {
        shifts_.fill(k_window - k_block + 1);
        for (const Message& message : k_messages) {
            for (std::size_t end = k_block; end <= k_window; ++end) {
                std::uint8_t& shift = shifts_[hash(message.text, end)];
                shift = std::min(shift, static_cast<std::uint8_t>(k_window - end));
            }
            by_first_byte_[static_cast<unsigned char>(message.text.front())].push_back(&message);
        }
    }

    const Message* find(std::string_view line) const {
        for (std::size_t end = k_window; end <= line.size();) {
            const std::uint8_t shift = shifts_[hash(line, end)];
            if (shift > 0) {
                end += shift;
                continue;
            }
            const std::string_view rest = line.substr(end - k_window);
            for (const Message* message :
                 by_first_byte_[static_cast<unsigned char>(rest.front())]) {
                if (rest.starts_with(message->text)) {
                    return message;
                }
            }
            ++end;
        }
        return nullptr;
    }

private:
    static constexpr std::size_t k_window = 12;
    static constexpr std::size_t k_block = sizeof(std::uint32_t);
    static_assert(std::ranges::all_of(k_messages, [](const Message& one) {
        return one.text.size() >= k_window;
    }));

    static std::uint16_t hash(std::string_view text, std::size_t end) {
        std::uint32_t block = 0;
        std::memcpy(&block, text.data() + end - k_block, k_block);
        return static_cast<std::uint16_t>((block * 2654435761U) >> 18U);
    }

    std::array<std::uint8_t, std::size_t{1} << 14U> shifts_ = {};
    std::array<std::vector<const Message*>, 256> by_first_byte_;
};

}  // namespace

Program program_of(Writer writer) {
    if (writer == Writer::postgres) {
        return Program::postgres;
    }
    return writer == Writer::systemd ? Program::systemd : Program::patroni;
}

std::span<const Message> messages() {
    return k_messages;
}

const Message* find_message(std::string_view line) {
    static const MessageSearch search;
    return search.find(line);
}

}  // namespace patroni::postmortem
