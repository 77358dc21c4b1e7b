#pragma once

#include "console/watch/cluster_polls.hpp"
#include "dcs/backend.hpp"
#include "transport/loop_timer.hpp"

#include <memory>
#include <optional>

namespace console {

/// Checks when the certificate of a DCS expires. A watch can keep its connection for months, so a
/// small read gets the current certificate.
class CertificateWatch {
public:
    CertificateWatch(patroni::Runtime& runtime, const StoreParts& store,
                     patroni::dcs::Backend& backend)
        : store_(store), backend_(backend), timer_(impl_of(runtime).context) {}

    /// Checks it now, and then every five minutes.
    void start();
    void stop() { timer_.stop(); }
    const std::optional<patroni::ClusterProblem>& warning() const noexcept { return warning_; }

private:
    void on_read(const patroni::dcs::Snapshot& read);

    StoreParts store_;
    patroni::dcs::Backend& backend_;
    patroni::transport::LoopTimer timer_;
    std::optional<patroni::ClusterProblem> warning_;
    std::shared_ptr<const bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace console
