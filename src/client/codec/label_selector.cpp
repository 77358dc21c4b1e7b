#include "codec/label_selector.hpp"

#include "base/text.hpp"

#include <algorithm>

namespace patroni::codec {
namespace {

/// Removes a part from the beginning of a selector, with the blanks around it.
class SelectorText {
public:
    explicit SelectorText(std::string_view text) : rest_(trim(text)) {}

    bool is_empty() const { return rest_.empty(); }
    bool take(std::string_view part) {
        const bool is_there = rest_.starts_with(part);
        rest_ = trim(rest_.substr(is_there ? part.size() : 0));
        return is_there;
    }
    std::string take_word() {
        const auto* const end = std::ranges::find_if_not(rest_, [](char c) {
            return is_letter(c) || is_digit(c) ||
                   std::string_view("-_./").find(c) != std::string_view::npos;
        });
        std::string word(rest_.begin(), end);
        take(word);
        return word;
    }

private:
    std::string_view rest_;
};

}  // namespace

Result<LabelSelector> LabelSelector::parse(std::string_view text) {
    LabelSelector selector;
    SelectorText rest(text);
    bool is_valid = true;
    for (bool has_more = !rest.is_empty(); has_more && is_valid; has_more = rest.take(",")) {
        Condition& condition = selector.conditions_.emplace_back();
        const bool is_absent = rest.take("!");
        condition.label = rest.take_word();
        is_valid = !condition.label.empty();
        if (is_absent) {
            condition.is_negated = true;
        } else if (const bool differs = rest.take("!=");
                   differs || rest.take("==") || rest.take("=")) {
            condition.is_negated = differs;
            condition.values = {rest.take_word()};
        } else if (const bool excludes = rest.take("notin"); excludes || rest.take("in")) {
            condition.is_negated = excludes;
            for (bool has_value = rest.take("("); has_value; has_value = rest.take(",")) {
                condition.values.push_back(rest.take_word());
            }
            is_valid = is_valid && !condition.values.empty() && rest.take(")");
        }
    }
    if (!is_valid || !rest.is_empty()) {
        return Error{.kind = ErrorKind::config,
                     .message = in_quotes(text) +
                                " is no label selector. Write it as team=acid,zone in (a,b),!test"};
    }
    return selector;
}

bool LabelSelector::matches(const std::map<std::string, std::string>& labels) const {
    return std::ranges::all_of(conditions_, [&](const Condition& condition) {
        const auto label = labels.find(condition.label);
        const bool has_label =
            label != labels.end() &&
            (condition.values.empty() || std::ranges::count(condition.values, label->second) > 0);
        return has_label != condition.is_negated;
    });
}

}  // namespace patroni::codec
