#include "codec/partnerships.hpp"

#include "base/redirect.hpp"
#include "codec/document_values.hpp"
#include "codec/fields.hpp"

#include <algorithm>
#include <utility>

namespace patroni::codec {
namespace {

constexpr std::size_t k_max_partnerships = 1000;

/// A site can be read without its source, and its members can be gone.
void fill_gaps(Site& site, const Partnership& earlier) {
    const Site& before = is_same_site(site, earlier.upstream) ? earlier.upstream : earlier.follower;
    if (site.source.empty()) {
        site.source = before.source;
    }
    if (site.apis.empty()) {
        site.apis = before.apis;
    }
}

Value site_row(const Site& site) {
    const auto url_of = [](const Origin& api) { return Value(api.text()); };
    return Value::object(
        {{"scope", site.scope}, {"source", site.source}, {"apis", array_of(site.apis, url_of)}});
}

Site site_in(const Value& row) {
    Site site{text_field(row, "scope"), text_field(row, "source"), {}};
    for (const Value& url : list_field(row, "apis")) {
        const std::string* text = url.if_string();
        if (auto api = parse_origin(text != nullptr ? *text : "", 8008)) {
            site.apis.push_back(*std::move(api));
        }
    }
    return site;
}

}  // namespace

Site site_of(const ClusterStatus& cluster, std::string source) {
    Site site{cluster.scope, std::move(source), {}};
    for (const MemberHealth& member : cluster.members) {
        if (member.discovered.api) {
            site.apis.push_back(*published_api(member.discovered.api));
        }
    }
    return site;
}

bool is_same_site(const Site& one, const Site& other) {
    if (one.scope != other.scope) {
        return false;
    }
    if (!one.source.empty() && one.source == other.source) {
        return true;
    }
    return std::ranges::find_first_of(one.apis, other.apis) != one.apis.end();
}

const Site* partner_in(const Partnership& partnership, const std::string& system_identifier,
                       const Site& own) {
    if (partnership.system_identifier != system_identifier) {
        return nullptr;
    }
    if (is_same_site(partnership.upstream, own)) {
        return &partnership.follower;
    }
    return is_same_site(partnership.follower, own) ? &partnership.upstream : nullptr;
}

bool has_same_sites(const Partnership& one, const Partnership& other) {
    const Site* partner = partner_in(one, other.system_identifier, other.upstream);
    return partner != nullptr && is_same_site(*partner, other.follower);
}

void add_partnership(std::vector<Partnership>& known, Partnership partnership) {
    for (Partnership& earlier : known) {
        if (has_same_sites(earlier, partnership)) {
            fill_gaps(partnership.upstream, earlier);
            fill_gaps(partnership.follower, earlier);
            earlier = std::move(partnership);
            return;
        }
    }
    known.push_back(std::move(partnership));
    if (known.size() > k_max_partnerships) {
        known.erase(known.begin());
    }
}

bool remove_partner(std::vector<Partnership>& known, const ClusterStatus& own, std::string source,
                    const std::string& scope) {
    const Site site = site_of(own, std::move(source));
    const auto is_ended = [&](const Partnership& partnership) {
        const Site* partner = partner_in(partnership, own.system_identifier.value_or(""), site);
        return partner != nullptr && partner->scope == scope;
    };
    return std::erase_if(known, is_ended) > 0;
}

Value rows_of(const std::vector<Partnership>& partnerships) {
    return array_of(partnerships, [](const Partnership& one) {
        return Value::object({{"system_identifier", one.system_identifier},
                              {"upstream", site_row(one.upstream)},
                              {"follower", site_row(one.follower)}});
    });
}

std::vector<Partnership> partnerships_of(const Value& rows) {
    std::vector<Partnership> partnerships;
    if (rows.if_array() == nullptr) {
        return partnerships;
    }
    for (const Value& row : *rows.if_array()) {
        Partnership one{text_field(row, "system_identifier"),
                        site_in(object_field(row, "upstream")),
                        site_in(object_field(row, "follower"))};
        if (!one.system_identifier.empty() && partnerships.size() < k_max_partnerships) {
            partnerships.push_back(std::move(one));
        }
    }
    return partnerships;
}

}  // namespace patroni::codec
