#include "change/server_versions.hpp"

#include "base/operation_of.hpp"
#include "codec/member_decoder.hpp"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace patroni::change {
namespace {

struct Round {
    Cluster cluster;
    Callback<void(Result<Cluster>)> done;
    std::size_t open = 0;  ///< Requests without a result.
    std::optional<Error> cancelled;
    std::vector<Operation> calls;

    void cancel() { std::ranges::for_each(calls, &Operation::cancel); }

    void on_status(PublishedMember& member, const Result<MemberStatus>& status) {
        if (!status && status.error().kind == ErrorKind::cancelled) {
            cancelled = status.error();
        } else if (status &&
                   codec::identity_mismatch(*status, cluster.scope, member.name, "").empty()) {
            member.server_version = status->server_version;
        }
        if (--open == 0) {
            done(cancelled ? Result<Cluster>(*std::move(cancelled))
                           : Result<Cluster>(std::move(cluster)));
        }
    }
};

}  // namespace

Operation add_server_versions(const ClusterIo& io, Cluster cluster,
                              Callback<void(Result<Cluster>)> done) {
    const auto round = std::make_shared<Round>();
    round->cluster = std::move(cluster);
    round->done = std::move(done);
    auto& members = round->cluster.members;
    round->open = static_cast<std::size_t>(
        std::ranges::count_if(members, [](const auto& member) { return member.api.has_value(); }));
    if (round->open == 0) {
        round->done(std::move(round->cluster));
        return {};
    }
    for (PublishedMember& member : members) {
        if (member.api) {
            round->calls.push_back(io.get_status(
                *member.api, k_probe_timeout, [round, &member](const Result<MemberStatus>& status) {
                    round->on_status(member, status);
                }));
        }
    }
    return operation_of(round);
}

}  // namespace patroni::change
