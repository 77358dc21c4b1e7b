#pragma once

#include "patctl/options/options.hpp"

#include <patroni/types/store_watch.hpp>
#include <patroni/types/timestamp.hpp>

#include <map>
#include <string>

namespace patctl::render {

/// Returns one line of `patctl watch`. `at` is the time at which the event arrived. Without `all`
/// it is empty if only WAL positions have changed, except as JSON.
std::string event_line(const patroni::StoreEvent& stored, patroni::WallTime at, Format format,
                       bool all);

/// The header of `patctl watch -f tsv`.
std::string event_columns();

/// The output of `patctl dcs dump`. `store` is the kind of the DCS.
std::string dump_text(const std::string& prefix, const std::string& store,
                      const std::map<std::string, patroni::StoredKey>& stored, Format format);

}  // namespace patctl::render
