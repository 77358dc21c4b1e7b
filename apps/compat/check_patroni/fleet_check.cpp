#include "base/text.hpp"
#include "base/url_encoding.hpp"
#include "check_patroni/check_failure.hpp"
#include "check_patroni/check_program.hpp"
#include "check_patroni/report.hpp"
#include "codec/fields.hpp"
#include "patctl/commands/commands.hpp"
#include "patctl/source/console_client.hpp"

#include <algorithm>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace check_patroni {
namespace {

using patroni::Value;
using patroni::codec::flag_field;
using patroni::codec::text_field;

/// Limit for the summary. The console shows all of them.
constexpr std::size_t k_most_named = 5;

int run_check(const patctl::Options& options, patctl::Terminal& terminal);

constexpr patctl::CommandRow k_check_fleet{
    "check fleet",
    "[SEARCH] [--server URL]",
    "check all clusters of patctl serve, for Nagios and Icinga",
    "Queries a running patctl serve, which knows how long each problem has lasted. The result is\n"
    "CRITICAL if a cluster needs attention now, and WARNING if a cluster has another problem.\n"
    "SEARCH is the whole name of a cluster, or a search with a colon, such as store:eu1.",
    "patctl check fleet --server http://127.0.0.1:8010\n"
    "patctl check fleet batman --problem no_leader",
    run_check};

std::string name_in(const Value& object, std::string_view key) {
    return patroni::shown_word(text_field(object, key));
}

/// Throws Unknown if there is no such list.
const Value::Array& list_in(const Value& object, std::string_view key) {
    const Value* found = object.find(key);
    const auto* list = found != nullptr ? found->if_array() : nullptr;
    return list != nullptr ? *list : throw Unknown("the response is not from patctl serve");
}

Value ask(const patctl::Options& options, patctl::Terminal& terminal) {
    auto document = patctl::query_console(
        options, terminal, options.token_file.value_or(""),
        {.target = "/api/v1/fleet?limit=10000&q=" +
                   patroni::percent_encode_query(options.scope.value_or(""))});
    if (!document) {
        const patroni::Error& error = document.error();
        throw Unknown(error.kind == patroni::ErrorKind::config ? error.message : to_line(error));
    }
    return *std::move(document);
}

/// True if the search matches only a part of the cluster's name. A search for "payments" does not
/// mean "payments-test", even if "payments" does not exist.
bool is_namesake(const Value& cluster, const std::string& search) {
    const std::string name = patroni::to_lower(text_field(cluster, "scope"));
    const std::string wanted = patroni::to_lower(search);
    return !wanted.empty() && name != wanted && name.find(wanted) != std::string::npos &&
           std::ranges::count(patctl::k_search_words, wanted) == 0;
}

/// Counts clusters by their worst open problem, and unreachable DCSs.
Report judge(const Value& fleet, const patctl::Options& options) {
    const auto& wanted = options.problem;
    Metric critical{"critical", 0, {}, Threshold("0:0")};
    Metric warning{"warning", 0, Threshold("0:0")};
    Metric clusters{"clusters"};
    if (wanted && std::ranges::count(list_in(fleet, "problem_words"), Value(*wanted)) == 0) {
        throw Unknown("there is no kind of problem " + patroni::in_quotes(*wanted) +
                      ": see docs/reference/problems.md");
    }
    std::vector<std::string> urgent;
    std::vector<std::string> warned;
    std::size_t newer = 0;
    std::size_t unchecked = 0;
    for (const Value& cluster : list_in(fleet, "clusters")) {
        if (is_namesake(cluster, options.scope.value_or(""))) {
            continue;
        }
        ++clusters.value;
        if (text_field(cluster, "urgency") == "not_asked") {
            ++unchecked;
            continue;  // Its problems are from an earlier run, and lack their severity.
        }
        std::string critical_kind;
        std::string warning_kind;
        for (const Value& problem : list_in(cluster, "problems")) {
            const std::string kind = name_in(problem, "kind");
            if (wanted && kind != *wanted) {
                continue;
            }
            if (!flag_field(problem, "open")) {
                ++newer;
                continue;
            }
            auto& first =
                text_field(problem, "severity") == "critical" ? critical_kind : warning_kind;
            first = first.empty() ? kind : first;
        }
        const std::string name =
            (list_in(fleet, "stores").size() > 1 ? name_in(cluster, "store") + "/" : "") +
            name_in(cluster, "scope");
        if (!critical_kind.empty()) {
            urgent.push_back(name + " " + critical_kind);
        } else if (!warning_kind.empty()) {
            warned.push_back(name + " " + warning_kind);
        }
    }
    critical.value = static_cast<double>(urgent.size());
    warning.value = static_cast<double>(warned.size());
    const std::string all = std::to_string(static_cast<long>(clusters.value));
    std::vector<std::string> wrong;
    if (const auto& troubled = urgent.empty() ? warned : urgent; !troubled.empty()) {
        wrong.push_back(
            std::to_string(troubled.size()) + " of " + all + ": " +
            patroni::joined(std::span(troubled).first(std::min(troubled.size(), k_most_named)),
                            "; "));
    }
    for (const Value& store : list_in(fleet, "stores")) {
        if (!flag_field(store, "connected")) {
            // The members are still queried, so unreachable clusters have problems of their own,
            // and this is a warning. Without queried members no problem would be found, so it is
            // critical.
            const bool is_seen =
                std::ranges::any_of(list_in(store, "clusters"),
                                    [](const auto& one) { return one != Value("not_asked"); });
            ++(is_seen ? warning : critical).value;
            wrong.push_back(name_in(store, "name") + " is unreachable");
        }
    }
    if (clusters.value == 0 && critical.value == 0) {
        throw Unknown("no cluster matches " + patroni::in_quotes(options.scope.value_or("")) +
                      ". Use the whole name of a cluster, and --problem for a kind of problem");
    }
    if (unchecked > 0 && wrong.empty()) {
        throw Unknown("the console has not checked " + std::to_string(unchecked) + " of " + all +
                      " clusters yet. Try again in a few seconds");
    }
    return {{critical, warning, clusters},
            newer > 0
                ? "no problem has outlasted its alert delay (" + std::to_string(newer) +
                      " newer or silenced)"
                : "no open problems in " + all + (clusters.value == 1 ? " cluster" : " clusters"),
            patroni::joined(wrong, "; ")};
}

int run_check(const patctl::Options& options, patctl::Terminal& terminal) {
    try {
        const auto output =
            plugin_output("FLEET", judge(ask(options, terminal), options), options.verbosity > 0);
        terminal.out(output.text);
        return output.code;
    } catch (const std::exception& reason) {
        terminal.out("FLEET UNKNOWN - " + std::string(reason.what()) + "\n");
        return 3;
    }
}

}  // namespace

patctl::FurtherCommand fleet_command() {
    return {k_check_fleet.name, k_check_fleet.summary,
            [](const std::vector<std::string>& arguments, patctl::Terminal& terminal) {
                return patctl::run_command(k_check_fleet, arguments, terminal);
            }};
}

}  // namespace check_patroni
