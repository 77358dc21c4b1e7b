#pragma once

#include <patroni/types/store_watch.hpp>

#include <string>

namespace patctl::render {

/// Describes an event of `patctl watch` with changed keys in one line: "leader pg1 -> pg2; config
/// changed". Without `all` it is empty if only WAL positions have changed.
std::string key_changes(const patroni::StoreEvent& event, bool all);

}  // namespace patctl::render
