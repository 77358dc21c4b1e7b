#include "base/deadline_after.hpp"
#include "base/logging.hpp"
#include "entry_points/call_loop.hpp"
#include "entry_points/make_member_access.hpp"
#include "entry_points/runtime_impl.hpp"
#include "rest/member_caller.hpp"
#include "transport/http_client.hpp"

#include <patroni/member.hpp>

#include <optional>

namespace patroni {
namespace {

constexpr std::uint16_t k_default_port = 8008;
constexpr std::chrono::milliseconds k_read_retry_delay{100};

}  // namespace

rest::MemberAccess make_member_access(Origin member, const MemberOptions& options) {
    return {.origin = std::move(member),
            .tls = std::make_shared<const TlsSettings>(options.tls),
            .credentials = {options.user, options.password, options.authenticate_reads},
            .retry = {.min_delay = k_read_retry_delay}};
}

class [[gnu::visibility("hidden")]] Member::Impl {
public:
    using Done = Callback<void(Result<rest::AnyReply>)>;

    Impl(Runtime* runtime, Origin origin, const MemberOptions& options)
        : loop_(runtime, {.max_connections = 1, .log = options.log}),
          caller_(loop_.http(), make_member_access(std::move(origin), options)) {}

    CallLoop& loop() noexcept { return loop_; }
    const OwningProcess& owner() const noexcept { return loop_.owner(); }
    const Origin& origin() const noexcept { return caller_.access().origin; }
    std::optional<Version> version() const { return caller_.version(); }

    /// Only requests that change nothing are retried. The timeout starts now, not when the loop
    /// sends the request.
    Operation start(const rest::AnyRequest& request, CallOptions options, Done done) {
        const auto deadline = deadline_after(request.timeout_or_default(options.timeout));
        const int more_attempts = request.may_change() ? 0 : options.attempts - 1;
        return loop_.begin<rest::AnyReply>(
            std::move(done), [this, request, deadline, more_attempts](Done next) {
                return caller_.start(request, deadline, more_attempts, std::move(next));
            });
    }

    rest::AnyReply call(const rest::AnyRequest& request, CallOptions options) {
        return loop_.block<rest::AnyReply>(request.timeout_or_default(options.timeout),
                                           [&](std::chrono::milliseconds left, Done done) {
                                               options.timeout = left;
                                               start(request, options, std::move(done));
                                           });
    }

private:
    CallLoop loop_;
    rest::MemberCaller caller_;
};

Member::Member(std::string_view url, MemberOptions options)
    : impl_(std::make_unique<Impl>(nullptr, parse_origin(url, k_default_port).value(), options)) {}
Member::Member(Origin origin, MemberOptions options)
    : impl_(std::make_unique<Impl>(nullptr, std::move(origin), options)) {}
Member::Member(Runtime& runtime, Origin origin, MemberOptions options)
    : impl_(std::make_unique<Impl>(&runtime, std::move(origin), options)) {}
Member::Member(Member&&) noexcept = default;

Member::~Member() {
    abandon_if_inherited(impl_);
}

Member& Member::operator=(Member&& other) noexcept {
    abandon_if_inherited(impl_);
    impl_ = std::move(other.impl_);
    return *this;
}

const Origin& Member::origin() const {
    return impl_->origin();
}

std::optional<Version> Member::version() const {
    return impl_->version();
}

template <class Request>
Reply<typename Request::Data> Member::call(Request request, CallOptions options) {
    return rest::reply_of<Request>(impl_->call(std::move(request), options));
}

template <class Request>
Operation Member::start(Request request, CallOptions options,
                        Callback<void(Result<Reply<typename Request::Data>>)> done) {
    impl_->loop().check_start(done);
    return impl_->start(std::move(request), options, rest::typed<Request>(std::move(done)));
}

// The templates are defined here to keep the public header free of other includes.
#define PATRONI_REQUEST(Request)                                      \
    template Reply<Request::Data> Member::call(Request, CallOptions); \
    template Operation Member::start(Request, CallOptions,            \
                                     Callback<void(Result<Reply<Request::Data>>)>);
PATRONI_REQUEST(GetStatus)
PATRONI_REQUEST(GetCluster)
PATRONI_REQUEST(GetHistory)
PATRONI_REQUEST(GetConfig)
PATRONI_REQUEST(GetMetrics)
PATRONI_REQUEST(GetFailsafe)
PATRONI_REQUEST(CheckHealth)
PATRONI_REQUEST(CheckLiveness)
PATRONI_REQUEST(CheckReadiness)
PATRONI_REQUEST(RawRequest)
PATRONI_REQUEST(PatchConfig)
PATRONI_REQUEST(PutConfig)
PATRONI_REQUEST(Reload)
PATRONI_REQUEST(Restart)
PATRONI_REQUEST(CancelRestart)
PATRONI_REQUEST(Reinitialize)
PATRONI_REQUEST(PostSwitchover)
PATRONI_REQUEST(CancelSwitchover)
PATRONI_REQUEST(PostFailover)
PATRONI_REQUEST(AnnounceFailsafe)
PATRONI_REQUEST(NotifyCoordinator)
PATRONI_REQUEST(RequestSigterm)
#undef PATRONI_REQUEST

}  // namespace patroni
