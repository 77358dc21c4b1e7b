#pragma once

#include "patctl/options/options.hpp"

#include <patroni/status.hpp>
#include <patroni/value.hpp>

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patctl::render {

/// Returns "?" for an unknown size.
std::string size_text(const std::optional<std::uint64_t>& bytes);

/// Returns "sync standby". An unknown role is printed as reported.
std::string role_text(const patroni::MemberHealth& member);
/// Returns "etcd", "Consul", "ZooKeeper" or "Kubernetes".
std::string store_name(std::string_view source);
/// Escapes control characters in text from a server.
std::string safe(std::string_view text);
/// Returns a command such as "patctl failover --etcd3 10.0.0.1 demo --group 1". `options` begin
/// with a blank each. `cluster` is SCOPE or SCOPE/GROUP, and may be empty.
std::string command_text(std::string_view command, const std::string& options,
                         const std::string& cluster);
/// Puts "patctl" before a command of the library's advice, and `target` after its first word.
std::string complete_command(std::string_view command, const std::string& target);
/// Returns a text unchanged, and other values as JSON.
std::string plain_text(const patroni::Value& value);
/// An unknown value is an empty cell.
template <class Number>
std::string cell_of(const std::optional<Number>& number) {
    return number ? std::to_string(*number) : std::string();
}
std::string cell_of(const std::optional<bool>& flag);
/// Joins and escapes the cells of a row.
std::string tsv_line(const std::vector<std::string>& cells);

std::string document_text(const patroni::Value& document, Format format);

}  // namespace patctl::render
