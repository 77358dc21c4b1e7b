#include "base/named_file.hpp"
#include "base/text.hpp"
#include "codec/member_decoder.hpp"
#include "patctl/commands/commands.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/failure.hpp"
#include "patctl/render/command_output.hpp"
#include "patctl/render/words.hpp"
#include "patctl/source/member_choice.hpp"
#include "patctl/source/source.hpp"
#include "patctl/stop_signals.hpp"
#include "rest/member_trust.hpp"

#include <patroni/member.hpp>
#include <patroni/member_group.hpp>
#include <patroni/types/capability.hpp>

#include <algorithm>
#include <array>
#include <cctype>
#include <chrono>
#include <optional>
#include <string_view>
#include <utility>

namespace patctl {
namespace {

using patroni::ChosenMember;
using patroni::Error;
using patroni::ErrorKind;
using patroni::Origin;
using patroni::RawRequest;
using patroni::Result;
using Reply = patroni::Reply<RawRequest::Data>;

/// For some requests Patroni returns 200 although it did something else.
int exit_code(const Reply& reply) {
    return reply.data.outcome   ? patctl::exit_code(*reply.data.outcome)
           : reply.status < 400 ? exit_done
                                : exit_failed;
}

/// Limit for the identity check before a write.
constexpr std::chrono::seconds k_identity{1};

Result<std::string> read_body(const std::string& file) {
    auto body = patroni::read_file_or_input(file);
    return body && body->empty() ? misuse("--data " + file + " is empty") : std::move(body);
}

Result<RawRequest> parse_request(const Options& options) {
    RawRequest request;
    request.method = options.words[0];
    std::ranges::transform(request.method, request.method.begin(),
                           [](unsigned char c) { return static_cast<char>(std::toupper(c)); });
    request.target = options.words[1];
    if (!request.target.starts_with('/')) {
        return misuse("the path must start with a slash: /" + request.target);
    }
    if (options.data) {
        auto body = read_body(*options.data);
        if (!body) {
            return std::move(body).error();
        }
        request.body = *std::move(body);
    }
    return request;
}

/// True for requests that any member can answer. `POST /failsafe` is for a single member.
bool is_about_cluster(const RawRequest& request) {
    constexpr std::array<std::string_view, 6> k_paths = {"/cluster",    "/history",  "/config",
                                                         "/switchover", "/failover", "/failsafe"};
    const auto path = std::string_view(request.target).substr(0, request.target.find('?'));
    return std::ranges::find(k_paths, path) != k_paths.end() &&
           !(path == "/failsafe" && !request.is_read());
}

/// One run of `patctl api`: `prepare`, `send`, then `print` or `fail`.
class ApiCall {
public:
    ApiCall(const Options& options, Terminal& terminal) : options_(options), terminal_(terminal) {}

    /// Reads the options and the configuration, and chooses the members.
    Result<void> prepare() {
        auto request = parse_request(options_);
        if (!request) {
            return std::move(request).error();
        }
        call_.request = *std::move(request);
        auto source = resolve_source(options_, terminal_);
        if (!source) {
            return std::move(source).error();
        }
        source_ = *std::move(source);
        auto how = member_options(source_, options_, terminal_);
        if (!how) {
            return std::move(how).error();
        }
        how_ = *std::move(how);
        begun_ = std::chrono::steady_clock::now();
        const auto& names = options_.members_named;
        if (!names.empty() && names.back().empty()) {
            return misuse("--member is empty");
        }
        auto chosen = find_members(source_, options_, terminal_,
                                   {.member = names.empty() ? "" : names.back(),
                                    .is_for_change = !call_.request.is_read()});
        if (!chosen) {
            return std::move(chosen).error();
        }
        members_ = chosen->named ? std::vector{*chosen->named} : chosen->of_cluster;
        if (members_.size() > 1 && !is_about_cluster(call_.request)) {
            return misuse(call_.request.method + " " + render::safe(call_.request.target) +
                          " is for a single member: name it with --member. The members are: " +
                          chosen->names());
        }
        return {};
    }

    Result<void> send() {
        // Any of these members may be chosen later.
        for (const auto& member : members_) {
            if (auto trusted = patroni::rest::check_trust(source_.seeds, how_.user, member.api);
                !trusted && !call_.request.is_read()) {
                return trusted;
            }
        }
        try {
            return members_.size() > 1 ? send_to_any() : send_to(members_.front());
        } catch (const patroni::Failure& failure) {
            return failure.error();
        }
    }

    /// Prints an error, and a document if the format is one.
    int fail(const Error& error) {
        const auto format = options_.format.value_or(Format::pretty);
        if (is_document(format) && error.kind != ErrorKind::config) {
            call_.error = error;
            terminal_.out(render::call_text(call_, format));
        }
        Error named = error;
        if (!call_.member.empty() && call_.member != call_.api.address.text()) {
            named.endpoint =
                call_.member + (error.endpoint.empty() ? "" : ", " + error.endpoint.raw());
        }
        return report_failure(named, terminal_);
    }

