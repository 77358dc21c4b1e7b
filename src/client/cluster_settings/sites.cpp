#include "cluster_settings/sites.hpp"

#include "base/text.hpp"
#include "cluster_settings/setting_value.hpp"

namespace patroni::cluster_settings {

std::string site_in(const Value& document, std::string_view key) {
    const Value* site = document.find(key);
    return site != nullptr && is_set(site) ? scalar_text(*site) : std::string();
}

bool allows_standby_site(const Value& cross_site, std::string_view primary_site,
                         std::string_view replica_site) {
    if (primary_site.empty()) {
        return true;
    }
    const std::string mode = to_lower(scalar_text(cross_site));
    if (mode == "local_only") {
        return replica_site == primary_site;
    }
    if (mode == "remote_only") {
        return !replica_site.empty() && replica_site != primary_site;
    }
    return !replica_site.empty() || (mode != "prefer_local" && mode != "prefer_remote");
}

}  // namespace patroni::cluster_settings
