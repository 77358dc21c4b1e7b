#include "patctl/commands/commands.hpp"

#include <array>

namespace patctl {
namespace {

constexpr std::array k_commands = {
    CommandRow{"api", "METHOD PATH [SOURCE] [SCOPE]", "send a request to a member's REST API",
               "Sends one request to one member and prints the response; with -f json also the\n"
               "status, headers and result. A request that any member can answer goes to the\n"
               "first one that responds. For others, choose the member with --member. A write is\n"
               "sent once and without a confirmation, with the credentials of the configuration\n"
               "or --api-user. Its result is printed on stderr, even if you press Ctrl-C.",
               "patctl api GET /cluster --api 10.0.0.1:8008\n"
               "patctl api PATCH /config --data loop_wait.json -c /etc/patroni.yml",
               run_api},
    CommandRow{"discover", "[SOURCE] [SCOPE]", "list the REST API address of every member",
               "Prints host:port of every member's REST API, and what the source knows about the\n"
               "member. No member is queried, except for GET /cluster with --api.",
               "patctl discover --registrator etcd://127.0.0.1:2379/dingo-postgresql95-8008\n"
               "patctl discover --etcd3 10.0.0.1:2379,10.0.0.2:2379 batman -f json",
               run_discover},
    CommandRow{"health", "MEMBER PATH [SOURCE] [SCOPE]", "explain the result of a health check",
               "Sends a health check to a member, as a load balancer does (/replica?lag=1MB,\n"
               "/sync, /read-only, ...), and explains the response: each condition in the\n"
               "member's version of Patroni, whether it is met, and the evidence. The marks are:\n"
               "  yes, NO  the condition is met, or is not met\n"
               "  ?        patctl cannot tell whether it is met\n"
               "  !        the response differs from the expected one, even when repeated\n"
               "  -        a remark, such as a parameter that this version ignores",
               "patctl health pg2 '/replica?lag=1MB' --api 10.0.0.1:8008\n"
               "patctl health pg1 /primary -c /etc/patroni.yml",
               run_health},
    CommandRow{"status", "[SOURCE] [SCOPE]", "show the primary, replica health and problems",
               "Queries all members at the same time and evaluates the cluster. The first line\n"
               "is a summary: OK, DEGRADED, NO LEADER, SPLIT or UNKNOWN, the primary, and the\n"
               "number of healthy replicas.",
               "patctl status --api http://10.0.0.1:8008\n"
               "patctl status -c /etc/patroni.yml --check",
               run_status},
    CommandRow{"explain", "[SOURCE] [SCOPE]",
               "list failover candidates and what a failover would lose",
               "Queries all members and lists the failover candidates, the best first. Shows why\n"
               "other members are not eligible, and what a failover would lose. It changes\n"
               "nothing.",
               "patctl explain batman\n"
               "patctl explain http://10.0.0.1:8008",
               run_explain},
    CommandRow{
        "wait", "[SOURCE] [SCOPE] [--for WHAT]",
        "block until a cluster or member reaches a given state",
        "Checks the cluster once a second, until it is in the state WHAT:\n"
        "  primary            a primary is running, and nothing is known to make writes fail\n"
        "  ok                 status reports OK, and the list of members is complete\n"
        "  config-applied     all members have applied the configuration; none needs a restart\n"
        "  member=NAME:STATE  the member's PostgreSQL or its replication is in this state,\n"
        "                     such as running or streaming\n"
        "The cluster need not exist yet, if you name it.",
        "patctl wait batman --for primary\n"
        "patctl wait batman --for member=pg3:streaming --timeout 10min",
        run_wait},
    CommandRow{"dsn", "[SOURCE] [SCOPE] [MEMBER...]", "print a libpq connection string",
               "Prints host and port of the primary, or with --role replica of a nearby replica.\n"
               "Replicas that are at most a minute behind are preferred. --role any also accepts\n"
               "the leader. With --uri, prints a URI that stays correct after a failover. For\n"
               "--role replica, it has the replicas that may get reads now, and the leader.",
               "patctl dsn batman --uri\n"
               "patctl dsn batman --role replica --or-primary --wait 30",
               run_dsn},
    CommandRow{"psql", "[SOURCE] [SCOPE] [MEMBER] [-- ARGUMENT...]",
               "open psql in a pod (Kubernetes)",
               "Runs psql as user postgres in the pod of the primary, or of the named member. It\n"
               "needs kubectl and the permission to create pods/exec. --role replica takes a\n"
               "replica that may get reads, as dsn does.",
               "patctl psql batman -- -d shop -c 'select 1'\n"
               "patctl psql batman --role replica",
               run_psql},
    CommandRow{"logs", "[SOURCE] [SCOPE] [MEMBER] [-- OPTION...]",
               "print the log of a pod (Kubernetes)",
               "Prints the output of Patroni's container in the pod of the primary, or of the\n"
               "named member. It needs kubectl, which also gets the options after --.",
               "patctl logs batman --follow --tail 20\n"
               "patctl logs batman-1 --previous",
               run_logs},
    CommandRow{"doctor", "[SOURCE] [SCOPE]", "find configuration, DCS and member problems",
               "Checks the DCS, the REST API and PostgreSQL of each member, and the files of this\n"
               "host, or of all hosts with --ssh. The first line has the cause, and each failure\n"
               "has a next step. Risks show what the next failure would break. For a single\n"
               "cluster, PGUSER or PGSERVICE implies --sql.",
               "patctl doctor --etcd3 10.0.0.1:2379 batman --ssh --sudo\n"
               "patctl doctor -c /etc/patroni.yml -f json",
               run_doctor},
    CommandRow{"postmortem", "[SOURCE] [SCOPE] [--logs PATH]...",
               "explain past failovers and outages",
               "Reads the logs of Patroni and PostgreSQL: those of this host, of all hosts with\n"
               "--ssh, or the files of --logs, which need no cluster. For each incident it prints\n"
               "the cause, the time without writes, discarded WAL, and a timeline.",
               "patctl postmortem -c /etc/patroni.yml --ssh --since 2030-01-31\n"
               "patctl postmortem --logs db1 --logs db2 --logs db3 --markdown",
               run_postmortem},
    CommandRow{
        "watch", "[SOURCE] SCOPE|--all", "print cluster changes as they happen",
        "Prints the present state in the DCS, which ends with the line \"current\". Then it\n"
        "prints one line for each change of the leader lock, the members or the\n"
        "configuration, until it is interrupted. If the DCS could not report all changes,\n"
        "it prints \"gap\", and then what differs from the last state that it saw.",
        "patctl watch --etcd3 10.0.0.1:2379 batman\n"
        "patctl watch -c /etc/patroni.yml --all -f json",
        run_watch},
    CommandRow{"dcs dump", "[SOURCE] SCOPE", "print all DCS keys of a cluster",
               "Prints every key below the cluster's path with its revision and value, all read\n"
               "in one consistent state.",
               "patctl dcs dump --etcd3 10.0.0.1:2379 batman\n"
               "patctl dcs dump -c /etc/patroni.yml batman -f json",
               run_dcs_dump},
    CommandRow{"switchover", "[SOURCE] [SCOPE]", "switch the leader role to another member",
               "Promotes another member while the old leader is running. It is refused unless\n"
               "the candidate receives the leader's WAL within a few seconds. Without\n"
               "--candidate, Patroni chooses the healthiest member. If the leader does not\n"
               "respond, --accept-data-loss sends the request through the DCS.",
               "patctl switchover batman --candidate pg2\n"
               "patctl switchover http://10.0.0.1:8008 --dry-run",
               run_switchover},
    CommandRow{"failover", "--candidate NAME [SOURCE] [SCOPE]",
               "promote a member, even without a leader (may lose data)",
               "Promotes the candidate, even if there is no leader. Commits that it has not\n"
               "received are lost. While the primary is running, the candidate must catch up\n"
               "with it, unless you use --anyway.",
               "patctl failover batman --candidate pg2\n"
               "patctl failover etcd3://10.0.0.1 batman --candidate pg2 --dry-run",
               run_failover},
    CommandRow{"drain", "HOST|MEMBER [SOURCE] [SCOPE]", "move all leaders off a host",
               "Use this before you patch a host: it switches over each cluster whose leader is\n"
               "on the host to the best member elsewhere, one cluster at a time. Then it prints\n"
               "the commands that switch back. In Kubernetes, HOST can also be the name of a\n"
               "node, as for kubectl drain.",
               "patctl drain 10.0.0.1 etcd3://10.0.0.9\n"
               "patctl drain pg1 batman --dry-run",
               run_drain},
    CommandRow{"restart", "[SOURCE] [SCOPE] [MEMBER...]", "restart PostgreSQL on members",
               "Restarts PostgreSQL on all members or on the named ones, the leader last. Stops\n"
               "at the first member that does not come back. With --rolling, writes are\n"
               "interrupted only for the few seconds of a switchover.",
               "patctl restart batman pg3\n"
               "patctl restart batman --pending --rolling",
               run_restart},
    CommandRow{"reinit", "[SOURCE] SCOPE MEMBER...", "rebuild replicas (deletes their data)",
               "Deletes the data directory of each named replica, and copies the data from\n"
               "another member.",
               "patctl reinit batman pg3\n"
               "patctl reinit http://10.0.0.1:8008 --member pg3",
               run_reinit},
    CommandRow{"reload", "[SOURCE] [SCOPE] [MEMBER...]", "reload the members' configuration files",
               "Sends a reload to all members, or to the named ones: they read their\n"
               "configuration files again.",
               "patctl reload batman\n"
               "patctl reload batman pg2 --yes",
               run_reload},
    CommandRow{"pause", "[SOURCE] [SCOPE]", "pause automatic failover (maintenance mode)",
               "While the cluster is paused, Patroni takes no action on its own.",
               "patctl pause batman\n"
               "patctl pause http://10.0.0.1:8008 --yes",
               run_pause},
    CommandRow{"resume", "[SOURCE] [SCOPE]", "resume automatic failover",
               "Patroni manages the cluster again, including automatic failover.",
               "patctl resume batman\n"
               "patctl resume http://10.0.0.1:8008 --yes",
               run_resume},
    CommandRow{"edit-config", "[SOURCE] [SCOPE] [KEY=VALUE...]", "change the dynamic configuration",
               "Changes the given settings, or opens an editor. Values that Patroni or\n"
               "PostgreSQL would ignore are refused. null removes a setting. Also: config edit,\n"
               "config set, config show.",
               "patctl edit-config batman ttl=60 -p max_connections=200 --dry-run\n"
               "patctl edit-config batman --explain work_mem",
               run_edit_config},
    CommandRow{"flush", "[SOURCE] [SCOPE] [MEMBER...] restart|switchover",
               "cancel a scheduled switchover or restart",
               "Cancels the scheduled switchover, or the scheduled restarts of all members or of\n"
               "the named ones.",
               "patctl flush batman switchover\n"
               "patctl flush batman pg2 restart",
               run_flush},
    CommandRow{
        "silence", "SCOPE TIME [MEMBER...] [--server URL]",
        "suppress alerts during planned work on a cluster",
        "Suppresses alerts of patctl serve that are caused by planned work on this\n"
        "cluster, or on the named members, for the given time. Split brain still alerts, and\n"
        "so does a cluster without writes if only members are named. A time of 1s ends\n"
        "the silence. If several DCSs have this cluster, name one with --store.",
        "patctl silence batman 30min --reason 'kernel update'\n"
        "patctl silence batman 2h pg3 --server https://console.example",
        run_silence},
    CommandRow{"remove", "[SOURCE] SCOPE", "delete a cluster's keys from the DCS",
               "Deletes the keys of a cluster that no longer exists, including its\n"
               "configuration. Refuses a running cluster: stop its members first. PostgreSQL\n"
               "data is not touched.",
               "patctl remove etcd3://10.0.0.1 batman\n"
               "patctl remove -c /etc/patroni.yml batman --dry-run",
               run_remove},
    CommandRow{
        "demote-cluster", "--host HOST [SOURCE] [SCOPE]", "turn the cluster into a standby cluster",
        "The cluster replicates from the given server, and no longer accepts writes.",
        "patctl demote-cluster batman --host 10.1.0.1 --port 5432\n"
        "patctl demote-cluster batman --host 10.1.0.1 --port 5432 --primary-slot-name batman",
        run_demote_cluster},
    CommandRow{"promote-cluster", "[SOURCE] [SCOPE]",
               "turn a standby cluster into a regular cluster",
               "The cluster stops replicating from another server, and accepts writes.",
               "patctl promote-cluster batman\n"
               "patctl promote-cluster http://10.0.0.1:8008 --dry-run",
               run_promote_cluster},
};

}  // namespace

std::span<const CommandRow> command_rows() {
    return k_commands;
}

}  // namespace patctl
