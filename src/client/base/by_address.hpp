#pragma once

#include <patroni/types/url.hpp>

#include <cstddef>
#include <functional>
#include <string>
#include <unordered_map>

namespace patroni {

struct AddressHash {
    // Without noexcept, libstdc++ stores the hash of each entry instead of computing it again.
    std::size_t operator()(const HostPort& address) const {
        return std::hash<std::string>()(address.host) + address.port;
    }
};

/// Each request looks up its address several times. With thousands of members, a tree would miss
/// the processor's cache at most of its levels.
template <class T>
using ByAddress = std::unordered_map<HostPort, T, AddressHash>;

}  // namespace patroni