    /// The body is on standard output, and everything else on standard error.
    int print() const {
        const auto format = options_.format_for(terminal_.out_is_terminal);
        if (options_.verbosity > 0 && !is_document(format)) {
            terminal_.err(render::head_text(call_));
        }
        terminal_.out(render::call_text(call_, format));
        terminal_.call = call_;
        const auto& outcome = call_.reply.data.outcome;
        if (outcome && !is_document(format)) {
            terminal_.err(render::safe(call_.member) + ": " + to_line(*outcome) + "\n");
        } else if (call_.reply.status >= 400 && !is_document(format)) {
            terminal_.err("patctl: " + render::safe(call_.member) + ": HTTP " +
                          std::to_string(call_.reply.status) + "\n");
        }
        return exit_code(call_.reply);
    }

private:
    Result<void> send_to(const ChosenMember& chosen) {
        call_.member = chosen.name;
        call_.api = chosen.api;
        if (call_.request.is_read()) {
            patroni::Member member(chosen.api, how_);
            call_.reply = member.call(call_.request, {.timeout = timeout()});
            return {};
        }
        return write_to(chosen);
    }

    /// After a signal, the outcome is printed as unknown: the member may still carry out the
    /// request.
    Result<void> write_to(const ChosenMember& chosen) {
        if (auto other = check_identity(chosen); !other) {
            return other;
        }
        signals_.emplace(runtime_, [this] { operation_.cancel(); });
        patroni::Member member(runtime_, chosen.api, how_);
        std::optional<Result<Reply>> answer;
        operation_ = member.start(call_.request, {.timeout = timeout()}, [&](Result<Reply> reply) {
            answer = std::move(reply);
            runtime_.stop();
        });
        runtime_.run();
        if (!*answer) {
            return std::move(*answer).error();
        }
        call_.reply = **std::move(answer);
        return {};
    }

    /// Refuses to send the request or the password to a member of another cluster. A member that
    /// does not respond gets the request anyway, and the outcome says so.
    Result<void> check_identity(const ChosenMember& chosen) const {
        if (chosen.own_name.empty() && chosen.scope.empty()) {
            return {};  // The user gave the address.
        }
        try {
            const auto status = patroni::Member(chosen.api, how_)
                                    .call(patroni::GetStatus{}, {.timeout = k_identity});
            const std::string other =
                patroni::codec::identity_mismatch(status.data, chosen.scope, chosen.own_name, "");
            return other.empty()
                       ? Result<void>()
                       : refused("nothing was sent: the address of " +
                                 patroni::in_quotes(chosen.name) + " belongs to " + other);
        } catch (const patroni::Failure&) {
            return {};
        }
    }

    /// A read uses the first response. A write goes to the first member that responds to a status
    /// request.
    Result<void> send_to_any() {
        std::vector<Origin> origins;
        for (const auto& member : members_) {
            origins.push_back(member.api);
        }
        patroni::MemberGroup group(origins, how_);
        if (!call_.request.is_read()) {
            const auto alive = group.first_good(patroni::GetStatus{}, {.timeout = time_left()});
            return send_to(named(alive.member));
        }
        auto reply = group.first_good(call_.request, {.timeout = timeout()});
        const auto& chosen = named(reply.member);
        call_.member = chosen.name;
        call_.api = chosen.api;
        call_.reply = std::move(reply);
        return {};
    }

    const ChosenMember& named(const Origin& api) const {
        return *std::ranges::find(members_, api, &ChosenMember::api);
    }

    /// Returns the limit of one request; 0 is the library's limit for this call. Writes such as a
    /// restart have that limit unless the user gave one.
    std::chrono::milliseconds timeout() const {
        return call_.request.is_read() || options_.has_timeout ? time_left()
                                                               : std::chrono::milliseconds(0);
    }

    /// `--timeout` includes the time to find the members.
    std::chrono::milliseconds time_left() const {
        using std::chrono::milliseconds;
        const auto spent = std::chrono::steady_clock::now() - begun_;
        return std::max(milliseconds(1), std::chrono::ceil<milliseconds>(options_.timeout - spent));
    }

    const Options& options_;
    Terminal& terminal_;
    ResolvedSource source_;
    patroni::MemberOptions how_;
    std::vector<ChosenMember> members_;
    std::chrono::steady_clock::time_point begun_;
    patroni::codec::MemberCall call_;
    patroni::Runtime runtime_;  ///< For a write.
    patroni::Operation operation_;
    std::optional<StopSignals> signals_;  ///< Exists until the outcome is printed.
};

}  // namespace

int run_api(const Options& options, Terminal& terminal) {
    ApiCall call(options, terminal);
    if (auto prepared = call.prepare(); !prepared) {
        return call.fail(prepared.error());
    }
    if (auto sent = call.send(); !sent) {
        return call.fail(sent.error());
    }
    return call.print();
}

}  // namespace patctl
