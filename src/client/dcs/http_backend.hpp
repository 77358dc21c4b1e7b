#pragma once

#include "dcs/backend.hpp"
#include "dcs/endpoint_turns.hpp"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace patroni::dcs {

class WatchRunner;

/// The Backend of each DCS with an HTTP API. `dialogues` decide what to send.
class HttpBackend final : public Backend {
public:
    HttpBackend(transport::HttpClient& http, const Seeds& seeds,
                std::unique_ptr<Dialogues> dialogues);
    ~HttpBackend() override;

    Operation start_read(std::string prefix, transport::SteadyTime deadline,
                         Callback<void(Result<Snapshot>)> done) override;
    Operation start_read_pages(std::string prefix, transport::SteadyTime deadline,
                               Callback<void(Page)> page,
                               Callback<void(Result<std::uint64_t>)> done) override;
    Operation start_write(StoreWrite write, transport::SteadyTime deadline,
                          Callback<void(Result<StoreOutcome>)> done) override;
    Operation start_watch(WatchRequest request, Callback<void(WatchEvent)> on_event) override;
    bool has_alarms() const override { return dialogues_->alarm() != nullptr; }
    Operation start_read_alarm(transport::SteadyTime deadline,
                               Callback<void(Result<StoreAlarm>)> done) override;
    void find_nodes() override;
    void choose_random_endpoint() override;
    KnownStore known() const override;
    void set_known(const KnownStore& store) override;
    RemovalHold removal_hold() const override { return dialogues_->removal_hold(); }

private:
    /// Drops the call if this backend is destroyed first.
    template <class T>
    Callback<void(T)> while_alive(Callback<void(T)> done) const;
    /// Sets `serving_endpoint_`.
    Operation read(StoreAccess access, std::unique_ptr<ReadDialogue> dialogue,
                   transport::SteadyTime deadline, Callback<void(Result<Snapshot>)> done);
    /// All endpoints if none is known to serve reads.
    StoreAccess serving_access() const;

    transport::HttpClient& http_;
    std::shared_ptr<const Dialogues> dialogues_;
    StoreAccess access_;
    std::string serving_endpoint_;  ///< Of the last read. Empty if that has failed.
    std::optional<transport::SteadyTime> nodes_requested_at_;
    std::vector<std::weak_ptr<WatchRunner>> watches_;
    std::shared_ptr<char> alive_ = std::make_shared<char>();  ///< Expires with this object.
};

}  // namespace patroni::dcs
