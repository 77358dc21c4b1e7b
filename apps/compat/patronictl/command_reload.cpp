#include "cluster_settings/setting_value.hpp"
#include "patronictl/members.hpp"
#include "patronictl/patronictl_api.hpp"
#include "patronictl/patronictl_commands.hpp"
#include "python/python_text.hpp"

#include <array>

namespace patronictl {
namespace {

/// Members apply a reload in their next HA loop, so the message has its length. Patroni's default
/// is 10 s.
std::string loop_wait_text(const DcsCluster& cluster) {
    const patroni::Value* value = cluster.config.find("loop_wait");
    return patroni::cluster_settings::is_set(value) ? python::str(*value) : "10";
}

int run_reload(Session& session, const Parsed& parsed) {
    const Selection selection = selection_of(session, parsed, "reload");
    const auto cluster = session.read_cluster(selection.cluster_name, selection.group);
    const auto members = select_members(session, cluster, selection);
    MemberApi api(session);
    for (const DcsMember* member : members) {
        const auto answer = api.ask(*member, "POST", "reload");
        if (answer.status == 200) {
            session.echo("No changes to apply on member " + member->name);
        } else if (answer.status == 202) {
            session.echo("Reload request received for member " + member->name +
                         " and will be processed within " + loop_wait_text(cluster) + " seconds");
        } else {
            session.echo("Failed: reload for member " + member->name + ", status code=" +
                         std::to_string(answer.status) + ", (" + answer.body + ")");
        }
    }
    return 0;
}

constexpr std::array k_reload_options{shared::group, shared::role, shared::force};
constexpr std::array k_reload_arguments{shared::cluster, shared::member_names};

}  // namespace

const CommandSpec k_reload{{"reload", "Let members read their configuration files again",
                            k_reload_arguments, k_reload_options},
                           &run_reload};

}  // namespace patronictl
