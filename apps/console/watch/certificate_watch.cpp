#include "console/watch/certificate_watch.hpp"

#include "base/certificate_expiry.hpp"
#include "base/wall_now.hpp"

namespace console {
namespace {

constexpr std::chrono::minutes k_certificate_interval{5};
constexpr std::chrono::seconds k_certificate_timeout{10};

}  // namespace

void CertificateWatch::start() {
    timer_.start(k_certificate_interval, [this] { start(); });
    if (store_.clusters.all().empty()) {
        return;
    }
    backend_.start_read(
        store_.clusters.all().begin()->second->published().path,
        std::chrono::steady_clock::now() + k_certificate_timeout,
        [this, alive = std::weak_ptr(alive_)](const patroni::Result<patroni::dcs::Snapshot>& read) {
            if (!alive.expired() && read) {
                on_read(*read);
            }
        });
}

void CertificateWatch::on_read(const patroni::dcs::Snapshot& read) {
    if (!read.certificate) {
        return;
    }
    warning_.reset();
    const std::string expiry = expiry_warning(*read.certificate, patroni::wall_now());
    if (!expiry.empty()) {
        warning_ = patroni::ClusterProblem{patroni::problem_kind::certificate_expires, "DCS",
                                           "The certificate of the DCS " + store_.name + " at " +
                                               read.endpoint + " " + expiry + ". Renew it"};
    }
}

}  // namespace console
