// A server replaces a stale Unix socket of its own, but no other file.
#include "daemon_support/listener.hpp"

#include "support/own_file.hpp"

#include <boost/asio/io_context.hpp>
#include <gmock/gmock.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

namespace patroni::daemon_support {
namespace {

namespace fs = std::filesystem;

/// A socket of another program, which does not remove its file.
class OtherSocket {
public:
    OtherSocket(const std::string& path, mode_t mode, int type = SOCK_STREAM)
        : socket_(::socket(AF_UNIX, type | SOCK_NONBLOCK, 0)) {
        address_.sun_family = AF_UNIX;
        std::ranges::copy(path, address_.sun_path);
        EXPECT_EQ(::bind(socket_, address(), sizeof address_), 0);
        EXPECT_EQ(::chmod(path.c_str(), mode), 0);
    }
    ~OtherSocket() {
        ::close(client_);
        ::close(socket_);
    }
    OtherSocket(const OtherSocket&) = delete;
    OtherSocket& operator=(const OtherSocket&) = delete;

    /// Fills the queue: further connections are neither accepted nor refused.
    void fill() {
        EXPECT_EQ(::listen(socket_, 0), 0);
        EXPECT_EQ(::connect(client_, address(), sizeof address_), 0);
    }

private:
    const sockaddr* address() const { return reinterpret_cast<const sockaddr*>(&address_); }

    sockaddr_un address_{};
    int socket_;
    int client_ = ::socket(AF_UNIX, SOCK_STREAM, 0);
};

class UnixListener : public ::testing::Test {
protected:
    UnixListener() { clear(); }
    ~UnixListener() override { clear(); }
    void clear() const {
        fs::remove_all(path_);
        fs::remove(path_ + ".lock");
    }
    ino_t number() const {
        struct stat found{};
        return ::lstat(path_.c_str(), &found) == 0 ? found.st_ino : 0;
    }
    std::unique_ptr<Listener> listener() {
        return std::make_unique<Listener>(context_, [](const std::string&) {});
    }
    void expect_kept(const char* what, const char* reason = "the file already exists") {
        const ino_t before = number();
        const auto opened = listener()->open({{}, path_});
        ASSERT_FALSE(opened) << what;
        EXPECT_THAT(opened.error().message, ::testing::HasSubstr(reason));
        EXPECT_EQ(number(), before) << what;
    }

    boost::asio::io_context context_;
    std::string path_ = testing::own_file("s");
};

TEST_F(UnixListener, TakesThePlaceOfOneThatWasKilled) {
    {
        const OtherSocket killed(path_, 0600);
    }
    auto ours = listener();
    EXPECT_TRUE(ours->open({{}, path_}));
    ours.reset();
    EXPECT_EQ(number(), 0U) << "its file goes with it";
}

TEST_F(UnixListener, LeavesWhatIsNotOurs) {
    {
        const OtherSocket other(path_, 0755);
    }
    expect_kept("a socket with another mode");
    clear();
    {
        const OtherSocket other(path_, 0600);
    }
    std::ofstream(path_ + ".lock") << "4711\n";
    expect_kept("one of PostgreSQL");
    clear();
    std::ofstream(path_) << "my notes";
    expect_kept("a file");
    clear();
    fs::create_directory(path_);
    expect_kept("a folder");
}

TEST_F(UnixListener, LeavesWhoIsAlive) {
    {
        const OtherSocket other(path_, 0600, SOCK_DGRAM);
        expect_kept("a socket without connections");
    }
    clear();
    OtherSocket busy(path_, 0600);
    busy.fill();
    expect_kept("a server that takes nobody at the moment", "another program is using it");
}

TEST_F(UnixListener, RemovesNoSuccessor) {
    auto ours = listener();
    ASSERT_TRUE(ours->open({{}, path_}));
    fs::remove(path_);
    const OtherSocket successor(path_, 0600);
    const ino_t number_of_successor = number();
    ours.reset();
    EXPECT_EQ(number(), number_of_successor);
}

}  // namespace
}  // namespace patroni::daemon_support
