#pragma once

#include "patctl/options/credentials.hpp"
#include "patctl/options/grammar.hpp"

#include <patroni/maintenance_tasks.hpp>
#include <patroni/types/discovery.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/timestamp.hpp>

#include <chrono>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace patctl {

/// How a command prints its result; tsv, JSON and YAML are for programs (docs/operations/cli.md).
enum class Format { pretty, tsv, json, yaml };

/// True if the output must be a document even after a failure.
constexpr bool is_document(Format format) {
    return format == Format::json || format == Format::yaml;
}

/// `-h` prints the brief help of a command. `--help` adds the options that commands share.
enum class Help { brief, full };

/// The source: at most one of these is given, or `config_file` with `dcs_url`.
struct SourceOptions {
    std::optional<std::string> url;
    std::optional<std::string> registrator;
    std::optional<std::string> etcd3;
    std::optional<std::string> zookeeper;
    std::optional<std::string> etcd2;
    std::optional<std::string> consul;
    std::optional<std::string> kubernetes;  ///< The namespace.
    std::optional<std::string> api;
    std::optional<std::string> members;
    std::optional<std::string> config_file;
    std::optional<std::string> dcs_url;  ///< Replaces the DCS of the configuration.

    bool operator==(const SourceOptions&) const = default;
};

/// Which clusters of the source, and how to connect to them. Empty file names were not given.
struct ConnectionOptions {
    std::optional<std::string> scope;
    std::optional<int> group;
    std::optional<std::string> name_space;
    std::optional<std::string> context;  ///< Of the kubeconfig.
    std::optional<std::string> kubeconfig;
    bool through_api_server = false;      ///< Of Kubernetes.
    std::optional<std::string> selector;  ///< Of the labels of pods.
    std::vector<std::string> addresses;   ///< Each is NAME=HOST:POSTGRES_PORT[:REST_PORT].
                                          // These follow from the command.
    bool scope_may_be_pod = false;
    bool uses_kubectl = false;
    bool accepts_published = false;
    std::string ca_file;
    std::string certificate_file;
    std::string key_file;
    bool insecure = false;
    std::optional<std::string> user;
    std::optional<std::string> password_file;
    std::optional<std::string> token_file;
    std::optional<std::string> api_user;
    std::optional<std::string> api_password_file;
    bool has_credentials_on_stdin = false;  ///< Of `follow`, which reads them into `credentials`.
    Credentials credentials;
    std::chrono::milliseconds timeout{2500};
    bool has_timeout = false;
    bool ssh = false;
    bool sudo = false;
    std::optional<std::string> sudo_user;
    /// The options for the source and the connection as words for another process, without the URL.
    std::vector<std::string> source_words;
    /// For the commands of `follow`: returns what its Monitor knows about registrator's containers.
    std::function<patroni::Known(const std::string& scope)> known_containers;
};

/// What a command reads.
struct QueryOptions {
    /// The required arguments: METHOD and PATH of `api`, MEMBER and PATH of `health`, HOST of
    /// `drain`, TIME of `silence`, and what `flush` cancels.
    std::vector<std::string> words;
    std::vector<std::string> members_named;
    std::optional<std::string> role;
    std::string awaited = "primary";                    ///< Of `wait`: also "member=pg2:streaming".
    std::optional<std::chrono::milliseconds> patience;  ///< Of `dsn --wait`.
    std::optional<std::size_t> min_members;
    bool sql = false;
    bool test_write = false;
    bool or_primary = false;
    bool uri = false;
    bool pooler = false;
    std::optional<std::string> data;     ///< File of the body; "-": standard input.
    std::vector<std::string> explained;  ///< Settings of `edit-config --explain`.
    std::optional<std::chrono::milliseconds> lock_grace;  ///< Of `follow`.
    std::optional<std::string> known_file;                ///< Of `follow`.
    bool follows = false;
    bool previous = false;
    std::optional<std::string> tail;
    std::vector<std::string> passed_on;  ///< The words after `--`, for psql or kubectl logs.
};

struct ChangeOptions {
    // The rows of the options write into the library's own types, so a new option needs no field.
    patroni::Switchover switchover;
    patroni::Failover failover;
    patroni::Restart restart;
    patroni::Reinitialize reinit;
    patroni::StandbySource standby_source;

