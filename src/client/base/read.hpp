// The result of a read that can fail or end early. A failed read is never an empty one.
#pragma once

#include <optional>
#include <string>
#include <utility>

namespace patroni {

/// What a read lacks. The texts are escaped.
struct Gap {
    /// Why it has failed, or what a partial read covers: "only its last 4 s were read".
    std::string reason = {};
    std::string remedy = {};  ///< How it can succeed; may be empty.

    friend bool operator==(const Gap&, const Gap&) = default;
};

/// Complete, partial or failed. A rule that needs something to be there uses `seen`. A rule that
/// concludes something from its absence uses `whole`.
template <class T>
class Read {
public:
    /// A read that was not attempted. It has neither a value nor a gap.
    Read() = default;
    /// A complete read.
    Read(T value) : value_(std::move(value)) {}  // NOLINT(google-explicit-constructor)
    /// A failed read.
    Read(Gap gap) : gap_(std::move(gap)) {}  // NOLINT(google-explicit-constructor)
    /// A partial read, if there is a gap.
    Read(T value, std::optional<Gap> gap) : value_(std::move(value)), gap_(std::move(gap)) {}

    /// nullptr unless the read is complete.
    const T* whole() const noexcept { return gap_ ? nullptr : seen(); }
    /// nullptr unless the read is complete or partial.
    const T* seen() const noexcept { return value_ ? &*value_ : nullptr; }
    /// nullopt if the read is complete, or was not attempted.
    const std::optional<Gap>& gap() const noexcept { return gap_; }
    /// The gap for a read that needs this one to be complete, which it is not.
    Gap failure() const { return gap_.value_or(Gap{"it was not read"}); }

private:
    std::optional<T> value_;
    std::optional<Gap> gap_;
};

}  // namespace patroni
