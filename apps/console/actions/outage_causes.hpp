#pragma once

#include "console/actions/changes.hpp"
#include "console/history/events.hpp"
#include "transport/loop_timer.hpp"

#include <patroni/runtime.hpp>
#include <patroni/types/value.hpp>

#include <memory>

namespace console {

/// Returns the incident of a `patroni.postmortem/1` document that is this outage and has a cause;
/// nullptr: there is none.
const patroni::Value* find_incident(const patroni::Value& postmortem, const Event& outage);

/// Runs `patctl postmortem` once for each outage, for one at a time, and stores its cause.
class OutageCauses {
public:
    OutageCauses(patroni::Runtime& runtime, EventLog& events, Changes::Settings settings);

private:
    void start_next();
    void wait();

    patroni::Runtime& runtime_;
    EventLog& events_;
    Changes::Settings settings_;
    patroni::transport::LoopTimer timer_;
    std::shared_ptr<const bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace console
