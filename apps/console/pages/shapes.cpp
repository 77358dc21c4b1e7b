#include "console/pages/shapes.hpp"

#include "base/text.hpp"
#include "console/history/search_term.hpp"
#include "patctl/render/words.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace console {
namespace {

using patroni::Verdict;

constexpr Markup k_split =
    "<path class=f-crit d=\"M6 1 1.2 6.5 6 12z M7.6 1l4.8 5.5L7.6 12z\"/>"_html;
constexpr Markup k_no_leader =
    "<rect class=f-crit x=1.2 y=1.2 width=10.6 height=10.6 rx=2.6 /><path class=s-panel d=\"M4 6.5h5\"/>"_html;
constexpr Markup k_critical = "<path class=f-crit d=\"M6.5 1.7 12 11.4H1z\"/>"_html;
constexpr Markup k_unknown = "<circle class=s-unk cx=6.5 cy=6.5 r=5 />"_html;
constexpr Markup k_degraded = "<path class=f-warn d=\"M6.5 1.7 12 11.4H1z\"/>"_html;
constexpr Markup k_recovering = "<path class=s-warn d=\"M6.5 1.7 12 11.4H1z\"/>"_html;
constexpr Markup k_healthy = "<circle class=f-ok cx=6.5 cy=6.5 r=2.6 />"_html;

std::pair<std::string_view, Markup> mark_of(Urgency urgency, std::optional<Verdict> verdict) {
    switch (urgency) {
        case Urgency::critical:
            return verdict == Verdict::split       ? std::pair("split", k_split)
                   : verdict == Verdict::no_leader ? std::pair("no leader", k_no_leader)
                                                   : std::pair("critical", k_critical);
        case Urgency::unknown:
            return {"unknown", k_unknown};
        case Urgency::degraded:
            return {"degraded", k_degraded};
        case Urgency::recovering:
            return {"new problem", k_recovering};
        case Urgency::unchecked:
            return {"not checked yet", k_unknown};
        case Urgency::healthy:
            break;
    }
    return {"ok", k_healthy};
}

}  // namespace

Html mark(Urgency urgency, std::optional<Verdict> verdict, int size) {
    const auto [label, shape] = mark_of(urgency, verdict);
    Html html;
    html << "<svg class=mark width="_html << size << " height="_html << size
         << " viewBox=\"0 0 13 13\" role=img aria-label=\""_html << label << "\">"_html << shape
         << "</svg>"_html;
    return html;
}

Html draw(Sign sign, const std::string& member) {
    constexpr std::array k_drawings{
        "<rect class=f-node x=1 y=1 width=9 height=9 rx=2 />"_html,
        "<rect class=f-crit x=1 y=1 width=9 height=9 rx=2 />"_html,
        "<circle class=f-shape cx=5.5 cy=5.5 r=4.2 />"_html,
        "<circle class=s-shape cx=5.5 cy=5.5 r=3.6 />"_html,
        "<path class=f-warn d=\"M5.5 1.4 10 9.4H1z\"/>"_html,
        "<circle class=s-gone cx=5.5 cy=5.5 r=3.7 />"_html,
    };
    Html html;
    html << "<svg width=11 height=11 viewBox=\"0 0 11 11\" role=img aria-label=\""_html << member
         << ": "_html << sign_name(sign) << "\">"_html << k_drawings[static_cast<std::size_t>(sign)]
         << "</svg>"_html;
    return html;
}

Html draw(const std::vector<std::pair<std::string, Sign>>& signs) {
    constexpr std::size_t k_max = 6;
    Html html;
    html << "<span class=pips>"_html;
    for (std::size_t i = 0; i < std::min(signs.size(), k_max); ++i) {
        html << draw(signs[i].second, signs[i].first);
    }
    if (signs.size() > k_max) {
        html << "+"_html << signs.size() - k_max;
    }
    html << "</span>"_html;
    return html;
}

Html sparkline(const std::vector<std::optional<std::uint64_t>>& lags) {
    constexpr double k_width = 52;
    constexpr double k_height = 15;
    std::uint64_t top = 1'000'000;  // Smaller lags are normal, and stay flat.
    for (const auto& lag : lags) {
        top = std::max(top, lag.value_or(0));
    }
    Html html;
    constexpr std::size_t k_min = 5;
    if (lags.size() < k_min) {
        return html;
    }
    html << "<svg class=s-line width=52 height=15 aria-hidden=true><path d=\""_html;
    for (std::size_t i = 0; i < lags.size(); ++i) {
        if (!lags[i]) {
            continue;
        }
        const double lag = static_cast<double>(*lags[i]) / static_cast<double>(top);
        html << (i == 0 || !lags[i - 1] ? "M" : "L")
             << static_cast<double>(i) * k_width / static_cast<double>(lags.size() - 1) << ","_html
             << k_height - 1 - lag * (k_height - 3);
    }
    html << "\"/></svg>"_html;
    return html;
}

Html unknown_filters(const std::vector<std::string>& words, std::string_view syntax) {
    Html html;
    for (const std::string& word : words) {
        html << "<p class=\"lead warn\">Unknown filter “"_html << word << "”. Use: "_html
             << valid_words(word, syntax) << "</p>"_html;
    }
    return html;
}

Html command_box(const std::string& text) {
    Html html;
    html << "<div class=cmd><code>"_html;
    std::size_t begin = 0;
    for (std::size_t end = 0; end != std::string::npos; begin = end + 1) {
        end = text.find('\n', begin);
        html << (begin == 0 ? ""_html : "\n"_html) << text.substr(begin, end - begin);
    }
    html << "</code><button class=copy type=button title=Copy aria-label=Copy>"
            "<svg width=13 height=13 viewBox=\"0 0 13 13\"><rect class=s-dim x=1 y=1 width=8 "
            "height=8 rx=1.6 /><path class=s-dim d=\"M11.5 4v6.4a1.1 1.1 0 0 1-1.1 1.1H4\"/></svg>"
            "</button></div>"_html;
    return html;
}

Html short_name(const std::string& name, std::size_t max) {
    Html html;
    const std::string text = shortened(name, max);
    if (text == name) {
        html << name;
    } else {
        html << "<span title=\""_html << name << "\">"_html << text << "</span>"_html;
    }
    return html;
}

}  // namespace console
