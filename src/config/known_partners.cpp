#include "config/known_partners.hpp"

#include "codec/partnerships.hpp"
#include "config/cache_files.hpp"

namespace patroni::config {
namespace {

constexpr const char* k_file_name = "partners.json";

void write(const std::vector<Partnership>& partnerships, const Environment& environment) {
    if (const auto directory = cache_directory(environment)) {
        write_cache_file(*directory / k_file_name, codec::rows_of(partnerships));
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

void forget_partnership(const Partnership& ended, const Environment& environment) {
    auto all = load_partnerships(environment);
    std::erase_if(all, [&](const Partnership& one) { return codec::has_same_sites(one, ended); });
    write(all, environment);
}

}  // namespace patroni::config
