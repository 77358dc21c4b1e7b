// The names under which a program remembers a source. They are part of stored files.
#pragma once

#include <patroni/seeds.hpp>

#include <cstdint>
#include <string>
#include <string_view>

namespace patroni::codec {

/// Identifies a source by everything that selects members. Empty parts add nothing, so the files of
/// earlier releases remain valid.
std::string source_name(const Seeds& source);

/// `Partnership::Site::source`: the same for all clusters of a source.
std::string source_of_site(Seeds source);

/// The FNV-1a hash, which is the same in every process. `before` is that of an earlier text.
std::uint64_t stable_hash(std::string_view text, std::uint64_t before = 0xcbf29ce484222325U);
/// That hash as a decimal number.
std::string name_hash(std::string_view name);

}  // namespace patroni::codec
