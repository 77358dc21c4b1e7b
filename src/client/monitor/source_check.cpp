#include "monitor/source_check.hpp"

#include "base/clock.hpp"
#include "base/logging.hpp"
#include "discovery/discover.hpp"

#include <utility>

namespace patroni::monitor {
namespace {

using Cure = discovery::Advice::Cure;
using transport::LoopTimer;

/// A check only reads the state of the Monitor. A diagnosis can send requests.
constexpr requests::Duration k_check_interval{250};
constexpr requests::Duration k_diagnosis_interval{20'000};
constexpr requests::Duration k_min_diagnosis_gap{2000};
constexpr requests::Duration k_warning_delay{2000};
constexpr std::size_t k_max_warnings = 1000;

/// A selection reports a missing cluster as a timeout, and a Client as `not_found`.
Error symptom_of(Error error) {
    if (error.kind == ErrorKind::timeout && error.delivery == Delivery::answered) {
        error.kind = ErrorKind::not_found;
    }
    return error;
}

}  // namespace

SourceCheck::SourceCheck(requests::Dispatcher& dispatcher, Seeds source,
                         std::shared_ptr<const TlsSettings> member_tls, const RosterState& known)
    : dispatcher_(dispatcher),
      request_{std::move(source), std::move(member_tls), requests::Time::max()},
      has_known_members_(!known.members.empty()),
      timer_(dispatcher.http().context()) {}

void SourceCheck::start(std::weak_ptr<Host> host, Log log) {
    host_ = std::move(host);
    log_ = std::move(log);
    timer_.start(k_check_interval, [this] { check(); });
    on_awaited("");
}

void SourceCheck::stop() {
    host_.reset();
    timer_.stop();
    warnings_.clear();
}

void SourceCheck::check() {
    const auto host = host_.lock();
    const auto error = host->why_awaited("");
    if (!error || host->has_found_cluster()) {
        on_found("");
        symptom_.reset();
        diagnosis_.reset();
        return;
    }
    timer_.start(k_check_interval, [this] { check(); });
    const Error symptom = symptom_of(*error);
    if (symptom.kind != symptom_) {
        diagnosis_.reset();
    }
    const requests::Duration gap = diagnosis_ ? k_diagnosis_interval : k_min_diagnosis_gap;
    if (symptom.kind != ErrorKind::timeout && (!symptom_ || steady_now() >= diagnosed_at_ + gap)) {
        diagnose(symptom);
    }
}

void SourceCheck::diagnose(const Error& symptom) {
    symptom_ = symptom.kind;
    diagnosed_at_ = steady_now();
    status::diagnose_source(dispatcher_, request_, symptom,
                            [weak = weak_from_this()](status::Diagnosis diagnosis) {
                                if (const auto self = weak.lock()) {
                                    self->on_diagnosis(std::move(diagnosis));
                                }
                            });
}

void SourceCheck::on_diagnosis(status::Diagnosis diagnosis) {
    const auto host = host_.lock();
    if (!host || !symptom_) {
        return;
    }
    // After such an error the known members are queried, and they may only be slow.
    if (has_known_members_ && is_store(request_.seeds.kind) &&
        discovery::is_temporary(diagnosis.error.kind)) {
        diagnosis.advice.cure = Cure::time;
    }
    diagnosis_ = std::move(diagnosis);
    host->retry_selections();
}

bool SourceCheck::has_diagnosis_for(const std::string& scope) const {
    const auto host = host_.lock();
    if (!diagnosis_ || !host || host->has_found_cluster()) {
        return false;
    }
    // The next check would drop it, for example because the directory has just appeared.
    if (const auto error = host->why_awaited(""); error && symptom_of(*error).kind != symptom_) {
        return false;
    }
    const std::set<std::string>& scopes = diagnosis_->advice.scopes;
    return scope.empty() || scopes.empty() || scopes.contains(scope);
}

/// One read covers all scopes, because a program may await many new clusters, and each read needs a
/// login.
void SourceCheck::read_other_api(const std::string& scope) {
    const Seeds::Kind kind = request_.seeds.kind;
    const bool is_etcd = kind == Seeds::Kind::etcd2 || kind == Seeds::Kind::etcd3;
    if (!is_etcd || steady_now() < other_api_expires_at_) {
        return;
    }
    const auto symptom = missing_in_this_api(scope);
    if (!symptom) {
        return;
    }
    other_api_ = {};
    other_api_expires_at_ = steady_now() + k_diagnosis_interval;
    status::diagnose_source(dispatcher_, request_, *symptom,
                            [weak = weak_from_this()](status::Diagnosis diagnosis) {
                                const auto self = weak.lock();
                                if (const auto host = self ? self->host_.lock() : nullptr) {
                                    self->other_api_ = std::move(diagnosis.advice);
                                    host->retry_selections();
                                }
                            });
}

/// Returns the error of a Client if the DCS has been read, and has only other clusters.
std::optional<Error> SourceCheck::missing_in_this_api(const std::string& scope) const {
    const auto host = host_.lock();
    if (scope.empty() || !host || !host->has_found_cluster()) {
        return std::nullopt;
    }
    const auto error = host->why_awaited(scope);
    if (!error || symptom_of(*error).kind != ErrorKind::not_found) {
        return std::nullopt;
    }
    return symptom_of(*error);
}

std::optional<Error> SourceCheck::mistake(const std::string& scope) const {
    if (other_api_.scopes.contains(scope) && steady_now() < other_api_expires_at_) {
        if (const auto symptom = missing_in_this_api(scope)) {
            return other_api_.added_to(*symptom);
        }
    }
    if (!has_diagnosis_for(scope) || diagnosis_->advice.cure != Cure::change) {
        return std::nullopt;
    }
    return diagnosis_->advice.added_to(diagnosis_->error);
}

Error SourceCheck::explained(const std::string& scope, Error error) const {
    if (!has_diagnosis_for(scope)) {
        return error;
    }
    return diagnosis_->advice.added_to(std::move(error));
}

void SourceCheck::on_awaited(const std::string& scope) {
    read_other_api(scope);
    if (!log_.is_enabled(LogLevel::warning) || warnings_.contains(scope)) {
        return;
    }
    if (warnings_.size() == k_max_warnings) {
        warnings_.clear();
    }
    LoopTimer& timer = warnings_.try_emplace(scope, dispatcher_.http().context()).first->second;
    timer.start(k_warning_delay, [this, scope] { warn(scope); });
}

/// The warning about a source without any cluster covers all scopes.
void SourceCheck::warn(const std::string& scope) {
    const auto host = host_.lock();  // The log may destroy the Monitor.
    const auto error = host->why_awaited(scope);
    if (error && (scope.empty() || host->has_found_cluster())) {
        write_log(log_, LogLevel::warning,
                  "no member can be selected yet: " + to_line(explained(scope, *error)));
    }
}

}  // namespace patroni::monitor
