#include "base/text.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/postgres_settings.hpp"
#include "patctl/change/change_dialog.hpp"
#include "patctl/change/setting_sources.hpp"
#include "patctl/commands/commands.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/failure.hpp"
#include "patctl/render/command_output.hpp"
#include "patctl/render/words.hpp"

#include <algorithm>
#include <chrono>
#include <set>
#include <utility>

namespace patctl {
namespace {

using patroni::Result;
using State = SettingSource::State;

class Explanation {
public:
    Explanation(const Options& options, Terminal& terminal)
        : options_(options), terminal_(terminal), dialog_(options, terminal) {}

    int run() {
        if (auto read = read_cluster(); !read) {
            return dialog_.fail("", "edit-config", read.error());
        }
        const auto& config = plan_.seen.config;
        for (const std::string& name : options_.explained) {
            const auto parameter = parameter_of(name, config);
            if (parameter) {
                if (auto found = explain(patroni::to_lower(*parameter)); !found) {
                    return dialog_.fail("", "edit-config", found.error());
                }
                continue;
            }
            add(sources_in(config, name));
            if (sources_.back().state == State::not_known) {
                const auto why = patroni::cluster_settings::ignored_reason(config);
                notes_.insert(!why.empty() ? why
                              : name.starts_with("postgresql.")
                                  ? "the local configuration of a member takes precedence for " +
                                        render::safe(name) + ", and only its host has that file"
                                  : "loop_wait + 2 * retry_timeout is more than ttl, so Patroni "
                                    "lowers these two");
            }
        }
        terminal_.out(render::setting_sources(plan_.scope, sources_, access_.reporter().format()));
        for (const std::string& note : notes_) {
            terminal_.err("patctl: " + note + "\n");
        }
        return exit_done;
    }

private:
    Result<void> read_cluster() {
        const auto name = access_.open_cluster();
        if (!name) {
            return name.error();
        }
        auto planned = access_.read_config(*name);
        if (!planned) {
            return std::move(planned).error();
        }
        plan_ = *std::move(planned);
        if (plan_.refusal && plan_.refusal->reason != patroni::Reason::nothing_to_do) {
            return refused(plan_.refusal->message);
        }
        access_.use_member_names();
        auto seen = access_.status(*name, patroni::Client::default_timeout);
        if (!seen) {
            return std::move(seen).error();
        }
        cluster_ = *std::move(seen);
        return {};
    }

    Result<void> explain(const std::string& parameter) {
        if (const auto meant = patroni::cluster_settings::similar_postgres_setting(parameter);
            !meant.empty()) {
            return misuse(render::safe(parameter) + " is not a setting; did you mean " +
                          std::string(meant) + "?");
        }
        const SettingSource configured = configured_parameter(plan_.seen.config, parameter);
        add({configured});
        for (const patroni::MemberHealth& member : cluster_.members) {
            auto sources = sources_of(member, configured, parameter);
            for (SettingSource& source : sources) {
                source.member = member.name;
            }
            add(std::move(sources));
        }
        return {};
    }

    std::vector<SettingSource> sources_of(const patroni::MemberHealth& member,
                                          const SettingSource& configured,
                                          const std::string& parameter) {
        auto reported = sources_in(member, plan_.seen.config, parameter);
        const auto server = query_settings(member, parameter);
        if (!server) {
            return reported;
        }
        const auto setting = server->find(parameter);
        if (setting == server->end()) {
            notes_.insert(render::safe(member.name) + ": its PostgreSQL has no " +
                          render::safe(parameter) + ", or this user may not see it");
            return reported;
        }
        const auto own_file = server->find("config_file");
        auto sources = sources_in(setting->second, configured,
                                  own_file != server->end() ? own_file->second.value : "");
        add_pending(setting->second, reported, sources);
        return sources;
    }

    /// Adds values that wait for a restart, if the files are unreadable.
    void add_pending(const patroni::server_files::ServerSetting& server,
                     const std::vector<SettingSource>& reported,
                     std::vector<SettingSource>& sources) {
        if (server.lines) {
            const bool is_without_effect =
                server.source == "command line" &&
                std::ranges::count(sources, "alter_system", &SettingSource::source) > 0;
            if (is_without_effect) {
                const std::string& name = sources.front().setting;
                notes_.insert("ALTER SYSTEM has no effect on " + name +
                              ", but Patroni reports a pending restart for it after each reload: "
                              "ALTER SYSTEM RESET " +
                              name);
            }
            return;
        }
        notes_.insert(
            "other files may also set it: this user has no permission to read pg_file_settings");
        if (reported.size() > 1) {
            sources.push_back(reported.back());
        } else if (server.is_pending) {
            // Patroni passes the parameter as an option, so the value in the file may never be
            // used.
            sources.push_back({.setting = reported.back().setting,
                               .state = server.source == "command line" ? State::not_known
                                                                        : State::after_restart});
        }
    }

    /// Returns nullopt without a login, or after an error, which becomes a note.
    std::optional<patroni::server_files::ServerSettings> query_settings(
        const patroni::MemberHealth& member, const std::string& parameter) {
        constexpr std::chrono::milliseconds k_limit{10'000};
        const auto login = patroni::postgres::choose_login({}, terminal_.environment);
        if (!login.is_possible()) {
            notes_.insert(
                "to include the settings of PostgreSQL, set PGUSER (and PGPASSWORD or ~/.pgpass)");
            return std::nullopt;
        }
        if (std::chrono::steady_clock::now() - begun_ >
            (options_.has_timeout ? options_.timeout : k_limit)) {
            notes_.insert(render::safe(member.name) +
                          " was not queried, because the others took too long");
            return std::nullopt;
        }
        auto settings = patroni::server_files::server_settings(member.postgres, login, parameter);
        if (!settings) {
            notes_.insert(settings.error().message);
            return std::nullopt;
        }
        if (settings->empty()) {
            notes_.insert(render::safe(member.name) + ": its PostgreSQL address is unknown");
            return std::nullopt;
        }
        return *std::move(settings);
    }

    void add(std::vector<SettingSource> sources) {
        sources_.insert(sources_.end(), std::make_move_iterator(sources.begin()),
                        std::make_move_iterator(sources.end()));
    }

    const Options& options_;
    Terminal& terminal_;
    ChangeDialog dialog_;
    ClusterAccess& access_ = dialog_.access();
    patroni::OperationPlan plan_;
    patroni::ClusterStatus cluster_;
    std::vector<SettingSource> sources_;
    std::set<std::string> notes_;  ///< Printed once each.
    std::chrono::steady_clock::time_point begun_ = std::chrono::steady_clock::now();
};

}  // namespace

int run_explain_settings(const Options& options, Terminal& terminal) {
    try {
        return Explanation(options, terminal).run();
    } catch (const patroni::Failure& failure) {
        return report_failure(failure.error(), terminal);
    }
}

}  // namespace patctl
