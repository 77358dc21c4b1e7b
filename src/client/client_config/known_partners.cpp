#include "client_config/known_partners.hpp"

#include "client_config/cache_files.hpp"
#include "codec/json.hpp"
#include "codec/partnerships.hpp"
#include "codec/source_name.hpp"

#include <tuple>

namespace patroni::client_config {
namespace {

constexpr const char* k_file_name = "partners.json";

void write(const std::vector<Partnership>& partnerships, const Environment& environment) {
    if (const auto directory = cache_directory(environment)) {
        std::ignore = write_cache_file(*directory / k_file_name,
                                       codec::to_json(codec::rows_of(partnerships)));
    }
}

}  // namespace

std::vector<Partnership> load_partnerships(const Environment& environment) {
    const auto directory = cache_directory(environment);
    return codec::partnerships_of(directory ? read_cache_file(*directory / k_file_name) : Value());
}

void save_partnerships(const std::vector<Partnership>& seen, const Environment& environment) {
    if (seen.empty()) {
        return;
    }
    const auto stored = load_partnerships(environment);
    auto all = stored;
    for (const Partnership& partnership : seen) {
        codec::add_partnership(all, partnership);
    }
    if (all != stored) {
        write(all, environment);
    }
}

bool forget_partner(const std::string& scope, const ClusterStatus& cluster, const Seeds& source,
                    const Environment& environment) {
    auto all = load_partnerships(environment);
    if (!codec::remove_partner(all, cluster, codec::source_of_site(source), scope)) {
        return false;
    }
    write(all, environment);
    return true;
}

}  // namespace patroni::client_config
