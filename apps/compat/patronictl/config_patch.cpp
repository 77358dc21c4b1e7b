#include "patronictl/config_patch.hpp"

#include "base/text.hpp"
#include "base/utf8.hpp"
#include "python/python_text.hpp"
#include "python/python_yaml.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

namespace patronictl {
namespace {

/// Splits a name as the original does, which keeps dots only below `postgresql.parameters`.
std::vector<std::string> original_path(std::string_view name) {
    std::vector<std::string> path;
    while (true) {
        const bool is_parameter =
            path.size() == 2 && path[0] == "postgresql" && path[1] == "parameters";
        const std::size_t end = is_parameter ? name.size() : std::min(name.find('.'), name.size());
        path.emplace_back(name.substr(0, end));
        if (end == name.size()) {
            return path;
        }
        name.remove_prefix(end + 1);
    }
}

using Dict = python::Value::Dict;

/// Python's `strip` for ASCII blanks.
std::string_view strip(std::string_view text) {
    constexpr std::string_view blanks = " \t\n\r\v\f\x1c\x1d\x1e\x1f";
    const std::size_t first = text.find_first_not_of(blanks);
    if (first == std::string_view::npos) {
        return {};
    }
    return text.substr(first, text.find_last_not_of(blanks) - first + 1);
}

/// Sets the value at a path recursively. Then deletes the maps that a removal has left empty.
void set_path(Dict& config, const std::vector<std::string>& path, std::size_t depth,
              const python::Value& value) {
    const python::Value key(path[depth]);
    if (depth + 1 == path.size()) {
        if (value.is_none()) {
            config.pop(key);
        } else {
            config.set(key, value);
        }
        return;
    }
    const python::Value* present = config.find(key);
    if (!present || !present->if_dict()) {
        config.set(key, python::Value(Dict{}));
    }
    // The copy shares the container, so it stays valid if `config` changes.
    python::Value below = *config.find(key);
    set_path(*below.if_dict(), path, depth + 1, value);
    if (below.if_dict()->items.empty()) {
        config.pop(key);
    }
}

}  // namespace

void patch_config(Dict& config, const Dict& patch) {
    for (const auto& [key, value] : patch.items) {
        if (value.is_none()) {
            config.pop(key);
            continue;
        }
        python::Value* present = config.find(key);
        if (!present) {
            config.items.emplace_back(key, value);
        } else if (value.if_dict() && present->if_dict()) {
            patch_config(*present->if_dict(), *value.if_dict());
            // Patroni compares values as text, so that `"30"` from a file does not replace the
            // number 30.
        } else if (value.if_dict() || python::str(*present) != python::str(value)) {
            *present = value;
        }
    }
}

patroni::Result<void> set_config_pair(Dict& config, std::string_view pair) {
    const std::size_t equals = pair.find('=');
    if (equals == std::string_view::npos) {
        return patroni::Error{.kind = patroni::ErrorKind::config,
                              .message = "Invalid parameter setting " + std::string(pair)};
    }
    // Invalid UTF-8 is shown as U+FFFD, so different names would look the same.
    if (patroni::valid_utf8_size(pair.substr(0, equals)) != equals) {
        return patroni::Error{.kind = patroni::ErrorKind::config,
                              .message = "Invalid parameter setting " +
                                         patroni::escape_untrusted(pair) + ": it is no UTF-8"};
    }
    auto value = python::load_yaml(pair.substr(equals + 1), std::string(pair.substr(0, equals)));
    if (!value) {
        return std::move(value).error();
    }
    set_path(config, original_path(strip(pair.substr(0, equals))), 0, *value);
    return {};
}

}  // namespace patronictl
