// Explains libyaml errors to users who edit a configuration file.
#pragma once

#include "codec/yaml_tree.hpp"

#include <cstddef>
#include <string>
#include <string_view>

// From yaml.h.
struct yaml_mark_s;
struct yaml_parser_s;

namespace patroni::codec {

struct YamlProblem {
    std::string message;
    YamlPlace place;
};

YamlProblem parser_problem(const yaml_parser_s& parser, std::string_view text);

std::string needs_quotes(std::string_view text);

YamlPlace place_of(const yaml_mark_s& mark);

YamlPlace place_at(std::string_view text, std::size_t offset);

}  // namespace patroni::codec
