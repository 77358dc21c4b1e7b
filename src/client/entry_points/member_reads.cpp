#include "entry_points/member_reads.hpp"

#include "base/deadline_after.hpp"
#include "base/logging.hpp"
#include "entry_points/call_loop.hpp"
#include "observe/cluster_request.hpp"

#include <algorithm>
#include <utility>

namespace patroni {
namespace {

void set_aliases(History& history, const ClusterStatus& cluster) {
    for (HistoryEntry& entry : history.entries) {
        if (!entry.new_leader) {
            continue;
        }
        const auto member =
            std::ranges::find(cluster.members, *entry.new_leader, &MemberHealth::patroni_name);
        if (member != cluster.members.end() && !member->discovered.alias.empty()) {
            entry.new_leader_alias = member->discovered.alias;
        }
    }
}

rest::MemberAccess access_with(const ClientOptions& options) {
    return {.tls = std::make_shared<const TlsSettings>(options.member_tls)};
}

}  // namespace

void request_history(requests::Dispatcher& dispatcher, const ClusterStatus& cluster,
                     rest::MemberAccess access, Callback<void(Result<History>)> done) {
    Result<Origin> recipient = observe::choose_recipient(cluster);
    if (!recipient) {
        return done(std::move(recipient).error());
    }
    access.origin = *std::move(recipient);
    dispatcher.get_history(std::move(access),
                           [cluster, done = std::move(done)](Result<History> history) mutable {
                               if (history) {
                                   set_aliases(*history, cluster);
                               }
                               done(std::move(history));
                           });
}

void request_config(requests::Dispatcher& dispatcher, const ClusterStatus& cluster,
                    rest::MemberAccess access, Callback<void(Result<Value>)> done) {
    Result<Origin> recipient = observe::choose_recipient(cluster);
    if (!recipient) {
        return done(std::move(recipient).error());
    }
    access.origin = *std::move(recipient);
    dispatcher.get_config(std::move(access), std::move(done));
}

History read_member_history(const ClusterStatus& cluster, const ClientOptions& options,
                            std::chrono::milliseconds timeout) {
    CallLoop loop(nullptr, {.log = options.log});
    return loop.block<History>(timeout, [&](std::chrono::milliseconds left, auto done) {
        request_history(loop.dispatcher(), cluster,
                        access_with(options).to({}, deadline_after(left)), std::move(done));
    });
}

MemberStatus read_member_status(const Origin& api, const ClientOptions& options,
                                std::chrono::milliseconds timeout) {
    CallLoop loop(nullptr, {.log = options.log});
    return loop.block<MemberStatus>(timeout, [&](std::chrono::milliseconds left, auto done) {
        loop.dispatcher().get_status(access_with(options).to(api, deadline_after(left)),
                                     std::move(done));
    });
}

}  // namespace patroni
