#pragma once

#include "entry_points/call_loop.hpp"
#include "roster/container_index.hpp"
#include "roster/roster.hpp"

#include <patroni/member.hpp>
#include <patroni/runtime.hpp>
#include <patroni/seeds.hpp>

#include <chrono>
#include <list>
#include <memory>
#include <optional>
#include <string>

namespace patroni {

/// Sends GET requests to the members of a roster that a Monitor keeps current, without a listing
/// of its own. A response counts only if it is from the member that the roster has at that address.
class RosterReads {
public:
    struct Read {
        std::string member;   ///< Any of its names.
        std::string cluster;  ///< Can be empty.
        std::string target;
        std::chrono::milliseconds timeout;
    };
    /// nullopt: the roster is not enough, so the member must be sought with `choose_members`.
    using Answer = std::optional<Result<Reply<RawRequest::Data>>>;

    /// Use it only on the thread of `runtime`. Give it another Runtime than the Monitor, whose own
    /// requests to a member would wait for a slow read. Throws Failure (limit).
    RosterReads(Runtime& runtime, Seeds source, std::shared_ptr<const roster::Roster> roster,
                MemberOptions options);

    /// The roster of any other source is no faster than a search, or lacks the way to a member.
    static bool supports(Seeds::Kind source);

    /// `done` can be called before this function returns. It is not called after the destructor.
    void start(const Read& read, Callback<void(Answer)> done);

private:
    struct Call {
        RosterEntry expected;
        Member member;
        std::chrono::steady_clock::time_point deadline;
        Callback<void(Answer)> done;
    };
    using Running = std::list<Call>::iterator;

    const roster::ContainerIndex& index();
    std::optional<RosterEntry> find(const Read& read);
    void on_reply(Running call, Reply<RawRequest::Data> reply);
    void judge(Running call, const MemberStatus& sender, Reply<RawRequest::Data> reply);
    void fail(Running call, Error error);
    void finish(Running call, Answer answer);

    CallLoop loop_;
    Seeds source_;
    std::shared_ptr<const roster::Roster> roster_;
    MemberOptions options_;
    std::optional<roster::ContainerIndex> index_;
    std::uint64_t indexed_version_ = 0;
    std::list<Call> calls_;
};

}  // namespace patroni
