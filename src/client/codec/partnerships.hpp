// What a program remembers about partners: in memory, in the cache of patctl, and in the history of
// the console.
#pragma once

#include <patroni/status.hpp>
#include <patroni/types/value.hpp>

#include <string>
#include <vector>

namespace patroni::codec {

using Site = Partnership::Site;

/// `source` is that of `source_of_site`, or any other name that only this source has.
Site site_of(const ClusterStatus& cluster, std::string source);

/// Both sites can use the same names for the cluster and its members.
bool is_same_site(const Site& one, const Site& other);

/// Returns the other site of the partnership; nullptr if this cluster is neither.
const Site* partner_in(const Partnership& partnership, const std::string& system_identifier,
                       const Site& own);

bool has_same_sites(const Partnership& one, const Partnership& other);

/// Replaces a partnership of the same sites. Of more than a thousand, the oldest is dropped.
void add_partnership(std::vector<Partnership>& known, Partnership partnership);

/// Removes the partners of `own` that have this scope. Returns false if there is none.
bool remove_partner(std::vector<Partnership>& known, const ClusterStatus& own, std::string source,
                    const std::string& scope);

Value rows_of(const std::vector<Partnership>& partnerships);
/// Skips invalid rows.
std::vector<Partnership> partnerships_of(const Value& rows);

}  // namespace patroni::codec
