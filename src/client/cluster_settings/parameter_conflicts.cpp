#include "cluster_settings/parameter_conflicts.hpp"

#include "base/text.hpp"
#include "cluster_settings/postgres_settings.hpp"
#include "cluster_settings/quantity.hpp"
#include "cluster_settings/setting_value.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <span>
#include <utility>

namespace patroni::cluster_settings {
namespace {

std::span<const Value::Field> fields_below_postgresql(const Value& config, std::string_view name) {
    const Value* postgres = config.find("postgresql");
    const Value* section = postgres != nullptr ? postgres->find(name) : nullptr;
    if (section == nullptr || section->if_object() == nullptr) {
        return {};
    }
    return *section->if_object();
}

bool is_scalar(const Value& value) {
    return !value.is_null() && !value.is_container();
}

std::string parameter_text(const Parameters& parameters, std::string_view name) {
    const auto found = parameters.find(name);
    return found == parameters.end() ? std::string() : found->second;
}

bool is_parameter_on(const Parameters& parameters, std::string_view name) {
    return postgres_boolean(parameter_text(parameters, name)) == true;
}

class ConflictSearch {
public:
    ConflictSearch(const Parameters& parameters, std::int64_t version)
        : parameters_(parameters), version_(version) {}

    std::vector<ParameterFault> run() {
        check_reserved_connections();
        check_process_count();
        check_wal_size("min_wal_size", 80);
        check_wal_size("max_wal_size", 1024);
        check_statistics();
        check_tls_versions();
        if (is_parameter_on(parameters_, "huge_pages") && word("shared_memory_type") == "sysv") {
            faults_.push_back({"huge_pages", "cannot be on while shared_memory_type is sysv"});
        }
        return std::move(faults_);
    }

private:
    struct Term {
        std::string_view name;
        std::int64_t default_value;
    };

    /// Empty if it is not set, or this version does not have it.
    std::string word(std::string_view name) const {
        return postgres_setting_rule(name, version_) ? to_lower(parameter_text(parameters_, name))
                                                     : "";
    }

    /// 0 if this version does not have it. An invalid value is a fault of its own, and counts as
    /// the default.
    std::int64_t number(const Term& term) const {
        const auto rule = postgres_setting_rule(term.name, version_);
        if (!rule) {
            return 0;
        }
        const auto value = number_in(parameter_text(parameters_, term.name), rule->unit);
        const bool is_valid = value && *value >= rule->min_value && *value <= rule->max_value;
        return is_valid ? std::llrint(*value) : term.default_value;
    }

    /// The fault is reported for the largest term.
    void check_sum(std::vector<Term> terms, std::int64_t limit, const std::string& limit_text) {
        std::erase_if(terms, [&](const Term& term) { return number(term) == 0; });
        std::ranges::stable_sort(terms, std::greater(), [&](const Term& t) { return number(t); });
        std::int64_t sum = 0;
        std::vector<std::string> texts;
        for (const Term& term : terms) {
            sum += number(term);
            texts.push_back(std::string(term.name) + " (" + std::to_string(number(term)) + ")");
        }
        if (!terms.empty() && sum >= limit) {
            faults_.push_back({std::string(terms.front().name),
                               joined(texts, " plus ") + " must be less than " + limit_text});
        }
    }

    void check_reserved_connections() {
        const std::int64_t limit = number(k_connections);
        const std::string limit_text = "max_connections (" + std::to_string(limit) + ")";
        std::vector<Term> reserved = {{"superuser_reserved_connections", 3},
                                      {"reserved_connections", 0}};
        // Before 12, WAL senders use connections.
        if (version_ < 110000) {
            check_sum({k_wal_senders}, limit, limit_text);
        } else if (version_ < 120000) {
            reserved.push_back(k_wal_senders);
        }
        check_sum(reserved, limit, limit_text);
    }

    void check_process_count() {
        constexpr std::int64_t k_max_processes = 262143;
        if (version_ < 90600) {
            return;
        }
        std::vector<Term> terms = {k_connections, {"max_worker_processes", 8}};
        terms.push_back(version_ >= 180000 ? Term{"autovacuum_worker_slots", 16}
                                           : Term{"autovacuum_max_workers", 3});
        if (version_ >= 120000) {
            terms.push_back(k_wal_senders);
        }
        // One process launches autovacuum. Since 17, another one synchronizes slots.
        const std::int64_t limit = k_max_processes - (version_ >= 170000 ? 1 : 0);
        check_sum(terms, limit, std::to_string(limit));
    }

    /// `wal_segment_size` is set by initdb, so only a server reports it.
    void check_wal_size(std::string_view name, std::int64_t default_megabytes) {
        const auto reported = number_in(parameter_text(parameters_, "wal_segment_size"), "MB");
        const std::int64_t segment = std::llrint(std::clamp(reported.value_or(16), 1.0, 1024.0));
        if (version_ < 100000 || number({name, default_megabytes}) >= 2 * segment) {
            return;
        }
        faults_.push_back({std::string(name), "must be at least " + std::to_string(2 * segment) +
                                                  "MB, twice " + (reported ? "" : "the default ") +
                                                  "wal_segment_size"});
    }

