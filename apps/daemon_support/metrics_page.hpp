#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace patroni::daemon_support {

/// Durations, as a Prometheus histogram.
class Histogram {
public:
    static constexpr std::array<double, 10> k_bounds{0.001, 0.01, 0.1, 0.5, 1, 2.5, 5, 10, 30, 60};

    void add(double seconds);

private:
    friend class MetricsPage;
    std::array<std::uint64_t, k_bounds.size() + 1> counts_{};
    double sum_ = 0;
};

/// Writes Prometheus' text format 0.0.4. Begin a metric, then add its samples:
///
///     page.begin("patroni_router_sessions", "gauge", "Clients with a server.");
///     page.add({{"port", "primary"}}, 12);
class MetricsPage {
public:
    using Labels = std::map<std::string, std::string>;

    void begin(std::string_view name, std::string_view type, std::string_view help);
    void add(const Labels& labels, std::uint64_t value);
    void add(const Labels& labels, double value);
    void add(const Labels& labels, const Histogram& histogram);

    std::string take() { return std::move(text_); }

private:
    void sample(std::string_view suffix, const Labels& labels, std::string_view value);

    std::string name_;
    std::string text_;
};

}  // namespace patroni::daemon_support
