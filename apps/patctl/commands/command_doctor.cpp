#include "client_config/known_partners.hpp"
#include "doctor/doctor.hpp"
#include "patctl/commands/commands.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/failure.hpp"
#include "patctl/render/command_output.hpp"
#include "patctl/source/host_access.hpp"
#include "patctl/source/source.hpp"

#include <algorithm>

namespace patctl {
namespace {

using patroni::DoctorReport;
using patroni::doctor::Conclusion;

void add_options(const Options& options, DoctorReport& report) {
    const std::pair<const char*, const std::string*> files[] = {
        {"--cacert", &options.ca_file},
        {"--cert", &options.certificate_file},
        {"--key", &options.key_file}};
    for (const auto& [option, file] : files) {
        if (!file->empty()) {
            report.settings.push_back({"tls", *file, option});
        }
    }
    if (options.user) {
        report.settings.push_back({"user", *options.user, "--user"});
        report.settings.push_back(
            {"password", "(set)", options.password_file ? "--password-file" : "typed"});
    }
    if (options.insecure) {
        report.settings.push_back({"insecure", "true", "--insecure"});
    }
    if (options.name_space) {
        report.settings.push_back({"namespace", *options.name_space, "--namespace"});
    }
    if (options.scope) {
        report.settings.push_back({"scope", *options.scope, "SCOPE"});
    }
}

int exit_code(const DoctorReport& report, bool is_strict) {
    const Conclusion conclusion = patroni::doctor::conclusion_of(report);
    if (conclusion != Conclusion::failed) {
        const bool is_refused =
            std::ranges::any_of(report.unexamined, &DoctorReport::Unexamined::is_login_refused);
        return is_refused || (is_strict && conclusion != Conclusion::ok) ? exit_partly : exit_done;
    }
    const bool any_member = std::any_of(report.members.begin(), report.members.end(),
                                        [](const auto& member) { return member.ok; });
    return any_member ? exit_partly : exit_nothing;
}

}  // namespace

int run_doctor(const Options& options, Terminal& terminal) {
    auto source = resolve_source(options, terminal);
    if (!source) {
        return report_failure(source.error(), terminal);
    }
    const auto format = options.format_for(terminal.out_is_terminal);
    // Each use of kubectl needs several round trips to the API server.
    const bool is_slow =
        source->seeds.kind == patroni::Seeds::Kind::kubernetes && !options.has_timeout;
    source->client.partners.known = load_partnerships(terminal.environment);
    source->client.partners.are_read = true;
    source->client.sql = sql_options(options, *source);
    if (options.has_timeout) {
        source->client.sql.timeout = options.timeout;
    }
    auto request = host_access(*source, options, terminal);
    request.save_containers = [&](const patroni::Known& known) {
        remember_members(source->seeds, known, terminal);
    };
    request.options.timeout *= is_slow ? 4 : 1;
    if (request.options.uses_ssh && !options.has_timeout) {
        request.extra_host_time = std::chrono::seconds(15);  // Hosts are often busy in an incident.
    }
    try {
        DoctorReport report = patroni::doctor::run(request);
        add_options(options, report);
        terminal.out(render::doctor_text(report, format, options.verbosity > 0));
        return exit_code(report, options.strict);
    } catch (const patroni::Failure& failure) {
        return report_failure(failure.error(), terminal, source->advice());
    }
}

}  // namespace patctl
