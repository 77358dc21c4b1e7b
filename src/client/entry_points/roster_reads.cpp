#include "entry_points/roster_reads.hpp"

#include "base/deadline_after.hpp"
#include "codec/member_decoder.hpp"
#include "entry_points/make_member_access.hpp"
#include "requests/dispatcher.hpp"
#include "rest/address_map.hpp"

#include <algorithm>
#include <utility>

namespace patroni {
namespace {

bool is_status_of(const RosterEntry& member, const MemberStatus& status) {
    const std::string name =
        member.is_found_by_address() ? member.memory.patroni_name : member.name.value_or("");
    return codec::identity_mismatch(status, member.scope.value_or(""), name,
                                    member.memory.system_identifier)
        .empty();
}

}  // namespace

RosterReads::RosterReads(Runtime& runtime, Seeds source,
                         std::shared_ptr<const roster::Roster> roster, MemberOptions options)
    : loop_(&runtime, {.log = options.log}),
      source_(std::move(source)),
      roster_(std::move(roster)),
      options_(std::move(options)) {}

const roster::ContainerIndex& RosterReads::index() {
    if (const std::uint64_t version = roster_->version(); !index_ || version != indexed_version_) {
        roster::Members containers = roster_->known().members;
        rest::map_addresses(source_, containers);
        indexed_version_ = version;
        return index_.emplace(std::move(containers), source_.registrator_options.system_identifier);
    }
    return *index_;
}

bool RosterReads::supports(Seeds::Kind source) {
    return source == Seeds::Kind::registrator ||
           (is_store(source) && source != Seeds::Kind::kubernetes);
}

std::optional<RosterEntry> RosterReads::find(const Read& read) {
    if (source_.kind == Seeds::Kind::registrator) {
        const RosterEntry* container = index().find(read.member, read.cluster);
        return container != nullptr ? std::optional(*container) : std::nullopt;
    }
    roster::Members members = roster_->members_of(read.cluster);
    rest::map_addresses(source_, members);
    const auto named = std::ranges::find(members, read.member, &RosterEntry::name);
    return named != members.end() && !named->seen_at ? std::optional(*named) : std::nullopt;
}

void RosterReads::start(const Read& read, Callback<void(Answer)> done) {
    const std::optional<RosterEntry> member = find(read);
    // Without a scope, no response could show that another member has the address.
    if (!member || !member->api || !member->scope) {
        return done(std::nullopt);
    }
    const auto call =
        calls_.emplace(calls_.end(), *member, Member(loop_.runtime(), *member->api, options_),
                       deadline_after(read.timeout), std::move(done));
    call->member.start(RawRequest{.target = read.target}, {.timeout = read.timeout},
                       [this, call](Result<Reply<RawRequest::Data>> reply) {
                           reply ? on_reply(call, *std::move(reply))
                                 : fail(call, std::move(reply).error());
                       });
}

/// `GET /patroni` and the health checks name their sender. Other responses need a second request,
/// except with a DCS, whose watch keeps the addresses current.
void RosterReads::on_reply(Running call, Reply<RawRequest::Data> reply) {
    if (const auto status = codec::decode_member_status(reply.body);
        status && !status->scope.empty()) {
        return judge(call, *status, std::move(reply));
    }
    if (is_store(source_.kind)) {
        return finish(call, std::move(reply));
    }
    const RosterEntry& expected = call->expected;
    loop_.dispatcher().observe(
        expected.api, expected.postgres,
        make_member_access({}, options_).to(call->member.origin(), call->deadline),
        {.for_hang = true, .after_failure = false, .hang_time = requests::k_hang_check_timeout},
        [this, call, reply = std::move(reply)](observe::Observation&& seen) mutable {
            // A member whose PostgreSQL is hung cannot name itself, and is still worth its
            // response.
            seen.answer ? judge(call, *seen.answer, std::move(reply))
                        : finish(call, std::move(reply));
        });
}

void RosterReads::judge(Running call, const MemberStatus& sender, Reply<RawRequest::Data> reply) {
    finish(call, is_status_of(call->expected, sender) ? Answer(std::move(reply)) : std::nullopt);
}

/// The member may have moved. But a second request would block another thread of a slow Patroni.
void RosterReads::fail(Running call, Error error) {
    if (error.kind != ErrorKind::timeout || error.delivery == Delivery::not_sent) {
        return finish(call, std::nullopt);
    }
    error.endpoint = call->expected.display_name() + ", " + error.endpoint.raw();
    finish(call, std::move(error));
}

void RosterReads::finish(Running call, Answer answer) {
    Callback<void(Answer)> done = std::move(call->done);
    calls_.erase(call);
    done(std::move(answer));
}

}  // namespace patroni
