#pragma once

#include "http_protocol/http_message.hpp"

#include <patroni/types/result.hpp>

#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace console {

struct Visitor {
    /// Why a visitor lacks the token of the console's link; see `Access::require_link`.
    enum class MissingLink { no, not_opened, outdated };

    int refusal = 0;  ///< HTTP status 401, 403 or 421; 0: may read all pages.
    std::string name = {};
    bool may_change = false;
    std::string address = {};
    MissingLink missing_link = MissingLink::no;

    /// "anna (10.0.0.5)", for events.
    std::string text() const;
    /// Why the visitor may change nothing; empty for an operator.
    std::string obstacle() const;
};

/// Authentication and authorization. Without tokens or a proxy, only this host has access. Then the
/// Host header must name it: a foreign page can resolve its own name to 127.0.0.1 (DNS rebinding).
class Access {
public:
    /// A proxy that authenticates users and passes their names in a header.
    struct Proxy {
        std::string address;
        std::string user_header = "X-Forwarded-User";
        std::set<std::string> operators = {};
    };

    explicit Access(const std::vector<std::string>& host_names = {});

    /// Error: config. Valid lines are used even then.
    patroni::Result<void> read_tokens(const std::string& file);
    /// Returns whether the file had changed. Error: config.
    patroni::Result<bool> reload_tokens();
    void set_proxy(Proxy proxy) { proxy_ = std::move(proxy); }
    bool has_operator() const;
    /// For a console without tokens or a proxy: users of this host are only viewers, unless they
    /// have the returned token.
    std::string require_link();
    bool has_link() const { return !link_hash_.empty(); }
    bool uses_tokens() const { return has_link() || !file_.empty(); }
    /// The cookie for the token of the link; nullopt for another token. Browsers send it to every
    /// port of the host, so it only shows the pages of an operator. A change needs the token.
    std::optional<std::string> link_cookie(const patroni::http_protocol::Request& request,
                                           const std::string& token) const;

    Visitor visitor(const patroni::http_protocol::Request& request,
                    const std::string& address) const;

private:
    bool add_token(std::string_view line);
    Visitor authenticate(const patroni::http_protocol::Request& request,
                         const std::string& address) const;
    Visitor local_visitor(const patroni::http_protocol::Request& request) const;

    struct Holder {
        std::string name;
        bool is_operator = false;
    };

    std::set<std::string> host_names_;
    std::map<std::string, Holder> tokens_;
    std::string file_;  ///< Empty: no token is required.
    std::filesystem::file_time_type written_at_;
    std::optional<Proxy> proxy_;
    std::string link_hash_;  ///< Empty: there is no link.
    std::string cookie_secret_;
};

/// For background requests from pages of other sites.
bool is_foreign_request(const patroni::http_protocol::Request& request);

/// False for changes that a page of another site requests (CSRF).
bool is_own_request(const patroni::http_protocol::Request& request);

struct NewToken {
    std::string token;
    std::string line;
};
NewToken make_token(std::string_view name);

}  // namespace console
