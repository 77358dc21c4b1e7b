#include "base/text.hpp"
#include "doctor/host_reader.hpp"

#include <algorithm>
#include <sstream>

namespace patroni::doctor {
namespace {

/// `du` fails if a segment is removed meanwhile, but still prints the sum.
constexpr Script k_read_volumes{"volumes", R"sh(
data=$1
present "$data" || exit 0
put data df -Pk "$data/"
if present "$data/pg_wal"; then
    put wal df -Pk "$data/pg_wal/"
    put wal_size echo "$(du -sk "$data/pg_wal/" 2>/dev/null | cut -f 1)"
fi
for link in "$data"/pg_tblspc/*; do
    if present "$link"; then put "tablespace ${link##*/}" df -Pk "$link/"; fi
done)sh"};

constexpr std::uint64_t k_kilobyte = 1024;

/// Reads the second line of `df -Pk`.
std::optional<Volume> parse_volume(const std::string& table) {
    std::istringstream line(table.substr(table.find('\n') + 1));
    std::string device;
    std::uint64_t size = 0;
    std::uint64_t used = 0;
    std::uint64_t free = 0;
    std::string percentage;
    std::string mount_point;
    line >> device >> size >> used >> free >> percentage >> std::ws;
    if (!std::getline(line, mount_point)) {
        return std::nullopt;
    }
    return Volume{.mount_point = std::move(mount_point),
                  .bytes = (used + free) * k_kilobyte,
                  .free_bytes = free * k_kilobyte};
}

Volume& find_or_add(const Volume& volume, std::vector<Volume>& volumes) {
    const auto found = std::ranges::find(volumes, volume.mount_point, &Volume::mount_point);
    return found != volumes.end() ? *found : volumes.emplace_back(volume);
}

}  // namespace

Read<std::vector<Volume>> read_volumes(HostShell& shell, const HostFacts& host) {
    if (host.data.whole() == nullptr) {
        return host.data.failure();
    }
    const auto read = shell.facts(k_read_volumes, {host.config.seen()->data_directory()});
    if (read.whole() == nullptr) {
        return read.failure();
    }
    HostShell::Facts tables = *read.whole();
    const std::uint64_t wal_kilobytes =
        parse_integer<std::uint64_t>(tables["wal_size"]).value_or(0);
    tables.erase("wal_size");
    std::vector<Volume> volumes;
    for (const auto& [name, table] : tables) {
        const auto measured = parse_volume(table);
        if (!measured) {
            return {std::move(volumes), Gap{"the output of df was not understood"}};
        }
        Volume& volume = find_or_add(*measured, volumes);
        if (name == "data") {
            volume.contents.emplace_back("the data directory");
        } else if (name == "wal") {
            volume.contents.emplace_back("pg_wal");
            volume.wal_bytes = wal_kilobytes * k_kilobyte;
        } else if (volume.contents.empty()) {
            volume.contents.emplace_back("a tablespace");
        }
    }
    return volumes;
}

}  // namespace patroni::doctor
