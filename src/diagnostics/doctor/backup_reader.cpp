#include "doctor/backup_reader.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <map>
#include <thread>

namespace patroni::doctor {

std::vector<BaseBackup> read_base_backups(postgres::RowReader& reader) {
    constexpr int k_max_samples = 5;
    constexpr std::chrono::milliseconds k_interval{250};
    std::map<std::int64_t, std::uint64_t> first_bytes;  // By process.
    for (int sample = 1;; ++sample) {
        std::vector<BaseBackup> backups;
        for (const auto& row :
             reader.rows("SELECT pid, host(client_addr), backup_streamed, "
                         "phase = 'waiting for checkpoint to finish' "
                         "FROM pg_stat_progress_basebackup JOIN pg_stat_activity USING (pid) "
                         "WHERE client_addr IS NOT NULL",
                         4)) {
            const std::uint64_t bytes = postgres::size_of(row[2]);
            const auto first = first_bytes.try_emplace(postgres::integer_of(row[0]), bytes).first;
            backups.push_back({.client_address = postgres::text_of(row[1]),
                               .is_advancing = bytes > first->second || postgres::is_true(row[3])});
        }
        if (sample == k_max_samples || std::ranges::all_of(backups, &BaseBackup::is_advancing)) {
            return backups;
        }
        std::this_thread::sleep_for(k_interval);
    }
}

}  // namespace patroni::doctor
