#include "advice/check_result.hpp"
#include "base/start_thread.hpp"
#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "client_config/known_members.hpp"
#include "client_config/known_partners.hpp"
#include "patctl/commands/commands.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/failure.hpp"
#include "patctl/render/status_output.hpp"
#include "patctl/render/words.hpp"
#include "patctl/reporter.hpp"
#include "patctl/source/partner_source.hpp"
#include "patctl/source/source.hpp"
#include "report/container_problems.hpp"

#include <patroni/client.hpp>

#include <algorithm>
#include <chrono>
#include <functional>
#include <string>
#include <thread>
#include <utility>
#include <vector>

namespace patctl {

namespace problem_kind = patroni::problem_kind;

namespace {

using patroni::StatusReport;

constexpr std::chrono::seconds k_repeat{2};
constexpr const char* k_unread_verdict = "UNKNOWN  the status could not be read\n";

/// Depends on how many members responded, not on their health.
int exit_code(const StatusReport& report) {
    std::size_t answered = 0;
    std::size_t silent = 0;
    for (const auto& cluster : report.clusters) {
        for (const auto& member : cluster.members) {
            // It has no member key, so it was not queried.
            if (member.role == patroni::Role::gone) {
                continue;
            }
            ++(member.error ? silent : answered);
        }
    }
    if (answered == 0) {
        return exit_nothing;
    }
    // New clusters and members are missing.
    if (report.is_remembered) {
        return exit_partly;
    }
    // Members may be missing.
    const bool entries_lost =
        std::any_of(report.problems.begin(), report.problems.end(), [](const auto& problem) {
            return problem.kind == "not_host_port" || problem.kind == "seed_failed" ||
                   patroni::report::hides_container(problem);
        });
    return silent > 0 || entries_lost ? exit_partly : exit_done;
}

/// Prints the status. With -w on a terminal it overwrites the previous one without flickering.
class Screen {
public:
    Screen(Terminal& terminal, bool is_repeated) : terminal_(terminal), is_repeated_(is_repeated) {
        if (is_in_place()) {
            terminal_.styled("\x1b[H\x1b[2J");
        }
    }

    void show(const std::string& text, Format format) const {
        const bool is_colored = format == Format::pretty && terminal_.color();
        if (!is_in_place()) {
            return is_colored ? terminal_.styled(render::with_colors(text)) : terminal_.out(text);
        }
        std::string screen = "\x1b[H";
        for (const char c : is_colored ? render::with_colors(text) : patroni::escape_lines(text)) {
            screen += c == '\n' ? "\x1b[K\n" : std::string(1, c);
        }
        terminal_.styled(screen + "\x1b[J");
    }

private:
    bool is_in_place() const { return is_repeated_ && terminal_.out_is_terminal; }

    Terminal& terminal_;
    bool is_repeated_;
};

/// Shows which members have not responded yet, until the result is printed.
class WaitingLine {
public:
    explicit WaitingLine(Terminal& terminal) : terminal_(terminal) {}

