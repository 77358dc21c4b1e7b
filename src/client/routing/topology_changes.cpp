#include "base/own_name.hpp"
#include "base/text.hpp"
#include "routing/live_cluster.hpp"

#include <utility>

namespace patroni::routing {
namespace {

using Kind = TopologyEvent::Kind;

class Comparison {
public:
    Comparison(const std::shared_ptr<const Topology>& before,
               const std::shared_ptr<const Topology>& now)
        : before_(before), now_(now) {}

    std::vector<TopologyEvent> events() && {
        compare_lock();
        if (now_->split && !before_->split) {
            add(Kind::split, "", now_->why_not_writable);
        }
        for (const TopologyMember& member : now_->members) {
            const TopologyMember* before = find_by_own_name(*before_, member.name);
            if (before != nullptr && before->generation < member.generation) {
                add(Kind::cut, member.name, now_->why_not_writable);
            }
        }
        if (before_->writable && before_->writable != now_->writable) {
            add(Kind::not_writable, *before_->writable, now_->why_not_writable);
        }
        compare_modes();
        compare_members();
        if (now_->writable && now_->writable != before_->writable) {
            add(Kind::writable, *now_->writable,
                now_->lock_holder() ? "" : "without the leader lock");
        }
        return std::move(events_);
    }

private:
    void compare_lock() {
        const TopologyMember* before = before_->lock_holder();
        const TopologyMember* now = now_->lock_holder();
        if (now != nullptr && (before == nullptr || before->name != now->name)) {
            add(Kind::lock_moved, now->name,
                before != nullptr ? "from " + shown_word(before->name) : "");
        } else if (now == nullptr && before != nullptr) {
            add(Kind::lock_lost, before->name);
        }
    }

    void compare_modes() {
        if (before_->store_lost != now_->store_lost) {
            add(now_->store_lost ? Kind::store_lost : Kind::store_back);
        }
        if (before_->paused != now_->paused) {
            add(now_->paused ? Kind::paused : Kind::resumed);
        }
        if (before_->failsafe != now_->failsafe) {
            add(Kind::failsafe, "", now_->failsafe ? "active" : "ended");
        }
        if (before_->scheduled_switchover != now_->scheduled_switchover) {
            const auto& planned = now_->scheduled_switchover;
            add(Kind::switchover_scheduled, "",
                planned ? "at " + shown_word(planned->at) : "cancelled");
        }
    }

    void compare_members() {
        auto before = before_->members.begin();
        auto now = now_->members.begin();
        while (before != before_->members.end() || now != now_->members.end()) {
            if (now == now_->members.end() ||
                (before != before_->members.end() && before->name < now->name)) {
                add(Kind::member_left, (before++)->name);
            } else if (before == before_->members.end() || now->name < before->name) {
                add(Kind::member_joined, (now++)->name);
            } else {
                compare(*before++, *now++);
            }
        }
    }

    void compare(const TopologyMember& before, const TopologyMember& now) {
        if (before.role != now.role) {
            add(Kind::role, now.name,
                std::string(to_string(before.role)) + " -> " + std::string(to_string(now.role)));
        }
        if (before.state != now.state) {
            add(Kind::state, now.name, shown_word(before.state) + " -> " + shown_word(now.state));
        }
        if (before.unreachable != now.unreachable) {
            add(Kind::state, now.name,
                now.unreachable ? "accepts no connections" : "accepts connections again");
        }
        if (before.draining != now.draining) {
            add(Kind::draining, now.name, now.draining.empty() ? "over" : now.draining);
        }
        if (before.tags != now.tags) {
            add(Kind::tags, now.name);
        }
        if (before.timeline != now.timeline && now.timeline) {
            add(Kind::timeline, now.name, "now on timeline " + std::to_string(*now.timeline));
        }
    }

    void add(Kind kind, std::string member = {}, std::string why = {}) {
        events_.push_back({kind, before_, now_, std::move(member), std::move(why)});
    }

    const std::shared_ptr<const Topology>& before_;
    const std::shared_ptr<const Topology>& now_;
    std::vector<TopologyEvent> events_;
};

}  // namespace

std::vector<TopologyEvent> changes_between(const std::shared_ptr<const Topology>& before,
                                           const std::shared_ptr<const Topology>& now) {
    return Comparison(before, now).events();
}

}  // namespace patroni::routing
