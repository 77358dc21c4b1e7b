#include "console/site/audit.hpp"

#include "base/wall_now.hpp"
#include "codec/document_values.hpp"
#include "codec/json.hpp"
#include "console/actions/hidden_paths.hpp"

namespace console {

using patroni::Value;
using patroni::codec::or_null;

void Audit::on_action(std::string_view action, const Visitor& visitor, Event event) {
    event.at = patroni::wall_now();
    write(action, visitor.text(), event);
    event.text.insert(0, visitor.text() + ": ");
    events_.note(std::move(event));
}

void Audit::on_silence(const Row& row, const PlannedWork& work) const {
    write("silence", work.user,
          {.at = patroni::wall_now(),
           .ended = work.until,
           .store = row.store->name(),
           .cluster = row.cluster->name(),
           .kind = std::string(k_work),
           .member = work.member,
           .text = work.reason});
}

bool Audit::Limit::admits(const std::string& entry, patroni::WallTime now) {
    constexpr std::size_t k_max_entries = 20;
    if (now - minute_ >= std::chrono::minutes(1)) {
        minute_ = now;
        entries_.clear();
    }
    return entries_.size() < k_max_entries && entries_.insert(entry).second;
}

void Audit::on_refusal(const Visitor& visitor, Event event, const std::string& reason) {
    event.at = patroni::wall_now();
    event.text = visitor.text() + ": " + event.text + "; refused: " + without_paths(reason);
    if (refusals_.admits(event.store + " " + event.cluster + " " + event.text, event.at)) {
        events_.note(std::move(event));
    }
}

void Audit::on_failed_login(const std::string& address, patroni::WallTime now) {
    if (failed_logins_.admits(address, now)) {
        on_action(k_login_failed, {.name = "unknown user", .address = address},
                  {.store = {}, .kind = std::string(k_login_failed), .text = "failed login"});
    }
}

void Audit::write(std::string_view action, const std::string& user, const Event& event) const {
    if (log_) {
        log_(patroni::codec::to_json(Value::object({{"audit", action},
                                                    {"at", patroni::to_iso(event.at)},
                                                    {"who", user},
                                                    {"store", or_null(event.store)},
                                                    {"scope", or_null(event.cluster)},
                                                    {"member", or_null(event.member)},
                                                    {"until", or_null(event.ended)},
                                                    {"message", or_null(event.text)}})));
    }
}

}  // namespace console
