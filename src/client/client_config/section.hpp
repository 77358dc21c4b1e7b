#pragma once

#include "client_config/configuration.hpp"

#include <patroni/error.hpp>
#include <patroni/types/secret.hpp>
#include <patroni/types/tls_settings.hpp>

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patroni::client_config {

/// The unknown keys to warn of: all, or only likely typing errors.
enum class UnknownKeys { all, mistyped };

/// Reads the keys of a section with their expected types. A missing or invalid value is empty.
/// `error()` has the first error, so check it once at the end. The configuration must outlive the
/// Section.
class Section {
public:
    /// An empty `name` is the top level.
    Section(const Configuration& configuration, std::string name);

    bool has(std::string_view key) const;
    bool is_text(std::string_view key) const;
    /// Converts other scalars as Python's `str`.
    std::string text(std::string_view key);
    /// For names and passwords: warns if YAML reads the text as a number.
    std::string checked_text(std::string_view key);
    Secret secret(std::string_view key) { return Secret(checked_text(key)); }
    /// Without surrounding spaces and line ends.
    Secret token(std::string_view key);
    /// A list, or a comma-separated text. Removes surrounding spaces and empty items.
    std::vector<std::string> list(std::string_view key);
    /// A map of strings. Items of lists are joined with commas.
    std::vector<std::pair<std::string, std::string>> map(std::string_view key);
    /// The path of an item for messages. Omits a name with a colon, which can be a misplaced
    /// password.
    static std::string item(std::string_view key, std::string_view name);
    /// Removes such a name from the end of a path.
    static std::string_view without_secret(std::string_view path);
    std::uint16_t port(std::string_view key, std::uint16_t fallback);
    /// From 1 to 86400.
    std::int64_t seconds(std::string_view key, std::int64_t fallback);
    /// A switch that Patroni reads without `parse_bool`: for patronictl, any text is true, even
    /// "off".
    bool flag(std::string_view key, bool fallback);
    /// A switch that Patroni reads with `parse_bool`. nullopt if it is missing or invalid, which is
    /// an error for patctl.
    std::optional<bool> boolean(std::string_view key);
    void read_certificate(std::string_view certificate, std::string_view key, TlsSettings& tls);
    /// Reads the trusted CAs: a file, or a directory made by `openssl rehash`. Returns false if the
    /// key is not set.
    bool read_ca(std::string_view key, TlsSettings& tls);

    std::vector<std::string_view> keys() const;

    /// Stores an error unless there is one already. An empty key is the section itself.
    void fail(std::string_view key, const std::string& message, ErrorKind kind = ErrorKind::config);
    /// Stores an error for an address, with advice for common mistakes. Repeats the address only if
    /// the value has no password.
    void fail_address(std::string_view key, const std::string& written, const std::string& why);
    /// Returns a warning for each key that is not in `known`.
    std::vector<std::string> unknown_keys(std::span<const std::string_view> known,
                                          UnknownKeys which = UnknownKeys::all) const;
    /// "etcd3.hosts" for "hosts".
    std::string path(std::string_view key) const;
    /// "FILE:LINE" of a key.
    std::string place(std::string_view key) const;
    const std::string& name() const noexcept { return name_; }
    const std::optional<Error>& error() const noexcept { return error_; }
    const std::vector<std::string>& warnings() const noexcept { return warnings_; }
    Dialect dialect() const noexcept { return configuration_.dialect(); }

private:
    const Value* value() const;
    const Value* find(std::string_view key) const;
    /// Also notes the place, for messages.
    std::string file(std::string_view key, TlsSettings& tls);
    /// nullopt for a list or map, which is an error.
    std::optional<std::string> scalar(const Value& value, std::string_view key);

    const Configuration& configuration_;
    std::string name_;
    std::optional<Error> error_;
    std::vector<std::string> warnings_;
};

}  // namespace patroni::client_config
