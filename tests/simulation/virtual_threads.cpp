#include "simulation/virtual_threads.hpp"

#include "base/random_engine.hpp"
#include "base/wall_now.hpp"

#include <stdexcept>
#include <utility>

namespace patroni::many_clients {
namespace {

/// Gives a thread the timers and connections of the world.
class IoOfWorld final : public transport::VirtualIo {
public:
    explicit IoOfWorld(transport::VirtualIo& world) : world_(world) {}

    void call_at(boost::asio::io_context& loop, transport::SteadyTime time,
                 std::weak_ptr<Callback<void()>> work) override {
        world_.call_at(loop, time, std::move(work));
    }
    std::shared_ptr<transport::Resolver> make_resolver(boost::asio::io_context& loop) override {
        return world_.make_resolver(loop);
    }
    Operation connect(boost::asio::io_context& loop, const boost::asio::ip::tcp::endpoint& server,
                      Connected done) override {
        return world_.connect(loop, server, std::move(done));
    }

private:
    transport::VirtualIo& world_;
};

void wait_for_turn(sem_t& turn) {
    while (::sem_wait(&turn) != 0) {  // A signal has interrupted it.
    }
}

}  // namespace

struct VirtualThreads::Thread {
    Thread(testing::VirtualClient& own_process, unsigned own_number)
        : process(own_process), number(own_number) {
        ::sem_init(&turn, 0, 0);
    }
    ~Thread() { ::sem_destroy(&turn); }
    Thread(const Thread&) = delete;
    Thread& operator=(const Thread&) = delete;

    testing::VirtualClient& process;
    unsigned number;
    std::minstd_rand::result_type seed = random_engine()();
    sem_t turn{};
    std::thread::id id;
    std::thread handle;  ///< Empty if the library joins it.
    /// An event that was meant for an earlier wait is ignored.
    unsigned ended_waits = 0;
    const void* awaited = nullptr;  ///< nullptr after `notify`.
    bool has_ended = false;
};

VirtualThreads::VirtualThreads(testing::VirtualWorld& world)
    : world_(world), io_(*transport::VirtualIo::current()) {
    ::sem_init(&turn_of_world_, 0, 0);
    current_ = this;
}

VirtualThreads::~VirtualThreads() {
    current_ = nullptr;
    ::sem_destroy(&turn_of_world_);
}

void VirtualThreads::start(testing::VirtualClient& process, Callback<void()> work) {
    launch(process, std::move(work));
}

std::thread VirtualThreads::start_sibling(Callback<void()> work) {
    return std::move(launch(caller()->process, std::move(work))->handle);
}

std::shared_ptr<VirtualThreads::Thread> VirtualThreads::launch(testing::VirtualClient& process,
                                                               Callback<void()> work) {
    auto thread = std::make_shared<Thread>(process, ++last_number_);
    thread->handle = std::thread(
        [this, thread, work = std::move(work)]() mutable { run(*thread, std::move(work)); });
    thread->id = thread->handle.get_id();
    threads_.emplace(thread->number, thread);
    resume_after({}, thread);
    return thread;
}

void VirtualThreads::run(Thread& thread, Callback<void()> work) {
    wait_for_turn(thread.turn);
    const IoOfWorld io(io_);
    use_virtual_time(&clocks_);
    random_engine().seed(thread.seed);
    std::exchange(work, nullptr)();
    thread.has_ended = true;
    ::sem_post(&turn_of_world_);
}

void VirtualThreads::resume_after(Duration delay, const std::shared_ptr<Thread>& thread) {
    world_.after(delay, [this, thread, ended_waits = thread->ended_waits] {
        if (thread->ended_waits == ended_waits) {
            resume(thread);
        }
    });
}

void VirtualThreads::resume(const std::shared_ptr<Thread>& thread) {
    ++thread->ended_waits;
    clocks_ = {steady_now(), wall_now()};
    running_ = thread;
    ::sem_post(&thread->turn);
    wait_for_turn(turn_of_world_);
    running_ = nullptr;
    if (thread->has_ended) {
        threads_.erase(thread->number);
        notify(thread.get());
        if (thread->handle.joinable()) {
            thread->handle.join();
        }
    }
    thread->process.runtime.run();  // What the thread has posted.
}

void VirtualThreads::notify(const void* object) {
    for (const auto& [number, thread] : threads_) {
        if (thread->awaited == object) {
            thread->awaited = nullptr;
            resume_after({}, thread);
        }
    }
}

bool VirtualThreads::wait(const void* object, std::optional<Time> deadline) {
    const std::shared_ptr<Thread> thread = caller();
    thread->awaited = object;
    if (deadline) {
        resume_after(*deadline - steady_now(), thread);
    }
    ::sem_post(&turn_of_world_);
    wait_for_turn(thread->turn);
    return std::exchange(thread->awaited, nullptr) == nullptr;
}

void VirtualThreads::sleep(Duration time) {
    wait(this, steady_now() + time);
}

void VirtualThreads::wait_for_end(std::thread::id thread) {
    for (const auto& [number, other] : threads_) {
        if (other->id == thread) {
            wait(other.get());
            return;
        }
    }
}

const std::shared_ptr<VirtualThreads::Thread>& VirtualThreads::caller() const {
    if (!running_) {
        throw std::logic_error("an event of the world waits, or starts a thread of the library");
    }
    return running_;
}

}  // namespace patroni::many_clients
