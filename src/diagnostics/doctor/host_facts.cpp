#include "doctor/host_facts.hpp"

#include "base/text.hpp"

namespace patroni::doctor {

const Postmaster* HostFacts::running() const {
    const auto* found = postmaster.seen();
    return found != nullptr && *found ? &**found : nullptr;
}

bool HostFacts::refuses_patroni() const {
    const std::string* refusal = own_refusal.seen();
    return refusal != nullptr && (contains(*refusal, "password authentication failed") ||
                                  contains(*refusal, "pg_hba.conf"));
}

const Unit* HostFacts::unit() const {
    const Systemd* found = systemd.seen();
    return found != nullptr && found->unit ? &*found->unit : nullptr;
}

std::string HostFacts::program_directory() const {
    const Programs* found = programs.seen();
    return found != nullptr && !found->are_missing ? found->directory : "";
}

std::string HostFacts::config_file() const {
    return config.seen() != nullptr ? config.seen()->file() : MemberConfig().file();
}

const Value* HostFacts::configured(std::string_view key) const {
    return config.seen() != nullptr ? config.seen()->configuration.find(key) : nullptr;
}

const Value& HostFacts::dynamic_or_copy(const Value& dynamic) const {
    return dynamic.is_null() && data.seen() != nullptr ? data.seen()->dynamic : dynamic;
}

std::string HostFacts::user(const std::string& purpose) const {
    const std::string key = "postgresql.authentication." + purpose + ".username";
    return config.seen() != nullptr ? config.seen()->text(key) : "";
}

std::vector<std::string> HostFacts::logged_errors() const {
    std::vector<std::string> lines;
    for (const LogSummary* log : {postgres_log.seen(), patroni_log.seen()}) {
        if (log != nullptr) {
            lines.insert(lines.end(), log->errors.begin(), log->errors.end());
        }
    }
    return lines;
}

}  // namespace patroni::doctor
