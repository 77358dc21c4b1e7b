#include "simulator/etcd/etcd_auth.hpp"

#include "base/base64.hpp"
#include "base/text.hpp"

#include <utility>

namespace patroni::simulation {
namespace {

/// Returns "user:password", or an empty text if the header is not for basic authentication.
std::string basic_credentials(std::optional<std::string_view> authorization) {
    constexpr std::string_view scheme = "basic ";
    if (!authorization || !equals_ignoring_case(authorization->substr(0, scheme.size()), scheme)) {
        return {};
    }
    return decode_base64(authorization->substr(scheme.size())).value_or("");
}

}  // namespace

void EtcdAuth::require(std::string user, std::string password, std::string prefix) {
    user_ = std::move(user);
    password_ = std::move(password);
    prefix_ = std::move(prefix);
}

/// A range's end is exclusive, so the prefix's own range ends at the next string after the prefix.
bool EtcdAuth::grants(std::string_view from, std::string_view to) const {
    if (prefix_.empty() || !user_) {
        return true;
    }
    std::string end = prefix_;
    ++end.back();
    const bool open = to.size() == 1 && to.front() == '\0';
    return from.starts_with(prefix_) && (to.empty() || (!open && to <= end));
}

std::optional<std::string> EtcdAuth::login(std::string_view user, std::string_view password) {
    if (!user_ || user != *user_ || password != password_) {
        return std::nullopt;
    }
    std::string token = "SimulatedLogin";  // sixteen letters, as in real tokens
    ++logins_;
    token += static_cast<char>('A' + logins_ / 26 % 26);
    token += static_cast<char>('A' + logins_ % 26);
    token += "." + std::to_string(1000 + logins_);
    tokens_.insert(token);
    return token;
}

EtcdAuth::Judgement EtcdAuth::judge_token(std::optional<std::string_view> authorization) const {
    if (authorization && !authorization->empty()) {
        return tokens_.contains(*authorization) ? Judgement::allowed : Judgement::bad_token;
    }
    return user_ ? Judgement::no_user : Judgement::allowed;
}

bool EtcdAuth::has_basic_user(std::optional<std::string_view> authorization) const {
    return user_ && basic_credentials(authorization).starts_with(*user_ + ":");
}

bool EtcdAuth::allows_basic(std::optional<std::string_view> authorization,
                            std::string_view path) const {
    if (!user_) {
        return true;
    }
    const bool known = basic_credentials(authorization) == *user_ + ":" + password_;
    return known && (std::string(path) + "/").starts_with(prefix_);
}

}  // namespace patroni::simulation
