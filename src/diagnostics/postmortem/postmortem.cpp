#include "postmortem/postmortem.hpp"

#include "base/cluster_name.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/dcs_values.hpp"
#include "doctor/cluster_reader.hpp"
#include "entry_points/member_reads.hpp"
#include "observe/cluster_choice.hpp"
#include "postmortem/incidents.hpp"
#include "postmortem/log_sources.hpp"

#include <patroni/client.hpp>
#include <patroni/store.hpp>

#include <algorithm>
#include <utility>

namespace patroni::postmortem {
namespace {

struct Source {
    ClusterStatus status;
    Cluster published = {};
    ClusterPast past = {};
    std::optional<Error> failure = {};
};

Source read_source(const doctor::Request& request) {
    Source source;
    source.status.scope = doctor::own_scope(request).value_or(request.seeds.scope);
    try {
        const auto report =
            Client(request.seeds, request.options.client).status(request.options.timeout);
        source.status = observe::select_cluster(report.clusters, request.seeds.scope).value();
        source.past.ttl = source.status.ttl;
        source.past.has_synchronous_mode = source.status.sync.has_value();
        if (!is_store(request.seeds.kind)) {
            source.past.history =
                read_member_history(source.status, request.options.client, request.options.timeout)
                    .entries;
            return source;
        }
        const auto clusters =
            Store(request.seeds)
                .clusters(ClusterName::parse(source.status.scope).scope, request.options.timeout);
        for (const Cluster& one : clusters) {
            source.published = one.scope == source.status.scope ? one : source.published;
        }
        source.past.has_failsafe_mode =
            cluster_settings::is_truthy(source.published.config.find("failsafe_mode"));
        if (const auto key = source.published.keys.find("history");
            key != source.published.keys.end()) {
            source.past.history = codec::decode_history(key->second.value).value().entries;
        }
    } catch (const Failure& failure) {
        source.failure = failure.error();
    }
    return source;
}

}  // namespace

Result<PostmortemReport> run(const std::vector<std::string>& logs,
                             const std::optional<doctor::Request>& cluster, const Span& period) {
    auto read = read_log_files(logs, period);
    if (!read) {
        return read.error();
    }
    const Source source = cluster ? read_source(*cluster) : Source();
    if (logs.empty() && cluster) {
        // A host needs much longer for its logs than a server for a response. It gets twice this.
        doctor::Request request = *cluster;
        request.options.timeout *= 12;
        read = doctor::with_sudo(request, [&](const doctor::Request& with_login) {
            return read_host_logs(source.status, source.published, with_login, period);
        });
    }
    if (source.failure && std::ranges::none_of(read->logs, &Log::has_message)) {
        return *source.failure;
    }
    auto report = find_incidents(std::move(read->logs), source.past, period);
    if (!report) {
        return report;
    }
    report->unread = std::move(read->unread);
    if (source.failure) {
        report->unread.push_back("the history of the cluster: " + to_line(*source.failure));
    }
    return report;
}

}  // namespace patroni::postmortem

namespace patroni {

PostmortemReport run_postmortem(const PostmortemOptions& options) {
    if (!options.seeds && options.logs.empty()) {
        throw Failure(
            Error{.kind = ErrorKind::config, .message = "a postmortem needs logs or seeds"});
    }
    const auto cluster = options.seeds
                             ? std::optional(doctor::request_for(*options.seeds, options.access))
                             : std::nullopt;
    return postmortem::run(
               options.logs, cluster,
               {options.since.value_or(WallTime::min()), options.until.value_or(WallTime::max())})
        .value();
}

}  // namespace patroni
