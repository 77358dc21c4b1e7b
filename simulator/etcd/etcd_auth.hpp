#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace patroni::simulation {

/// Access to an etcd: unrestricted, or one user with access to the keys below a prefix.
///
/// Both APIs share the user. A v3 client logs in once and sends a token with each request. A v2
/// client sends user and password each time.
class EtcdAuth {
public:
    enum class Judgement { allowed, no_user, bad_token };

    /// An empty `prefix` grants all keys. As in etcd, earlier tokens stay valid.
    void require(std::string user, std::string password, std::string prefix);
    bool enabled() const { return user_.has_value(); }
    /// etcd checks a password only if the user exists.
    bool has_user(std::string_view user) const { return user_ == user; }
    bool has_basic_user(std::optional<std::string_view> authorization) const;
    /// Returns a new token, or nullopt if the user or password is wrong.
    std::optional<std::string> login(std::string_view user, std::string_view password);
    /// etcd 3: checks the Authorization header, which is the token itself.
    Judgement judge_token(std::optional<std::string_view> authorization) const;
    /// True if the user has access to the whole range. An end of "\0" means all keys from `from`
    /// on, an empty end this key only.
    bool grants(std::string_view from, std::string_view to) const;
    /// etcd 2: checks HTTP basic authentication for this path.
    bool allows_basic(std::optional<std::string_view> authorization, std::string_view path) const;
    /// Invalidates all tokens, as a restart or their expiry does.
    void forget_tokens() { tokens_.clear(); }

private:
    std::optional<std::string> user_;
    std::string password_;
    std::string prefix_;
    std::set<std::string, std::less<>> tokens_;
    unsigned logins_ = 0;
};

}  // namespace patroni::simulation
