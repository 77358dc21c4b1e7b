#include "base/named_file.hpp"
#include "base/text.hpp"
#include "codec/dcs_values.hpp"
#include "patronictl/config_diff.hpp"
#include "patronictl/config_patch.hpp"
#include "patronictl/editor.hpp"
#include "patronictl/members.hpp"
#include "patronictl/patronictl_api.hpp"
#include "patronictl/patronictl_commands.hpp"
#include "patronictl/patronictl_failure.hpp"
#include "patronictl/prompts.hpp"
#include "patronictl/session.hpp"
#include "patronictl/write_under_way.hpp"
#include "python/python_json.hpp"
#include "python/python_yaml.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace patronictl {
namespace {

constexpr std::string_view k_standard_input = "-";

/// The new configuration and its text. The text may have the user's comments.
struct Edited {
    python::Value config;
    std::string text;
};

template <class T>
/// Throws Fail for an Error.
T value_of(patroni::Result<T> result) {
    if (!result) {
        throw Fail(result.error().endpoint.empty() ? result.error().message
                                                   : to_line(result.error()));
    }
    return std::move(*result);
}

std::string yaml_of(const python::Value& config) {
    return value_of(python::dump_yaml(config));
}

/// patronictl writes any value. After an emptied file, every member would lose its settings.
void require_map(const python::Value& config, const std::string& source) {
    if (!config.if_dict()) {
        throw Fail(source + (config.is_none() ? " is empty: a configuration is a map of settings"
                                              : " is not a map of settings"));
    }
}

std::string read_file(const Streams& streams, const std::string& name) {
    return name == k_standard_input ? streams.read_all() : value_of(patroni::read_named_file(name));
}

/// Applies the settings of a file to the configuration.
python::Value patched(const python::Value& config, const Session& session,
                      const std::string& file) {
    const std::string text = read_file(session.streams(), file);
    const std::string source = file == k_standard_input ? "Standard input" : file;
    const python::Value patch = value_of(python::load_yaml(text, source));
    require_map(patch, source);
    // With YAML aliases one container occurs twice, which `patch_config` does not support.
    python::Value result = config.unshared_copy();
    patch_config(*result.if_dict(), *patch.if_dict());
    return result;
}

/// The configuration after the options; nullopt if none is given. They can be combined and are
/// applied in this order: --replace, --apply, --set, --pg.
std::optional<python::Value> changed_by_options(const python::Value& stored, const Session& session,
                                                const Parsed& parsed) {
    std::optional<python::Value> changed;
    const auto given = [](const std::optional<std::string>& file) {
        return file && !file->empty();
    };
    if (const auto file = parsed.text("replace_filename"); given(file)) {
        changed = patched(python::Value(python::Value::Dict{}), session, *file);
    }
    if (const auto file = parsed.text("apply_filename"); given(file)) {
        changed = patched(changed ? *changed : stored, session, *file);
    }
    std::vector<std::string> pairs = parsed.texts("kvpairs");
    for (const std::string& pair : parsed.texts("pgkvpairs")) {
        const std::size_t start = std::min(pair.find_first_not_of(" \t\n\r\v\f"), pair.size());
        pairs.push_back("postgresql.parameters." + pair.substr(start));
    }
    if (!pairs.empty()) {
        changed = (changed ? *changed : stored).deep_copy();
    }
    for (const std::string& pair : pairs) {
        if (const auto set = set_config_pair(*changed->if_dict(), pair); !set) {
            throw Fail(set.error().endpoint.empty() ? set.error().message : to_line(set.error()));
        }
    }
    return changed;
}

/// Applies the options, or opens the editor if there are none.
Edited edited(const python::Value& stored, const std::string& before, Session& session,
              const Parsed& parsed, const std::string& scope) {
    if (auto changed = changed_by_options(stored, session, parsed)) {
        std::string text = yaml_of(*changed);
        return {std::move(*changed), std::move(text)};
    }
    std::string text = edit_text(session.streams(), before, scope);
    // Editing may take longer than the time limit for servers.
    session.begin_limit();
    python::Value config = value_of(python::load_yaml(text, "the edited text"));
    require_map(config, "The edited text");
    return {std::move(config), std::move(text)};
}

/// Throws Fail if the text could not be read back from the DCS.
std::string stored_text(const python::Value& config) {
    const patroni::Value document = value_of(python::to_json_value(config));
    if (const auto problem = patroni::codec::unreadable_reason(document); !problem.empty()) {
        throw Fail("Nothing was written: " + problem);
    }
    return to_json(document, patroni::codec::JsonStyle::stored);
}

/// Writes the key only if it is unchanged since it was read. Otherwise a concurrent change would be
/// lost.
void write_config(Session& session, const std::string& key, const std::string& text,
                  std::uint64_t revision) {
    patroni::StoreOutcome outcome;
    try {
        auto& store = session.store();
        const WriteUnderWay write;
        outcome =
            store.write(patroni::StoreWrite::put_if(key, text, revision), session.store_timeout());
    } catch (const patroni::Failure& failure) {
        session.log("ERROR", "The configuration was not written: " + to_line(failure.error()));
        throw Fail("Config modification aborted due to concurrent changes");
    }
    if (outcome.kind == patroni::OutcomeKind::done) {
        return;
    }
    if (outcome.kind == patroni::OutcomeKind::unknown) {
        throw Fail(outcome.conflict()
                       ? outcome.message
                       : "The store did not tell whether it changed the configuration: look at "
                         "it with show-config");
    }
    if (!outcome.conflict()) {
        session.log("ERROR", "The store refused the configuration: " + outcome.message +
                                 (outcome.server_text.empty()
                                      ? ""
                                      : ": " + patroni::in_quotes(outcome.server_text.escaped())));
    }
    throw Fail("Config modification aborted due to concurrent changes");
}

/// The REST API has no conditional write, so the configuration is compared just before.
void put_config(Session& session, const std::string& scope, const DcsCluster& before,
                const patroni::Value& config) {
    const DcsCluster now = session.read_cluster(scope, std::nullopt);
    if (now.config != before.config) {
        throw Fail("Config modification aborted due to concurrent changes");
    }
    MemberApi api(session);
    for (const DcsMember* member : leader_first(now)) {
        const auto answer = api.try_to_ask(*member, "PUT", "config", &config);
        if (answer && answer->status == 200) {
            return;
        }
        if (answer) {
            throw Fail("Config modification failed: status code=" + std::to_string(answer->status) +
                       ", (" + answer->body + ")");
        }
        if (answer.error().delivery != patroni::Delivery::not_sent) {
            throw Fail(to_line(answer.error()) + ". Check the configuration with show-config");
        }
        session.warn(to_line(answer.error()));
    }
    throw Fail("Config modification failed: no member is accessible");
}

int run_edit_config(Session& session, const Parsed& parsed) {
    const std::string scope = session.scope(parsed);
    const auto group = session.group_or_configured(parsed);
    const DcsCluster cluster = session.read_cluster(scope, group);
    if (cluster.config.is_null()) {
        throw Fail("The config key does not exist in the cluster " + scope);
    }
    const bool quiet = parsed.flag("quiet");
    // An invalid configuration can only be replaced as a whole, and is shown as it is.
    const bool is_replaced = !parsed.text("replace_filename").value_or("").empty();
    const bool is_unread = is_replaced && !cluster.config_fault.empty();
    const python::Value stored =
        is_unread ? python::Value() : python::Value(cluster.readable_config());
    const std::string before = is_unread ? cluster.keys.at("config").value : yaml_of(stored);
    const Edited after = edited(stored, before, session, parsed, scope);
    if (after.config == stored) {
        if (!quiet) {
            session.echo("Not changed");
        }
        return 0;
    }
    const std::string text = stored_text(after.config);
    if (!quiet) {
        show_diff(session, before, after.text);
    }
    const bool from_input = parsed.text("apply_filename") == k_standard_input ||
                            parsed.text("replace_filename") == k_standard_input;
    // The file was read from standard input, so a prompt there would get no answer.
    if (from_input && !parsed.flag("force")) {
        session.echo("Use --force option to apply changes");
        return 0;
    }
    if (!parsed.flag("force") && !confirm(session.streams(), "Apply these changes?")) {
        return 0;
    }
    if (session.has_store()) {
        write_config(session, cluster.path + "config", text, cluster.revision("config"));
    } else {
        put_config(session, scope, cluster, value_of(python::to_json_value(after.config)));
    }
    session.echo("Configuration changed");
    return 0;
}

constexpr std::array k_edit_config_options{
    shared::group,
    OptionSpec{"quiet", "--quiet,-q", OptionKind::flag, "Do not show what changes"},
    OptionSpec{"kvpairs", "--set,-s", OptionKind::texts,
               "Set one value: KEY=VALUE, as often as needed"},
    OptionSpec{"pgkvpairs", "--pg,-p", OptionKind::texts,
               "Set one parameter of PostgreSQL: -s postgresql.parameters.NAME=VALUE in short"},
    OptionSpec{"apply_filename", "--apply", OptionKind::text,
               "Put the settings of a file over the configuration; - is standard input"},
    OptionSpec{"replace_filename", "--replace", OptionKind::text,
               "Replace the configuration by a file; - is standard input"},
    shared::force};
constexpr std::array k_edit_config_arguments{shared::optional_cluster};

}  // namespace

const CommandSpec k_edit_config{{"edit-config", "Change the dynamic configuration of a cluster",
                                 k_edit_config_arguments, k_edit_config_options},
                                &run_edit_config};

}  // namespace patronictl
