#include "client_config/forgotten_clusters.hpp"

#include "base/wall_now.hpp"
#include "client_config/cache_files.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "codec/source_name.hpp"

#include <chrono>
#include <tuple>
#include <utility>

namespace patroni::client_config {
namespace {

/// The other processes drop the missing members of a cluster after one day.
constexpr std::chrono::days k_record_lifetime{2};

std::filesystem::path record_file(const std::filesystem::path& directory, Seeds source) {
    source.scope.clear();
    return directory / (codec::name_hash(codec::source_name(source)) + "-forgotten.json");
}

}  // namespace

roster::ForgottenClusters load_forgotten_clusters(const std::filesystem::path& directory,
                                                  const Seeds& source) {
    const Value document = read_cache_file(record_file(directory, source));
    const WallTime now = wall_now();
    roster::ForgottenClusters forgotten;
    for (const Value& row : codec::list_field(document, "forgotten")) {
        // A time from a wrong clock would hide a new cluster of that name.
        const auto at = codec::time_field(row, "at");
        if (at && *at <= now && now - *at < k_record_lifetime) {
            forgotten.emplace(codec::text_field(row, "scope"), *at);
        }
    }
    return forgotten;
}

void save_forgotten_cluster(const std::filesystem::path& directory, const Seeds& source,
                            const std::string& scope) {
    roster::ForgottenClusters forgotten = load_forgotten_clusters(directory, source);
    forgotten[scope] = wall_now();
    Value rows = Value::array();
    for (const auto& [name, at] : forgotten) {
        // With microseconds, because a cluster can be forgotten right after a response.
        rows.push_back(
            Value::object({{"scope", name}, {"at", Timestamp{.text = {}, .time = at}.iso()}}));
    }
    std::ignore = write_cache_file(record_file(directory, source),
                                   codec::to_json(Value::object({{"forgotten", std::move(rows)}})));
}

}  // namespace patroni::client_config
