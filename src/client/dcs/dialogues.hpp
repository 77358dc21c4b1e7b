#pragma once

#include "dcs/store_identity.hpp"
#include "dcs/watch_event.hpp"
#include "http_protocol/http_message.hpp"

#include <patroni/seeds.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/secret.hpp>
#include <patroni/types/store_write.hpp>

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace patroni::dcs {

// A DCS with an HTTP API is implemented as dialogues: state machines that return the next request
// and receive its response. They do no I/O, so tests run them as scripts.

struct LoginToken {
    std::string user;
    Secret text;
    std::chrono::steady_clock::time_point
        accepted_at;  ///< When etcd last served a request with it.
};

struct Credentials {
    std::string user;
    Secret password;
    /// The last token of etcd v3, shared by all dialogues of a backend.
    std::shared_ptr<LoginToken> last_token = nullptr;
    std::shared_ptr<const CredentialFile> file = nullptr;

    /// Returns a copy with the newest user and password from `file`, if there is one.
    Credentials current() const;
};
/// Empty without a password: Patroni ignores a user name alone.
Credentials credentials_of(const Seeds& seeds);

/// The DCS did not do what it was asked to do.
struct Refusal {
    Error error;
    /// Another endpoint may succeed, for example if this one has no leader.
    bool try_next = false;
    /// The response is not from this kind of DCS, but from a proxy or another service. The endpoint
    /// is skipped while others are left.
    bool is_other_service = false;
};

// ---- Reading a prefix

/// A page has arrived. Its successor is requested before decode() parses it.
struct Arrived {
    Snapshot head;                               ///< Without entries.
    std::optional<http_protocol::Request> next;  ///< nullopt after the last page.
};
using Step = std::variant<http_protocol::Request, Snapshot, Refusal, Arrived>;

class ReadDialogue {
public:
    virtual ~ReadDialogue() = default;
    /// Called again for each further endpoint.
    virtual http_protocol::Request start() = 0;
    virtual Step resume(const http_protocol::Response& response) = 0;
    /// Parses a page that has Arrived.
    virtual Result<Page> decode(const http_protocol::Response&) { return Page(); }
};

// ---- Writing a key

/// The DCS has responded, but it is unknown whether the write was executed.
struct Lost {
    Error error;
};
/// A Refusal means that nothing was written.
using WriteStep = std::variant<http_protocol::Request, StoreOutcome, Refusal, Lost>;

class WriteDialogue {
public:
    virtual ~WriteDialogue() = default;
    /// Called again for the next endpoint if this one certainly did nothing.
    virtual http_protocol::Request start() = 0;
    virtual WriteStep resume(const http_protocol::Response& response) = 0;
    /// True if the last request changes the DCS, and is not a login or a read.
    virtual bool is_write() const = 0;
    /// True if an earlier request of this dialogue has changed the DCS.
    virtual bool has_written() const { return false; }
    /// The outcome of the write, once it is known. It is used if a later request for details gets
    /// no response.
    virtual std::optional<StoreOutcome> settled() const { return std::nullopt; }
};

// ---- Watching a prefix

/// Wait for data of the open stream.
struct Listen {};
/// Read everything with reader(), then call on_read().
struct Read {};
/// Send a request after `delay`, then call on_response().
struct Ask {
    http_protocol::Request request = {};
    std::chrono::milliseconds delay{0};
    /// Until the first byte. Consul delays its response until something changes.
    std::chrono::milliseconds limit{5000};
};
/// Open a new stream. Its head goes to on_opened() and its body to on_received(); a status other
/// than 200 goes to on_response().
struct Open {
    http_protocol::Request request;
};

struct WatchStep {
    std::vector<WatchEvent> events = {};  ///< Reported before `next` is done.
    bool served = false;                  ///< This endpoint serves the watch.
    bool probe_now = false;               ///< The endpoint may be out of date: call probe().
    /// After a Refusal, the watch continues at the next endpoint.
    std::variant<Listen, Read, Ask, Open, Refusal> next = Listen{};
};

/// The watch of one prefix. It lives as long as the watch, and remembers which changes it has
/// reported when it continues at another endpoint.
class WatchDialogue {
public:
    virtual ~WatchDialogue() = default;
    /// Called for each endpoint that is tried.
    virtual WatchStep start(const std::string& endpoint) = 0;
    virtual WatchStep on_response(const http_protocol::Response& response) = 0;

    // For dialogues that Read.
    virtual std::unique_ptr<ReadDialogue> reader() const { return nullptr; }
    virtual WatchStep on_read(Snapshot) { return {}; }
    /// Another stream of the same watch has missed changes.
    virtual WatchStep on_gap() { return {}; }

    // For dialogues that Open a stream.
    virtual WatchStep on_opened(const http_protocol::Response&) { return {}; }
    virtual WatchStep on_received(std::string_view) { return {}; }
    virtual WatchStep on_ended() { return {}; }
    /// A read that only an endpoint with a quorum can answer. It tells a stream without changes
    /// from a dead server.
    virtual std::unique_ptr<ReadDialogue> probe() { return nullptr; }
    virtual WatchStep on_probed(const Snapshot&) { return {}; }
};

/// One kind of DCS. HttpBackend owns it, and does everything that is the same for all kinds:
/// endpoints, lost responses, delays, limits.
class Dialogues {
public:
    virtual ~Dialogues() = default;

    /// Reads all keys that begin with `prefix`. If there are none, the Snapshot is empty.
    virtual std::unique_ptr<ReadDialogue> read(const std::string& prefix) const = 0;
    virtual std::unique_ptr<WriteDialogue> write(StoreWrite write) const = 0;
    virtual std::unique_ptr<WatchDialogue> watch(const WatchRequest& request,
                                                 std::shared_ptr<StoreIdentity> identity) const = 0;
    /// Reads the client addresses of all DCS servers into Snapshot::nodes; nullptr if not
    /// supported.
    virtual std::unique_ptr<ReadDialogue> nodes() const { return nullptr; }
    /// Reads Snapshot::alarm; nullptr if no alarm affects this API.
    virtual std::unique_ptr<ReadDialogue> alarm() const { return nullptr; }

    /// True if responses contain Snapshot::store.
    virtual bool has_store_id() const { return true; }
    virtual RemovalHold removal_hold() const { return {}; }
};

// ---- Errors and outcomes that several DCSs share

/// The last refusal, with the others in its message.
Refusal conclude(std::vector<Refusal> refusals);

/// "cannot read /service/: HTTP 500 from etcd".
Error failed_request(std::string_view store, const http_protocol::Response& response,
                     std::string_view what);

inline constexpr std::string_view k_login_advice =
    "Set username and password, for example in the DCS section";

/// True if a write may have been executed although the response is an error: only a status that
/// blames the request proves that it was not.
bool may_have_acted(const http_protocol::Response& response);

StoreOutcome done_outcome(int http_status, std::uint64_t revision = 0);
/// The key does not have the expected revision. `current` is what it has now, if that `is_known`.
StoreOutcome conflict_outcome(const StoreWrite& write, int http_status, bool is_known,
                              std::optional<StoredKey> current = std::nullopt);

/// The endpoint belongs to another DCS than the previous ones.
Refusal other_store();
/// The endpoint has missed a leader election (StoreIdentity::lags_behind).
Refusal behind_others();
Refusal stream_ended();

}  // namespace patroni::dcs
