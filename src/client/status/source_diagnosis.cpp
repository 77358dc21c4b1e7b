#include "status/source_diagnosis.hpp"

#include "base/clock.hpp"
#include "base/operation_of.hpp"
#include "dcs/find_endpoints.hpp"
#include "rest/member_api.hpp"

#include <algorithm>
#include <deque>
#include <utility>

namespace patroni::status {
namespace {

constexpr std::chrono::milliseconds k_time_limit{1200};
/// The containers of a directory have the same image, so a few represent all.
constexpr std::size_t k_max_containers = 5;

/// Examines one server after the other, until one of them may still begin to work.
class Examination : public std::enable_shared_from_this<Examination> {
public:
    Examination(requests::Dispatcher& dispatcher, const discovery::Request& request, Error symptom,
                Callback<void(Diagnosis)> done)
        : dispatcher_(dispatcher),
          source_(request.seeds),
          member_tls_(request.member_tls),
          deadline_(std::min(request.deadline, steady_now() + k_time_limit)),
          symptom_(std::move(symptom)),
          done_(std::move(done)),
          peer_(discovery::peer_of(source_)),
          servers_(source_.endpoints.begin(), source_.endpoints.end()) {}

    void start() {
        step_ = dispatcher_.http().wait(std::chrono::milliseconds(0), then(&Examination::begin));
    }

    void cancel() {
        is_cancelled_ = true;
        step_.cancel();
    }

private:
    template <class... Results>
    Callback<void(Results...)> then(void (Examination::*next)(Results...)) {
        return [self = shared_from_this(), next](Results... results) {
            if (self->is_cancelled_) {
                return self->done_({self->symptom_, {}});
            }
            ((*self).*next)(std::move(results)...);
        };
    }

    void begin() {
        // These have their own messages, or endpoints that the user has not written.
        if (source_.kind == Seeds::Kind::kubernetes || source_.kind == Seeds::Kind::zookeeper ||
            dcs::must_find_endpoints(source_) || servers_.empty()) {
            return done_({symptom_, {}});
        }
        discovery::Advice advice = discovery::advice_for_error(source_, peer_, symptom_);
        const bool is_missing = symptom_.kind == ErrorKind::not_found;
        if (advice.cure == discovery::Advice::Cure::time && !discovery::doubts_port(symptom_) &&
            !is_missing) {
            return done_({symptom_, std::move(advice)});
        }
        // The server of the symptom is first, because the advice must fit that error.
        std::ranges::stable_partition(servers_,
                                      [this](const Origin& one) { return has_symptom(one); });
        examine_server();
    }

    bool has_symptom(const Origin& server) const {
        return server.text() == symptom_.endpoint.raw();
    }

    void examine_server() {
        if (has_symptom(servers_.front())) {
            return on_error(symptom_);
        }
        if (peer_ == discovery::Peer::store) {
            return read(source_, then(&Examination::on_listing));
        }
        step_ = dispatcher_.get_status(
            {.origin = servers_.front(), .tls = member_tls_, .deadlines = {.total = deadline_}},
            then(&Examination::on_status));
    }

    void read(Seeds source, Callback<void(Result<Discovery>)> next) {
        source.endpoints = {servers_.front()};
        step_ = discovery::discover(dispatcher_.http(), {std::move(source), member_tls_, deadline_},
                                    std::move(next));
    }

    void on_listing(Result<Discovery> listed) {
        if (!listed) {
            return on_error(std::move(listed).error());
        }
        if (source_.kind != Seeds::Kind::registrator || listed->members.empty()) {
            return finish(discovery::Advice::Cure::time);
        }
        peer_ = discovery::Peer::container;
        first_.reset();
        servers_.clear();
        for (const DiscoveredMember& member : listed->members) {
            if (member.api && servers_.size() < k_max_containers) {
                servers_.push_back(*member.api);
            }
        }
        examine_server();
    }

    void on_status(Result<MemberStatus> status) {
        if (status) {
            return finish(discovery::Advice::Cure::time);
        }
        on_error(std::move(status).error());
    }

    void on_error(Error error) {
        error_ = std::move(error);
        if (peer_ == discovery::Peer::store && error_.kind == ErrorKind::not_found) {
            servers_.resize(1);  // The other servers of a DCS have the same keys,
            first_.reset();      // and one that works is enough.
            similar_ = discovery::similar_sources(source_);
            return read_similar();
        }
        if (peer_ == discovery::Peer::store && error_.kind == ErrorKind::unauthorized) {
            servers_.resize(1);  // Each check of a password costs etcd much time.
        }
        if (!discovery::doubts_port(error_)) {
            return on_advice({});
        }
        auto tls = peer_ == discovery::Peer::store
                       ? std::make_shared<const TlsSettings>(source_.tls)
                       : member_tls_;
        step_ =
            discovery::identify_port(dispatcher_.http(), servers_.front(), error_, std::move(tls),
                                     deadline_, then(&Examination::on_identity));
    }

    void on_identity(discovery::PortIdentity identity) {
        on_advice(discovery::advice_for_port(source_, peer_, servers_.front(), identity));
    }

    void read_similar() {
        if (similar_.empty()) {
            return on_advice({});
        }
        read(similar_.front(), then(&Examination::on_similar));
    }

    void on_similar(Result<Discovery> found) {
        if (found && !found->members.empty()) {
            return on_advice(discovery::advice_for_similar(similar_.front(), *found));
        }
        similar_.erase(similar_.begin());
        read_similar();
    }

    /// Without a remedy, the error itself decides.
    void on_advice(discovery::Advice advice) {
        if (advice.remedy.empty()) {
            advice = discovery::advice_for_error(source_, peer_, error_);
        }
        if (!first_) {
            first_ = Diagnosis{error_, advice};
        }
        servers_.pop_front();
        if (advice.cure == discovery::Advice::Cure::time || servers_.empty()) {
            return finish(advice.cure);
        }
        examine_server();
    }

    void finish(discovery::Advice::Cure cure) {
        Diagnosis diagnosis = first_.value_or(Diagnosis{symptom_, {}});
        diagnosis.advice.cure = cure;
        done_(std::move(diagnosis));
    }

    requests::Dispatcher& dispatcher_;
    Seeds source_;
    std::shared_ptr<const TlsSettings> member_tls_;
    transport::SteadyTime deadline_;
    Error symptom_;
    Callback<void(Diagnosis)> done_;

    discovery::Peer peer_;
    std::deque<Origin> servers_;  ///< The first one is being examined.
    Error error_;                 ///< Of that server.
    std::vector<Seeds> similar_;  ///< Still to be read there.
    std::optional<Diagnosis> first_;
    Operation step_;
    bool is_cancelled_ = false;
};

}  // namespace

Operation diagnose_source(requests::Dispatcher& dispatcher, const discovery::Request& request,
                          Error symptom, Callback<void(Diagnosis)> done) {
    const auto examination =
        std::make_shared<Examination>(dispatcher, request, std::move(symptom), std::move(done));
    examination->start();
    return operation_of(examination);
}

}  // namespace patroni::status