    void check_statistics() {
        for (const char* name : {"log_parser_stats", "log_planner_stats", "log_executor_stats"}) {
            if (is_parameter_on(parameters_, name) &&
                is_parameter_on(parameters_, "log_statement_stats")) {
                faults_.push_back({name, "cannot be on while log_statement_stats is on"});
            }
        }
    }

    /// The names of the versions sort in their order.
    void check_tls_versions() {
        const std::string highest = word("ssl_max_protocol_version");
        std::string lowest = word("ssl_min_protocol_version");
        if (lowest.empty() && version_ >= 130000) {
            lowest = "tlsv1.2";
        }
        if (is_parameter_on(parameters_, "ssl") && !highest.empty() && lowest > highest) {
            faults_.push_back(
                {"ssl_max_protocol_version",
                 "must be at least ssl_min_protocol_version (" + shown_word(lowest) + ")"});
        }
    }

    static constexpr Term k_connections{"max_connections", 100};
    static constexpr Term k_wal_senders{"max_wal_senders", 10};

    const Parameters& parameters_;
    std::int64_t version_;
    std::vector<ParameterFault> faults_;
};

/// Parameters whose value names something that PostgreSQL needs for its start.
constexpr std::array<std::pair<const char*, const char*>, 3> k_named_on_host{
    {{"hba_file", "the file "},
     {"unix_socket_directories", "the writable directories "},
     {"unix_socket_group", "the group "}}};

}  // namespace

Parameters parameters_of(const Value& config, std::string_view section_name) {
    Parameters parameters;
    for (const auto& [name, value] : fields_below_postgresql(config, section_name)) {
        if (is_scalar(value)) {
            parameters[to_lower(name)] = scalar_text(value);
        }
    }
    return parameters;
}

std::string parameter_of(const Value& config, std::string_view name,
                         std::string_view section_name) {
    std::string text;
    for (const auto& [written, value] : fields_below_postgresql(config, section_name)) {
        if (is_scalar(value) && equals_ignoring_case(written, name)) {
            text = scalar_text(value);
        }
    }
    return text;
}

std::string parameter_of_primary(const Value& config, std::string_view name) {
    constexpr std::string_view k_section = "parameters_primary";
    return parameter_of(config, name,
                        parameters_of(config, k_section).contains(name) ? k_section : "parameters");
}

std::vector<ParameterFault> parameter_conflicts(const Parameters& parameters,
                                                std::int64_t version) {
    return ConflictSearch(parameters, version).run();
}

std::vector<ParameterFault> host_requirements(const Parameters& parameters) {
    std::vector<ParameterFault> found;
    const auto add = [&](const char* name, const std::string& what) {
        found.push_back(
            {name, "PostgreSQL does not start on a host without " + what + ". Check all members"});
    };
    for (const char* name : {"lc_messages", "lc_monetary", "lc_numeric", "lc_time"}) {
        const std::string locale = parameter_text(parameters, name);
        if (!locale.empty() && locale != "C" && locale != "POSIX" && locale != "C.UTF-8" &&
            locale != "C.utf8") {
            add(name, "the locale " + in_quotes(locale));
        }
    }
    const std::string abbreviations = parameter_text(parameters, "timezone_abbreviations");
    if (!abbreviations.empty() && abbreviations != "Default" && abbreviations != "Australia" &&
        abbreviations != "India") {
        add("timezone_abbreviations", "the file " + in_quotes(abbreviations) + " in timezonesets");
    }
    if (is_parameter_on(parameters, "ssl")) {
        add("ssl", "the files of ssl_cert_file and ssl_key_file");
    }
    if (is_parameter_on(parameters, "huge_pages")) {
        add("huge_pages", "enough huge pages (vm.nr_hugepages)");
    }
    if (is_parameter_on(parameters, "bonjour")) {
        add("bonjour", "a build that supports Bonjour");
    }
    if (equals_ignoring_case(parameter_text(parameters, "io_method"), "io_uring")) {
        add("io_method", "io_uring in its kernel and its build");
    }
    for (const auto& [name, what] : k_named_on_host) {
        if (const std::string value = parameter_text(parameters, name); !value.empty()) {
            add(name, what + in_quotes(value));
        }
    }
    for (const char* name : {"ssl_cert_file", "ssl_key_file", "ssl_ca_file", "ssl_crl_file"}) {
        const std::string file = parameter_text(parameters, name);
        if (!file.empty() && is_parameter_on(parameters, "ssl")) {
            add(name, "the file " + in_quotes(file));
        }
    }
    // PostgreSQL creates the last part of the path, if it may.
    const std::string logs = parameter_text(parameters, "log_directory");
    if (logs.starts_with('/') && is_parameter_on(parameters, "logging_collector")) {
        add("log_directory", "the writable directory " + in_quotes(logs));
    }
    for (const char* name : {"session_preload_libraries", "local_preload_libraries"}) {
        if (const std::string libraries = parameter_text(parameters, name); !libraries.empty()) {
            found.push_back({name, "every new login fails on a host without " +
                                       in_quotes(libraries) + ". Check all members"});
        }
    }
    // PostgreSQL keeps 512 kB of the stack free.
    if (number_in(parameter_text(parameters, "max_stack_depth"), "kB") > 8192 - 512) {
        add("max_stack_depth", "a higher stack limit than the usual 8 MB (ulimit -s)");
    }
    return found;
}

}  // namespace patroni::cluster_settings
