#pragma once

#include "transport/loop_timer.hpp"

#include <patroni/error.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace patroni::monitor {

/// The one warning that a Monitor works without its DCS. The first error of an outage is usually
/// only the end of the watch, so the warning waits for the errors of the next attempts. It changes
/// once more if the DCS returns and rejects this client.
class StoreWarning {
public:
    /// `text` is empty if the DCS has returned.
    using Listener = std::function<void(const std::string& text)>;

    /// `has_cluster` is false while the Monitor cannot work at all, which has its own warning.
    StoreWarning(boost::asio::io_context& context, std::function<bool()> has_cluster)
        : has_cluster_(std::move(has_cluster)), timer_(context) {}

    /// The listener is called after each change of `text`, as long as its owner keeps it.
    void add(const std::shared_ptr<Listener>& listener);

    void on_lost(const Error& error);
    void on_connected();
    void stop();

    /// Empty while there is no warning.
    const std::string& text() const noexcept { return text_; }

private:
    bool is_rejection() const noexcept;
    void warn();
    void notify() const;

    std::function<bool()> has_cluster_;
    transport::LoopTimer timer_;
    std::optional<Error> reason_;  ///< Set during an outage.
    std::string text_;
    std::vector<std::weak_ptr<Listener>> listeners_;
};

}  // namespace patroni::monitor
