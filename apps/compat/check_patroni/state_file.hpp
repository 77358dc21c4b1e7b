#pragma once

#include <patroni/types/value.hpp>

#include <string>
#include <string_view>

namespace check_patroni {

/// The stored values of a check: a JSON object in a file, in the format of nagiosplugin's Cookie.
/// So existing files of check_patroni still work. The file is locked while it is open.
class StateFile {
public:
    /// Creates the file if it does not exist. Throws Unknown if it cannot be opened or is not a
    /// state file; such a file is not changed. An incomplete state is emptied, so that the next run
    /// works.
    explicit StateFile(std::string path);
    ~StateFile();
    StateFile(const StateFile&) = delete;
    StateFile& operator=(const StateFile&) = delete;

    /// null if there is no stored value.
    patroni::Value find(std::string_view key) const;
    /// Writes to the disk immediately. After an interruption the file has either the old state or
    /// the new one.
    void save(std::string_view key, patroni::Value value);

private:
    std::string path_;
    int file_ = -1;
    std::size_t size_ = 0;
    patroni::Value values_ = patroni::Value::object();
};

}  // namespace check_patroni
