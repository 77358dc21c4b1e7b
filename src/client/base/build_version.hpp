#pragma once

namespace patroni {

/// The output of scripts/version: "0.1.0+20300131140000.g1a2b3c4". The build writes the definition.
const char* build_version() noexcept;

}  // namespace patroni
