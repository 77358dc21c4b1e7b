#include "change_steps/task_threads.hpp"

#include "base/deadline_after.hpp"
#include "base/start_thread.hpp"
#include "entry_points/runtime_impl.hpp"

#include <string>

namespace patroni::change_steps {

TaskThread::TaskThread(Runtime& runtime, const std::stop_token& stop)
    : runtime_(runtime), pending_(impl_of(runtime).context), on_stop_(stop, [this] { cancel(); }) {
    pending_.start(k_longest_timeout, [] {});
}

TaskThread::~TaskThread() {
    cancel();
    if (thread_.joinable()) {
        thread_.join();
    }
}

MemberOptions TaskThread::on_runtime(MemberOptions options) {
    options.log.write = on_runtime<LogEvent>(std::move(options.log.write));
    return options;
}

void TaskThread::start(Callback<void()> work, Callback<void()> done) {
    done_ = std::move(done);
    thread_ = start_thread(
        [&runtime = runtime_, weak = weak_from_this(), work = std::move(work)]() mutable {
            work();
            runtime.post([weak] {
                if (const auto ended = weak.lock()) {
                    ended->done_();
                }
            });
        });
}

}  // namespace patroni::change_steps
