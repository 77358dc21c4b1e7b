// YAML as Patroni reads and writes it, for values that JSON supports. The drop-ins have their own
// reader for dates and keys of any type.
#pragma once

#include <patroni/types/result.hpp>
#include <patroni/types/value.hpp>

#include <cstddef>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::codec {

/// For keys, names and passwords: 012 is 10.
inline constexpr std::string_view k_retyped = "is not read as a string by YAML. Put it in quotes";

struct YamlDocument {
    Value value;
    /// The line (from 1) of each key: "etcd3", "etcd3.hosts", "etcd3.hosts[0]".
    std::map<std::string, std::size_t, std::less<>> lines;
    /// A key that is set twice, or is not a string.
    struct Warning {
        std::string path;
        std::size_t line = 0;
        std::string message;
    };
    std::vector<Warning> warnings;
    /// The first unquoted texts with a character that was probably pasted, such as a no-break
    /// space.
    std::vector<Warning> pasted;
    /// The paths of values with another meaning than their text: 012 is 10, yes is true.
    std::set<std::string, std::less<>> retyped;
};

/// Parses one document as PyYAML's safe_load does, in YAML 1.1: `yes`, `no`, `on` and `off` are
/// booleans, `010` is 8, `1:30` is 90, and `<<` merges maps. Depth and aliases are limited. Error
/// `config` has line and column; its endpoint is `file`.
Result<YamlDocument> parse_yaml(std::string_view text, std::string_view file);

struct YamlStyle {
    bool flow = false;  ///< `{a: [1, 2]}` instead of one line per key.
    /// A text is folded at the first blank after this column. Commands and URLs on several lines
    /// would be hard to copy.
    int width = 1'000'000;
};

/// Writes YAML that PyYAML reads as the same value. Keys keep their order.
std::string to_yaml(const Value& value, const YamlStyle& style = {});

}  // namespace patroni::codec