    void show(const std::vector<std::string>& names) {
        std::string line = "waiting for " + patroni::joined(names, " ", [](const auto& name) {
                               return render::safe(name);
                           });
        if (!terminal_.has_controls()) {
            return terminal_.err(line + "\n");
        }
        constexpr std::size_t k_width = 79;  // A second line would not be cleared.
        if (line.size() > k_width) {
            line = "waiting for " + std::to_string(names.size()) + " members";
        }
        terminal_.styled_err(line);
        is_shown_ = true;
    }
    void clear() {
        if (std::exchange(is_shown_, false)) {
            terminal_.styled_err("\r\x1b[K");
        }
    }

private:
    Terminal& terminal_;
    bool is_shown_ = false;
};

/// Prints what the table has no column for.
void print_problems(const StatusReport& report, Terminal& terminal) {
    for (const auto& problem : report.problems) {
        print_problem(terminal, problem.where, problem.message);
    }
    for (const auto& cluster : report.clusters) {
        for (const auto& problem : cluster.problems) {
            const patroni::MemberHealth* member = cluster.find(problem.member);
            if (member == nullptr) {
                print_problem(terminal, cluster.scope, problem.message);
            } else if (!member->has_reason(problem.kind)) {
                print_problem(terminal, cluster.scope, member->name + " " + problem.message);
            }
        }
    }
}

/// Throws Failure (config) for a name that fits several members.
void forget_names(const Options& options, ResolvedSource& source, Terminal& terminal) {
    patroni::Client client(source.seeds, source.client);
    StatusReport report;
    try {
        report = client.status(options.timeout);
    } catch (const patroni::Failure&) {
        report = {};  // Known members can be removed without a report.
    }
    const std::string scope = options.scope.value_or("");
    for (const std::string& name : options.forgotten) {
        const bool may_be_cluster = scope.empty() || scope == name;
        bool is_known =
            client.forget_member(name, scope) || (may_be_cluster && client.forget_cluster(name));
        for (const patroni::ClusterStatus& cluster : report.clusters) {
            if (is_wanted(cluster.scope, options) &&
                forget_partner(name, cluster, source.seeds, terminal.environment)) {
                is_known = true;
            }
        }
        if (!is_known) {
            terminal.err(
                "patctl: nothing was forgotten: no partner and no missing member is named " +
                render::safe(name) + "\n");
        }
    }
    source.client.known = client.known();
    save_forgotten_members(source.seeds, source.client.known, terminal.environment);
    source.client.partners.known = load_partnerships(terminal.environment);
}

/// `--check --quiet`: prints the output only if the exit code is not 0.
int run_quiet_check(Options options, Terminal& terminal) {
    if (!options.check || options.repeat) {
        return report_read_failure(
            misuse(options.check ? "--quiet does not work with --watch" : "--quiet needs --check"),
            options, terminal);
    }
    options.quiet = false;
    std::vector<std::function<void()>> held;
    const auto hold = [&held](const auto& print) {
        return [&held, print](std::string_view text) {
            held.emplace_back([print, text = std::string(text)] { print(text); });
        };
    };
    Terminal silent = terminal;
    silent.out = hold(terminal.out);
    silent.err = hold(terminal.err);
    silent.styled = hold(terminal.styled);
    silent.styled_err = hold(terminal.styled_err);
    const int code = run_status(options, silent);
    if (code != check_ok) {
        for (const auto& print : held) {
            print();
        }
    }
    return code;
}

class StatusCommand {
public:
    StatusCommand(const Options& options, ResolvedSource source, Terminal& terminal)
        : options_(options), terminal_(terminal), source_(std::move(source)) {
        style_.format = options.format_for(terminal.out_is_terminal);
        style_.details = options.verbosity > 0;
        style_.source = source_.described;
        style_.scope = options.scope;
        style_.sql_option = sql_option_word(options);
        if (terminal.err_is_terminal && options.verbosity < 2) {  // -vv traces every request.
            source_.client.on_waiting = [this](const auto& names) { waiting_.show(names); };
        }
    }

    int run() {
        try {
            patroni::Client client(source_.seeds, source_.client);
            const Screen screen(terminal_, options_.repeat);
            while (options_.repeat) {
                show_or_fail(client, screen);
                std::this_thread::sleep_for(
                    std::max<std::chrono::milliseconds>(k_repeat, client.status_delay()));
            }
            return show(client, screen);
        } catch (const patroni::Failure& failure) {
            return fail(failure.error());
        }
    }

private:
    /// Ctrl-C takes effect only after a waiting test write has been cancelled.
    StatusReport read(patroni::Client& client) const {
        std::optional<patroni::BlockedSignals> blocked;
        if (source_.client.sql.tests_writes) {
            blocked.emplace();
        }
        return client.status(options_.timeout);
    }

    int show(patroni::Client& client, const Screen& screen) {
        StatusReport report = read(client);
        waiting_.clear();
        save_known_members(source_.seeds, client.known(), terminal_.environment);
        save_new_partnerships(report);
        select_cluster(report);
        warn_if_forgetful(report);
        if (style_.format == Format::tsv) {
            print_problems(report, terminal_);
        }
        screen.show(render::status_text(report, style_), style_.format);
        return options_.check ? check_code(patroni::advice::check_result(report))
                              : exit_code(report);
    }

