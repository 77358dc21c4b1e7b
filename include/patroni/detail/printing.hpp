#pragma once

/// @file
/// `<<` for the small types of this library, so that streams and GoogleTest can show them. The
/// operators are templates, so an operator that a program has defined itself takes precedence.

#include <patroni/types/untrusted_text.hpp>

#include <concepts>
#include <iosfwd>
#include <string_view>
#include <type_traits>

namespace [[gnu::visibility("default")]] patroni {

struct ClusterStatus;
struct Error;
struct HostPort;
struct Origin;
struct Timestamp;
struct Url;
class Lsn;

/// Prints the name of an enumerator, as `to_string` returns it.
template <class Traits, class Enum>
    requires std::is_enum_v<Enum> && requires(Enum value) {
        { to_string(value) } -> std::same_as<std::string_view>;
    }
std::basic_ostream<char, Traits>& operator<<(std::basic_ostream<char, Traits>& out, Enum value) {
    return out << to_string(value);
}

/// Prints `text()`. It is escaped, because a server may have chosen the name of a host.
template <class Traits, class Printed>
    requires std::same_as<Printed, HostPort> || std::same_as<Printed, Origin> ||
             std::same_as<Printed, Url> || std::same_as<Printed, Lsn>
std::basic_ostream<char, Traits>& operator<<(std::basic_ostream<char, Traits>& out,
                                             const Printed& value) {
    return out << UntrustedText(value.text()).escaped();
}

/// Prints `to_line(value)`.
template <class Traits, class Printed>
    requires std::same_as<Printed, Error> || std::same_as<Printed, ClusterStatus>
std::basic_ostream<char, Traits>& operator<<(std::basic_ostream<char, Traits>& out,
                                             const Printed& value) {
    return out << to_line(value);
}

/// Prints `iso()`. It is escaped, because it can be the text of a server.
template <class Traits, std::same_as<Timestamp> Printed>
std::basic_ostream<char, Traits>& operator<<(std::basic_ostream<char, Traits>& out,
                                             const Printed& timestamp) {
    return out << UntrustedText(timestamp.iso()).escaped();
}

}  // namespace patroni
