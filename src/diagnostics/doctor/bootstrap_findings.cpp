// Patroni uses the section `bootstrap` only when it creates a cluster. A later change has no
// effect.
#include "base/host.hpp"
#include "base/text.hpp"
#include "cluster_settings/setting_value.hpp"
#include "doctor/findings.hpp"

#include <algorithm>
#include <sstream>
#include <utility>

namespace patroni::doctor {
namespace {

constexpr std::size_t k_max_shown = 5;

/// Reads the fields of a line of pg_hba.conf that select a connection. Later ones can have a
/// password.
HbaRule selector_of(const std::string& line) {
    HbaRule selector;
    std::istringstream fields(line);
    fields >> selector.type >> selector.databases >> selector.users;
    if (selector.type != "local") {
        fields >> selector.address;
    }
    return selector;
}

bool is_rule_of(const HbaRule& line, const HbaRule& rule) {
    const std::string address = line.address.substr(0, line.address.find('/'));
    const std::string bytes = address_bytes(address);
    return line.type == rule.type && line.databases == rule.databases && line.users == rule.users &&
           (bytes.empty() ? address == rule.address : bytes == address_bytes(rule.address));
}

/// Returns the lines of `bootstrap.pg_hba` that the server does not have. It shows lines with
/// quotes or files in another form.
std::vector<std::string> unused_hba_lines(const HostFacts& host, const ServerFacts* server) {
    const Value* lines = host.configured("bootstrap.pg_hba");
    const auto* rules = server != nullptr ? server->hba_rules.whole() : nullptr;
    std::vector<std::string> unused;
    if (lines == nullptr || lines->if_array() == nullptr || rules == nullptr) {
        return unused;
    }
    for (const Value& line : *lines->if_array()) {
        const std::string text = line.if_string() != nullptr ? *line.if_string() : "#";
        const HbaRule selector = selector_of(text);
        if (text.find_first_of("#\"@") == std::string::npos && !contains(text, ", ") &&
            !selector.users.empty() && std::ranges::none_of(*rules, [&](const HbaRule& rule) {
                return is_rule_of(selector, rule);
            })) {
            unused.push_back(escape_untrusted(trim(selector.type + " " + selector.databases + " " +
                                                   selector.users + " " + selector.address),
                                              100));
        }
    }
    return unused;
}

/// Adds the keys of `written` that have another value in `used`. Values can be secret.
void add_unused_keys(const Value& written, const Value* used, const std::string& path,
                     std::vector<std::string>& keys) {
    if (const auto* fields = written.if_object()) {
        for (const auto& [key, value] : *fields) {
            add_unused_keys(value, used != nullptr ? used->find(key) : nullptr,
                            path.empty() ? key : path + "." + key, keys);
        }
        return;
    }
    const bool is_used = used != nullptr && (written.is_container() || used->is_container()
                                                 ? written == *used
                                                 : cluster_settings::scalar_text(written) ==
                                                       cluster_settings::scalar_text(*used));
    if (!written.is_null() && !is_used) {
        keys.push_back(shown_word(path));
    }
}

std::string first_ones(std::vector<std::string> items, std::string_view separator) {
    if (items.size() > k_max_shown) {
        items.resize(k_max_shown);
        items.emplace_back("and more");
    }
    return joined(items, separator);
}

/// Several hosts usually have the same file.
void add_note(const HostFacts& host, const char* section, std::string evidence, std::string remedy,
              std::vector<Finding>& findings) {
    if (std::ranges::count(findings, evidence, &Finding::evidence) == 0) {
        findings.push_back(
            {.kind = "bootstrap_only",
             .cause = std::string("has settings in ") + section + " of " + host.config_file() +
                      " that have no effect: Patroni uses bootstrap only to create a cluster",
             .severity = std::nullopt,
             .member = host.member,
             .evidence = std::move(evidence),
             .remedy = std::move(remedy)});
    }
}

}  // namespace

std::vector<Finding> bootstrap_findings(const ClusterFacts& cluster) {
    std::vector<Finding> findings;
    for (const HostFacts& host : cluster.hosts) {
        if (auto lines = unused_hba_lines(host, cluster.server(host.member)); !lines.empty()) {
            add_note(host, "bootstrap.pg_hba",
                     "not in pg_hba.conf: " + first_ones(std::move(lines), "; "),
                     "If they should apply, add them to postgresql.pg_hba, with all other lines of "
                     "pg_hba.conf",
                     findings);
        }
        const Value* written = host.configured("bootstrap.dcs");
        std::vector<std::string> keys;
        if (written != nullptr && written->if_object() != nullptr && !cluster.dynamic.is_null()) {
            add_unused_keys(*written, &cluster.dynamic, "", keys);
        }
        // A promotion removes these. Setting them again would demote the cluster.
        std::erase_if(keys,
                      [](const std::string& key) { return key.starts_with("standby_cluster"); });
        if (!keys.empty()) {
            add_note(host, "bootstrap.dcs",
                     "the dynamic configuration differs in " + first_ones(std::move(keys), ", "),
                     "Nothing needs to be done: the dynamic configuration applies, and usually has "
                     "the later change. To end this note, copy its values into that file",
                     findings);
        }
    }
    return findings;
}

}  // namespace patroni::doctor
