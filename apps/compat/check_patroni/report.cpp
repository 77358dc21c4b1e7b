#include "check_patroni/report.hpp"

#include "base/float_text.hpp"
#include "base/text.hpp"
#include "check_patroni/check_failure.hpp"

#include <algorithm>
#include <array>
#include <cmath>

namespace check_patroni {
namespace {

constexpr std::array<std::string_view, 3> k_states{"ok", "warning", "critical"};

int state_of(const Metric& metric) {
    return !metric.critical.is_good(metric.value)  ? 2
           : !metric.warning.is_good(metric.value) ? 1
                                                   : 0;
}

std::string number(double value) {
    const bool is_integer = value == std::trunc(value) && std::abs(value) < 1e15;
    return is_integer ? std::to_string(static_cast<std::int64_t>(value))
                      : patroni::float_text(value);
}

std::string sentence(const Metric& metric) {
    const int state = state_of(metric);
    const Threshold& missed = state == 2 ? metric.critical : metric.warning;
    return metric.label + " is " + number(metric.value) +
           (state == 0 ? "" : " (outside range " + missed.full_text() + ")");
}

/// "label=value;warning;critical", without empty fields at the end.
std::string performance(const Metric& metric) {
    const std::string& label = metric.label;
    if (label.find_first_of("'=") != std::string::npos) {
        throw Unknown("no performance data can be called " + label);
    }
    const bool is_word = std::ranges::all_of(label, [](char c) {
        return patroni::is_letter(c) || patroni::is_digit(c) || c == '_' || (c & 0x80) != 0;
    });
    std::string text = (is_word ? label : "'" + label + "'") + "=" + number(metric.value) + ";" +
                       metric.warning.text() + ";" + metric.critical.text();
    return text.substr(0, text.find_last_not_of(';') + 1);
}

/// Removes the `|`, which separates the summary from the performance data.
std::string screened(std::string text, std::string_view where, std::string& warnings) {
    if (std::erase(text, '|') > 0) {
        warnings += "warning: removed illegal characters (0x7c) from " + std::string(where) + "\n";
    }
    return text;
}

}  // namespace

PluginOutput plugin_output(std::string_view name, const Report& report, bool is_verbose) {
    const auto worst = std::ranges::max_element(report.metrics, {}, state_of);
    const int code = state_of(*worst);
    const std::string& said = code == 0 ? report.well : report.wrong;
    std::string state(k_states[static_cast<std::size_t>(code)]);
    std::ranges::transform(state, state.begin(), [](char c) { return static_cast<char>(c - 32); });
    std::string warnings;
    std::string text =
        screened(std::string(name) + " " + state + " - " + (said.empty() ? sentence(*worst) : said),
                 "status line", warnings);
    std::vector<std::string> numbers;
    for (const Metric& metric : report.metrics) {
        numbers.push_back(performance(metric));
    }
    std::ranges::sort(numbers);
    const std::string all = "| " + screened(patroni::joined(numbers, " "), "perfdata", warnings);
    if (!is_verbose) {
        return {text + " " + all + "\n" + warnings, code};
    }
    text += "\n";
    for (const Metric& metric : report.metrics) {
        if (const int one = state_of(metric); one != 0) {
            text += screened(std::string(k_states[static_cast<std::size_t>(one)]) + ": " +
                                 sentence(metric),
                             "long output", warnings) +
                    "\n";
        }
    }
    return {text + warnings + all + "\n", code};
}

}  // namespace check_patroni
