#pragma once

#include "patctl/options/options.hpp"

#include <string>
#include <vector>

namespace console {

inline patctl::Options serve_options(const std::vector<std::string>& arguments) {
    return patctl::parse_options("serve", arguments).value();
}

}  // namespace console
