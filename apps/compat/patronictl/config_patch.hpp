#pragma once

#include "python/python_value.hpp"

#include <patroni/types/result.hpp>

#include <string_view>

namespace patronictl {

/// Applies `edit-config --apply` by Patroni's rules. A null removes the key, maps are merged, and
/// new keys are added unchanged, including nulls in them. A value is kept if the new one has the
/// same text (`"30"` over `30`), so a file with quoted numbers changes nothing.
///
/// Precondition: `config` has no shared containers (YAML aliases). Otherwise a container could come
/// to contain itself.
void patch_config(python::Value::Dict& config, const python::Value::Dict& patch);

/// Applies one `KEY=VALUE` of `edit-config --set`. Dots separate the parts of the key. Below
/// `postgresql.parameters` the rest is one name, because names of extension parameters have dots. A
/// null removes the key and the maps that become empty. A value on the path that is not a map is
/// replaced by one. The value is YAML. Error `config` for a pair without `=` or with an invalid
/// value.
patroni::Result<void> set_config_pair(python::Value::Dict& config, std::string_view pair);

}  // namespace patronictl
