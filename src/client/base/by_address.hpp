#pragma once

#include <patroni/url.hpp>

#include <map>

namespace patroni {

/// Thousands of containers share a few hosts, and a port is cheaper to compare than a name.
struct PortFirst {
    bool operator()(const HostPort& left, const HostPort& right) const noexcept {
        return left.port != right.port ? left.port < right.port : left.host < right.host;
    }
};

template <class T>
using ByAddress = std::map<HostPort, T, PortFirst>;

}  // namespace patroni
