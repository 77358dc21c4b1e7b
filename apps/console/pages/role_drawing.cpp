#include "console/pages/html_pages.hpp"
#include "console/pages/shapes.hpp"

#include <algorithm>
#include <set>

namespace console {
namespace {

using patroni::WallTime;

/// A shorter time would only repeat the table of members.
constexpr std::chrono::seconds k_min_shown{10};
/// In percent of the width, so that a short span is visible.
constexpr double k_min_width = 0.3;

/// Positions are percentages, so the drawing has any width without smaller text.
class Timeline {
public:
    Timeline(const WatchedCluster& cluster, WallTime begin)
        : cluster_(cluster), begin_(begin), end_(*cluster.checked_at()) {}

    Html lane(const std::string& member) const {
        Html html;
        html << "<span>"_html << short_name(member, 18)
             << "</span><svg height=15 role=img aria-label=\"Roles of "_html << member
             << "\">"_html;
        for (const RoleSpan& span : cluster_.roles().spans()) {
            if (span.member == member) {
                const double x = std::min(x_of(span.begin), 100 - k_min_width);
                html << "<rect class=as-"_html << to_string(span.sign) << " x="_html << x
                     << "% width="_html << std::max(x_of(span.end) - x, k_min_width)
                     << "% height=15 rx=2><title>"_html << sign_name(span.sign) << ", "_html
                     << time_text(span.begin) << " to "_html << time_text(span.end)
                     << "</title></rect>"_html;
            }
        }
        html << "</svg>"_html;
        return html;
    }

    /// The last leader change, and the end if there is room for both.
    Html axis() const {
        const auto& changes = cluster_.leadership().changes();
        const double x = changes.empty() ? 0 : std::min(x_of(changes.back().at), 100.0);
        Html html;
        html << "<span></span><svg height=18>"_html;
        if (x > 0) {
            const bool is_right = x > 50;
            html << "<text class=\"change"_html << (is_right ? " last" : "") << "\" x="_html << x
                 << "% y=13>"_html << (is_right ? "" : "↑ ")
                 << patroni::to_iso(changes.back().at).substr(11, 5)
                 << (!changes.back().is_planned   ? " leader change"
                     : *changes.back().is_planned ? " switchover"
                                                  : " failover")
                 << (is_right ? " ↑" : "") << "</text>"_html;
        }
        if (x < 90) {
            html << "<text class=last x=100% y=13>"_html << time_text(end_) << "</text>"_html;
        }
        html << "</svg>"_html;
        return html;
    }

private:
    double x_of(WallTime time) const {
        return 100 * (std::chrono::duration<double>(time - begin_) / (end_ - begin_));
    }

    const WatchedCluster& cluster_;
    WallTime begin_;
    WallTime end_;
};

}  // namespace

Html role_drawing(const WatchedCluster& cluster) {
    const auto& spans = cluster.roles().spans();
    Html html;
    if (spans.empty() || *cluster.checked_at() - spans.front().begin < k_min_shown) {
        return html;
    }
    std::set<std::string> members;
    std::set<Sign> signs;
    for (const RoleSpan& span : spans) {
        members.insert(span.member);
        signs.insert(span.sign);
    }
    html << "<section class=card><h2>Roles since "_html << time_text(spans.front().begin)
         << " UTC <span class=legend>"_html;
    for (const Sign sign : signs) {
        html << "<span><svg width=13 height=8 aria-hidden=true><rect class=as-"_html
             << to_string(sign) << " width=13 height=8 rx=2 /></svg>"_html << sign_name(sign)
             << "</span>"_html;
    }
    html << "</span></h2><div class=lanes>"_html;
    const Timeline timeline(cluster, spans.front().begin);
    for (const std::string& member : members) {
        html << timeline.lane(member);
    }
    html << timeline.axis() << "</div></section>"_html;
    return html;
}

}  // namespace console
