#include "base/byte_size.hpp"
#include "cluster_settings/member_tags.hpp"
#include "cluster_settings/setting_value.hpp"
#include "console/pages/html_pages.hpp"
#include "console/pages/shapes.hpp"
#include "observe/member_health.hpp"
#include "observe/member_kind.hpp"
#include "patctl/render/words.hpp"

#include <algorithm>
#include <map>

namespace console {

namespace problem_kind = patroni::problem_kind;

namespace {

using patctl::render::size_text;
using patroni::ClusterStatus;
using patroni::MemberHealth;
using patroni::Role;

constexpr double k_node_width = 196;
constexpr double k_node_height = 70;
constexpr double k_column = 384;
constexpr double k_line = 86;

/// Where a member gets its WAL: from the member that reports the connection, or else from that of
/// its `replicatefrom` tag, or else from the leader.
const MemberHealth* source_of(const MemberHealth& member, const ClusterStatus& status) {
    const Sign sign = sign_of(status, member);
    if (sign == Sign::leader || sign == Sign::other_primary) {  // A primary ignores the tag.
        return nullptr;
    }
    for (const MemberHealth& other : status.members) {
        const bool serves = std::ranges::any_of(other.replication, [&](const auto& standby) {
            return patroni::observe::is_connection_of(member, standby, other).value_or(true);
        });
        if (serves && &other != &member) {
            return &other;
        }
    }
    const auto* named = status.find(patroni::cluster_settings::replicates_from(member.tags));
    if (named != nullptr && named != &member) {
        return named;
    }
    return status.leader() != nullptr || status.primaries_seen.empty()
               ? status.leader()
               : status.find(status.lock_holder.value_or(""));
}

/// The replication tree. Replicas are on the right of their source.
class Drawing {
public:
    explicit Drawing(const ClusterStatus& status) : status_(status) {
        for (const MemberHealth& member : status.members) {
            replicas_[source_of(member, status)].push_back(&member);
        }
        for (const MemberHealth* root : replicas_[nullptr]) {
            place(*root, 0);
        }
        // Tags can cause a cycle, whose members have no root.
        for (const MemberHealth& member : status.members) {
            if (!places_.contains(&member)) {
                place(member, 0);
            }
        }
    }

    Html svg() const {
        Html html;
        const double width = deepest_ * k_column + k_node_width + 2;
        const double height = std::max(next_line_ * k_line, k_line);
        html << "<svg class=tree width="_html << width << " viewBox=\"-1 0 "_html << width
             << " "_html << height << "\">"_html;
        for (const auto& [member, place] : places_) {
            if (const auto source = places_.find(source_of(*member, status_));
                source != places_.end() && source->second.x < place.x) {
                add_edge(html, *member, source->second, place);
            }
        }
        for (const auto& [member, place] : places_) {
            add_node(html, *member, place);
        }
        html << "</svg>"_html;
        return html;
    }

private:
    struct Place {
        double x = 0;
        double y = 0;
    };

    /// Returns the line of the member: the middle of its replicas.
    double place(const MemberHealth& member, int depth) {
        places_[&member] = {};  // Ends a cycle.
        deepest_ = std::max(deepest_, static_cast<double>(depth));
        double first = next_line_;
        double last = next_line_;
        bool has_replicas = false;
        for (const MemberHealth* replica : replicas_[&member]) {
            if (!places_.contains(replica)) {
                last = place(*replica, depth + 1);
                first = has_replicas ? first : last;
                has_replicas = true;
            }
        }
        const double line = has_replicas ? (first + last) / 2 : next_line_++;
        places_[&member] = {depth * k_column, 6 + line * k_line};
        return line;
    }