    /// Without the cache, a cluster that has lost its replicas looks like one that never had any.
    void warn_if_forgetful(const StatusReport& report) const {
        const auto has_no_replica = [](const patroni::ClusterStatus& cluster) {
            return cluster.members.size() == 1;
        };
        if (!options_.check && std::ranges::none_of(report.clusters, has_no_replica)) {
            return;
        }
        if (const auto cache = check_known_members(source_.seeds, terminal_.environment); !cache) {
            print_warning(terminal_, cache.error().message);
        }
    }

    /// Another run can have forgotten one of the others.
    void save_new_partnerships(const StatusReport& report) {
        auto changed = report.partnerships;
        std::erase_if(changed, [&](const patroni::Partnership& one) {
            return std::ranges::count(saved_, one) > 0;
        });
        save_partnerships(changed, terminal_.environment);
        saved_ = report.partnerships;
    }

    void show_or_fail(patroni::Client& client, const Screen& screen) {
        try {
            show(client, screen);
        } catch (const patroni::Failure& failure) {
            waiting_.clear();
            const std::string verdict = style_.format == Format::pretty ? k_unread_verdict : "";
            screen.show(verdict + "patctl: " + to_line(failure.error()) + "\n", style_.format);
        }
    }

    /// A source that is no DCS can list several clusters.
    void select_cluster(StatusReport& report) const {
        const std::string others = patroni::joined(
            report.clusters, ", ", [](const auto& one) { return patroni::in_quotes(one.scope); });
        std::erase_if(report.clusters, [&](const patroni::ClusterStatus& cluster) {
            return !is_wanted(cluster.scope, options_);
        });
        std::erase_if(report.problems, [&](const patroni::Problem& problem) {
            return problem.kind == problem_kind::two_system_identifiers &&
                   !is_wanted(problem.where, options_);
        });
        if (report.clusters.empty() && options_.scope) {
            report.problems.push_back({"not_found", std::string(patroni::trim(source_.described)),
                                       "has no cluster " + patroni::in_quotes(*options_.scope) +
                                           (others.empty() ? "" : "; it has " + others)});
        }
    }

    /// The document has the error as a problem.
    int fail(const patroni::Error& error) {
        waiting_.clear();
        if (is_document(style_.format)) {
            StatusReport report;
            report.source = to_string(source_.seeds.kind);
            report.observed_at = patroni::wall_now();
            report.problems.push_back(problem_of(error));
            terminal_.out(render::status_text(report, style_));
        } else if (style_.format == Format::pretty) {
            terminal_.out(k_unread_verdict);
        }
        return report_read_failure(error, options_, terminal_, source_.advice());
    }

    const Options& options_;
    Terminal& terminal_;
    ResolvedSource source_;
    std::vector<patroni::Partnership> saved_ = source_.client.partners.known;
    render::StatusStyle style_;
    WaitingLine waiting_{terminal_};
};

}  // namespace

int run_status(const Options& options, Terminal& terminal) {
    if (options.quiet) {
        return run_quiet_check(options, terminal);
    }
    if (options.all && (options.sql || options.test_write)) {
        return report_read_failure(
            misuse("--all reads only the DCS. Leave it out to log in to each primary"), options,
            terminal);
    }
    if (options.all) {
        return run_fleet(options, terminal);
    }
    auto source = resolve_source(options, terminal);
    if (!source) {
        return report_read_failure(source.error(), options, terminal);
    }
    auto partner = partner_source(options, *source, terminal);
    if (!partner) {
        return report_read_failure(partner.error(), options, terminal);
    }
    source->client.partners.known = load_partnerships(terminal.environment);
    if (!options.forgotten.empty()) {
        try {
            forget_names(options, *source, terminal);
        } catch (const patroni::Failure& failure) {
            return report_read_failure(failure.error(), options, terminal);
        }
    }
    source->client.partners.are_read = true;
    source->client.partners.named = *std::move(partner);
    Options selected = options;
    source->client.sql = sql_options(options, *source);
    if (source->client.sql.is_enabled() && options.scope && !is_store(source->seeds.kind)) {
        source->seeds.scope = *options.scope;  // A list can have the members of other clusters.
    }
    if (source->client.sql.is_enabled() && options.has_timeout) {
        source->client.sql.timeout = options.timeout * 2 / 3;
        selected.timeout -= source->client.sql.timeout;
    }
    if (source->pod) {
        selected.scope = source->seeds.scope;
    }
    return StatusCommand(selected, *std::move(source), terminal).run();
}

}  // namespace patctl