    std::optional<std::chrono::seconds> announced;  ///< Time between announcement and change.
    bool any = false;
    bool rolling = false;
    bool resume = false;
    std::optional<std::string> partner;  ///< A source URL, or a scope in the same source.
    std::vector<std::string> settings;   ///< KEY=VALUE of the dynamic configuration.
    std::optional<std::string> apply_file;
    std::optional<std::string> replace_file;
    std::vector<std::string> approved_plans;  ///< Fingerprints; empty: any plan.
    bool anyway = false;
    bool accepts_data_loss = false;
    bool accepts_downtime = false;
    bool is_for_program = false;  ///< No person sees the warnings before the change.
    bool was_confirmed = false;   ///< A person has confirmed the `approved_plans` in the console.
    bool yes = false;
    bool dry_run = false;
    bool no_wait = false;
};

/// Options of `patctl serve`, and of the commands that send requests to it.
struct ServeOptions {
    std::optional<std::string> listen;
    std::vector<std::string> stores;  ///< NAME=URL of each DCS, or the NAME for a silence.
    std::optional<std::string> reason;
    std::vector<std::string> host_names;
    std::string tls_certificate;
    std::string tls_key;
    std::optional<std::string> public_url;  ///< Or only its path.
    std::vector<std::string> peers;
    std::optional<std::string> peer_token_file;
    std::optional<std::string> tokens_file;
    std::optional<std::string> new_token;
    std::vector<std::string> allowed;  ///< Commands for the pages.
    std::optional<std::string> proxy;
    std::string user_header = "X-Forwarded-User";
    std::vector<std::string> operators;
    std::optional<std::string> history;
    bool member_metrics = false;
    std::optional<std::string> server;   ///< URL of a running `serve`.
    std::optional<std::string> problem;  ///< The only kind that `check fleet` reports.
};

struct OutputOptions {
    std::optional<Format> format;
    /// Returns the format of --format, otherwise the usual one.
    Format format_for(bool out_is_terminal) const {
        return format.value_or(out_is_terminal ? Format::pretty : Format::tsv);
    }
    bool quiet = false;
    bool check = false;
    bool strict = false;
    bool markdown = false;
    std::vector<std::string> logs;
    std::optional<patroni::WallTime> since;
    std::optional<patroni::WallTime> until;
    bool all = false;
    std::vector<std::string> forgotten;  ///< Members that were removed for good.
    bool raw = false;
    bool all_changes = false;
    bool repeat = false;
    int verbosity = 0;
    std::optional<Help> help;
};

/// The command line of one of patctl's own commands. `parse_options` refuses options that the
/// command does not have. `resolve_source` finds the source.
struct Options : SourceOptions,
                 ConnectionOptions,
                 QueryOptions,
                 ChangeOptions,
                 ServeOptions,
                 OutputOptions {};

/// The heading of the options that only some commands have.
constexpr std::string_view k_own = "Options";
/// The headings of the options for the source and the connection.
constexpr std::string_view k_source = "Source (choose one)";
constexpr std::string_view k_access = "Connection";
/// The heading of the rarely needed options that all changes have.
constexpr std::string_view k_change = "Changes";

/// Returns every option of patctl's own commands, grouped by the headings of the help.
std::span<const OptionSpec> option_rows();
/// Converts checked values into fields of `options`. Beside the keys of the options there are those
/// of the arguments: "url", "scope" and "word".
Options options_of(const Parsed& parsed, Options options);
/// The time of --announce without a value.
std::chrono::seconds usual_notice();
/// True if the parser accepts this option for the command.
bool has_option(std::string_view command, const OptionSpec& option);
/// True if the option also has an effect on the command. Only these options are in the help, in
/// completions and in suggestions.
bool uses_option(std::string_view command, const OptionSpec& option);
/// True for "switchover" and the other commands that have --dry-run.
bool is_change(std::string_view command);
/// Returns the index of the command word: the first argument that is neither an option nor the
/// value of one.
std::size_t command_index(const std::vector<std::string>& arguments);
/// True for the options of the source and the connection that all commands have.
bool is_about_source(const OptionSpec& option);

/// True if SCOPE selects this cluster: by its name, or by that of the Citus cluster whose group it
/// is. A cluster without a name is selected by any SCOPE.
bool is_wanted(const std::string& scope, const Options& options);

/// True if the name ends with a number, as that of a pod of a StatefulSet does.
bool is_pod_name(std::string_view name);

/// Also accepts NAMESPACE/NAME, as kubectl does. A number after a slash is the group of a Citus
/// cluster. Any other text stays as it is.
std::string scope_of_argument(const std::string& argument);

/// Sets the fields of ConnectionOptions that follow from the command.
void set_kubernetes_options(std::string_view command, Options& options);

/// Reads the arguments after the command word. An Error of kind `config` says what is wrong, and
/// what was probably meant. The arguments add to `given`.
patroni::Result<Options> parse_options(std::string_view command,
                                       std::span<const std::string> arguments, Options given = {});

}  // namespace patctl
