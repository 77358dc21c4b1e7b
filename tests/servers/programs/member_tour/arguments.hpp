#pragma once

#include <patroni/types/timestamp.hpp>
#include <patroni/types/value.hpp>

#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <stdexcept>
#include <string>
#include <vector>

namespace patroni::tour {

class WrongArgument : public std::runtime_error {
public:
    using std::runtime_error::runtime_error;
};

/// The `NAME=VALUE...` arguments of the command line. A getter removes its argument; the ones left
/// over are errors.
class Arguments {
public:
    explicit Arguments(const std::vector<std::string>& texts);

    std::optional<std::string> text(const std::string& name);
    std::string text_or(const std::string& name, std::string otherwise);
    /// Returns false if the argument is absent. Its only valid value is `true`.
    bool flag(const std::string& name);
    std::optional<std::int64_t> number(const std::string& name);
    std::optional<WallTime> time(const std::string& name);
    Value json(const std::string& name);

    /// Throws WrongArgument if an argument was not used.
    void expect_all_taken() const;

private:
    std::map<std::string, std::string> values_;
    std::set<std::string> taken_;
};

}  // namespace patroni::tour
