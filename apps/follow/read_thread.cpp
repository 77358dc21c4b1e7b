#include "follow/read_thread.hpp"

#include "base/start_thread.hpp"

#include <utility>

namespace follow {

using patroni::RosterReads;

ReadThread::ReadThread(patroni::Runtime& callers, patroni::Seeds source,
                       std::shared_ptr<const patroni::roster::Roster> roster,
                       patroni::MemberOptions options)
    : callers_(callers), reads_(own_, std::move(source), std::move(roster), std::move(options)) {}

ReadThread::~ReadThread() {
    if (thread_.joinable()) {
        own_.stop();
        thread_.join();
    }
}

void ReadThread::start(RosterReads::Read read, Done done) {
    if (!thread_.joinable()) {
        thread_ = patroni::start_thread([this] { own_.run_until_stopped(); });
    }
    auto pass_back = [this, alive = std::weak_ptr(alive_),
                      done = std::move(done)](RosterReads::Answer answer) mutable {
        callers_.post([alive, done = std::move(done), answer = std::move(answer)]() mutable {
            if (!alive.expired()) {
                done(std::move(answer));
            }
        });
    };
    own_.post([this, read = std::move(read), pass_back = std::move(pass_back)]() mutable {
        reads_.start(read, std::move(pass_back));
    });
}

}  // namespace follow