    void add_edge(Html& html, const MemberHealth& member, const Place& from,
                  const Place& to) const {
        const bool is_sync = patroni::observe::is_sync(member.role);
        const bool is_late =
            member.has_reason(problem_kind::lagging) || member.has_reason(problem_kind::replay_lag);
        const bool is_broken = !member.observed_at || (member.replication_state &&
                                                       member.replication_state != "streaming");
        const double x = from.x + k_node_width;
        const double y = from.y + k_node_height / 2;
        const double end = to.y + k_node_height / 2;
        const double bend = std::min(54.0, (to.x - x) / 2);
        html << "<g class=\"edge"_html << (is_sync ? " sync" : "") << (is_late ? " late" : "")
             << (is_broken ? " broken" : "") << "\"><path d=\"M"_html << x << " "_html << y
             << "C"_html << x + bend * 0.9 << " "_html << y << " "_html << x + bend * 0.35
             << " "_html << end << " "_html << x + bend * 1.25 << " "_html << end << "H"_html
             << to.x - 1 << "\"/><path d=\"M"_html << to.x - 8 << " "_html << end - 4.5
             << "l7 4.5-7 4.5\"/><text x="_html << to.x - 14 << " y="_html << end - 9
             << " class=t-lag>"_html << lag_text(member) << "</text><text x="_html << to.x - 14
             << " y="_html << end + 17 << " class=t-how>"_html
             << (is_broken && member.replication_state ? *member.replication_state
                 : !member.observed_at                 ? "not responding"
                 : is_sync                             ? "synchronous"
                                                       : "")
             << "</text></g>"_html;
    }

    static std::string lag_text(const MemberHealth& member) {
        return member.has_reason(problem_kind::replay_lag) &&
                       !member.has_reason(problem_kind::lagging)
                   ? size_text(member.replay_lag_bytes) + " to replay"
               : member.lag_bytes ? size_text(member.lag_bytes)
                                  : "?";
    }

    void add_node(Html& html, const MemberHealth& member, const Place& place) const {
        const Sign sign = sign_of(status_, member);
        const std::string role = role_label(status_, member);
        const std::size_t room = 22 - std::min<std::size_t>(role.size(), 14) * 5 / 6;
        html << "<g class=\"node"_html
             << (sign == Sign::leader          ? " leads"
                 : sign == Sign::other_primary ? " rival"
                 : member.healthy              ? ""
                                               : " sick")
             << "\" transform=\"translate("_html << place.x << " "_html << place.y
             << ")\"><rect width=196 height=70 rx=9 /><text x=13 y=23 class=t-name>"_html
             << shortened(member.name, room) << "</text><text x=183 y=23 class=t-role>"_html << role
             << "</text><text x=13 y=41 class=t-dim>"_html
             << (member.postgres ? shortened(member.postgres->text(), 30) : "no address")
             << "</text><text x=13 y=57 class=t-dim>"_html << cut_at_end(last_line(member), 32)
             << "</text></g>"_html;
    }

    std::string last_line(const MemberHealth& member) const {
        const Sign sign = sign_of(status_, member);
        if (sign == Sign::other_primary) {
            return status_.lock_holder ? "writes here will be lost" : "has no leader lock";
        }
        if (!member.obstacle.empty() && sign != Sign::leader) {
            return member.obstacle;
        }
        if (member.can_take_over == true && member.role != Role::primary) {
            return member.takes_over_without_loss ? "can take over, no data loss" : "can take over";
        }
        return member.timeline ? "timeline " + std::to_string(*member.timeline) : member.state;
    }

    static std::string cut_at_end(const std::string& text, std::size_t most) {
        return text.size() > most ? text.substr(0, most - 1) + "…" : text;
    }

    const ClusterStatus& status_;
    std::map<const MemberHealth*, std::vector<const MemberHealth*>> replicas_;
    std::map<const MemberHealth*, Place> places_;
    double next_line_ = 0;
    double deepest_ = 0;
};

}  // namespace

Html topology_drawing(const WatchedCluster& cluster) {
    return Drawing(cluster.status()).svg();
}

}  // namespace console
