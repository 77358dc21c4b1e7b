#pragma once

#include "requests/dispatcher.hpp"
#include "transport/host_witness.hpp"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace patroni::monitor {

/// Confirms the last address of a host name while the REST API there shows a member that a Monitor
/// expects on that host.
///
/// The responses to the Monitor's other requests renew a confirmation, so a member that is polled
/// gets only one further request.
class MemberWitness final : public transport::HostWitness {
public:
    /// Unknown fields are empty, except for `scope`.
    struct Expected {
        Origin api;
        std::optional<HostPort> postgres;
        std::string scope;
        std::string name;
        std::string system_identifier;
    };
    /// Returns the members whose REST API or PostgreSQL has this host name.
    using FindMembers = std::function<std::vector<Expected>(const std::string& host)>;

    /// Stop `dispatcher` when this object ends.
    MemberWitness(requests::Dispatcher& dispatcher, std::shared_ptr<const TlsSettings> member_tls,
                  FindMembers find_members);

    bool knows(const std::string& host) override { return !find_members_(host).empty(); }
    void confirm(const transport::DeniedHost& host, Done done) override;

private:
    /// What is known about a host since its name was reported as missing.
    struct Check {
        requests::Time denied_since{};
        std::optional<std::string> address = std::nullopt;  ///< The last request has confirmed it.
        requests::Time ended_at{};
        std::size_t failures = 0;
        std::vector<Done> waiting = {};  ///< Not empty while a request is running.
    };

    bool is_recent(const Check& check, const std::string& host,
                   const std::vector<Expected>& members) const;
    void send(const transport::DeniedHost& host, const std::vector<Expected>& members,
              std::size_t failures);
    void finish(const std::string& host, const std::optional<std::string>& address);

    requests::Dispatcher& dispatcher_;
    std::shared_ptr<const TlsSettings> member_tls_;
    FindMembers find_members_;
    std::map<std::string, Check> checks_;  ///< By host name.
};

}  // namespace patroni::monitor
