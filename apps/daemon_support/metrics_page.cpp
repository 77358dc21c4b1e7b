#include "daemon_support/metrics_page.hpp"

#include "base/text.hpp"
#include "base/utf8.hpp"

#include <algorithm>
#include <charconv>

namespace patroni::daemon_support {
namespace {

std::string number(double value) {
    std::array<char, 32> digits{};
    const auto end = std::to_chars(digits.data(), digits.data() + digits.size(), value).ptr;
    return {digits.data(), end};
}

/// Prometheus rejects a whole page if one label is invalid UTF-8.
void escape(std::string& out, std::string_view label) {
    for (const char c :
         valid_utf8_size(label) == label.size() ? std::string(label) : escape_untrusted(label)) {
        out += c == '\n' ? "\\n" : c == '"' ? "\\\"" : c == '\\' ? "\\\\" : std::string(1, c);
    }
}

}  // namespace

void Histogram::add(double seconds) {
    const auto bucket = std::ranges::lower_bound(k_bounds, seconds) - k_bounds.begin();
    ++counts_[static_cast<std::size_t>(bucket)];
    sum_ += seconds;
}

void MetricsPage::begin(std::string_view name, std::string_view type, std::string_view help) {
    name_ = name;
    text_.append("# HELP ").append(name).append(" ").append(help);
    text_.append("\n# TYPE ").append(name).append(" ").append(type).append("\n");
}

void MetricsPage::sample(std::string_view suffix, const Labels& labels, std::string_view value) {
    text_.append(name_).append(suffix);
    char before = '{';
    for (const auto& [name, label] : labels) {
        text_.append(1, before).append(name).append("=\"");
        escape(text_, label);
        text_ += '"';
        before = ',';
    }
    text_.append(labels.empty() ? " " : "} ").append(value).append("\n");
}

void MetricsPage::add(const Labels& labels, std::uint64_t value) {
    sample("", labels, std::to_string(value));
}

void MetricsPage::add(const Labels& labels, double value) {
    sample("", labels, number(value));
}

void MetricsPage::add(const Labels& labels, const Histogram& histogram) {
    std::uint64_t count = 0;
    for (std::size_t i = 0; i < histogram.counts_.size(); ++i) {
        count += histogram.counts_[i];
        Labels with_bound = labels;
        with_bound["le"] = i < Histogram::k_bounds.size() ? number(Histogram::k_bounds[i]) : "+Inf";
        sample("_bucket", with_bound, std::to_string(count));
    }
    sample("_sum", labels, number(histogram.sum_));
    sample("_count", labels, std::to_string(count));
}

}  // namespace patroni::daemon_support
