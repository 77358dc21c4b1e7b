#pragma once

#include <patroni/error.hpp>
#include <patroni/types/value.hpp>

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patroni::client_config {

enum class Dialect {
    patctl,      ///< Invalid values are errors, and certificates are verified.
    patronictl,  ///< Behaves as Patroni's own program, and warns if that is unsafe.
};

struct Place {
    std::string source;    ///< A file, a variable ("PATRONI_SCOPE") or an option ("--dcs-url").
    std::size_t line = 0;  ///< From 1; 0 if unknown.
    /// YAML reads something else than the text: 012 is 10.
    bool is_retyped = false;

    /// "/etc/patroni.yml:12" or "PATRONI_SCOPE".
    std::string text() const;
    friend bool operator==(const Place&, const Place&) = default;
};

/// The keys and values of one or several sources, with their places. A key is named by its path,
/// such as "etcd3.hosts[0]". Never print values: passwords are plain text.
class Configuration {
public:
    using Places = std::map<std::string, Place, std::less<>>;

    explicit Configuration(Dialect dialect = Dialect::patctl) : dialect_(dialect) {}
    Configuration(Value value, Places places, Dialect dialect)
        : value_(std::move(value)), places_(std::move(places)), dialect_(dialect) {}

    /// Always a map.
    const Value& value() const noexcept { return value_; }
    /// `path` is such as "ctl.insecure". nullptr if it does not exist.
    const Value* find(std::string_view path) const noexcept;
    /// The place of a key, or of the null that removed it. Falls back to the parent, up to "",
    /// which is the whole file or directory.
    const Place* place(std::string_view path) const noexcept;
    const Places& places() const noexcept { return places_; }
    /// The places below a path, relative to it.
    Places places_in(const std::string& path) const;
    Dialect dialect() const noexcept { return dialect_; }

    /// An error about a key, with its place as endpoint.
    Error error_at(std::string_view path, const std::string& message,
                   ErrorKind kind = ErrorKind::config) const;

    /// Problems that are no errors, such as a repeated section, with their places.
    const std::vector<std::string>& warnings() const noexcept { return warnings_; }
    void add_warning(std::string warning) { warnings_.push_back(std::move(warning)); }

    /// Merges by Patroni's rules: null removes a key, maps are merged, other values are replaced. A
    /// value with the same text in Python stays, with its type and place: "5432" does not replace
    /// 5432.
    void patch(const Configuration& over);
    /// Sets a top-level key if `section` is empty.
    void set(std::string_view section, std::string_view key, Value value, const Place& place);
    /// Sets a top-level key without a place, such as a default.
    void set_derived(std::string_view key, Value value) { value_.set(key, std::move(value)); }
    void set_place(std::string path, Place place) {
        places_.insert_or_assign(std::move(path), std::move(place));
    }
    void remove(std::string_view key);
    /// Moves the value at `from` to the top-level key `key`.
    void move_to_top(std::string_view from, std::string_view key);

private:
    Value value_ = Value::object();
    Places places_;
    std::vector<std::string> warnings_;
    Dialect dialect_ = Dialect::patctl;
};

}  // namespace patroni::client_config
