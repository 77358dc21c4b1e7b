#pragma once

#include "requests/dispatcher.hpp"
#include "requests/need.hpp"
#include "status/source_diagnosis.hpp"
#include "transport/loop_timer.hpp"

#include <patroni/log.hpp>

#include <map>
#include <memory>
#include <optional>
#include <string>

namespace patroni::monitor {

/// Diagnoses the source of a Monitor until it has led to a cluster, and warns once of each cluster
/// that is awaited. Such a cluster is also looked for in etcd's other API. It does not change what
/// the Monitor tries.
class SourceCheck : public std::enable_shared_from_this<SourceCheck> {
public:
    class Host {
    public:
        virtual ~Host() = default;
        virtual bool has_found_cluster() = 0;
        /// The error of a selection that ended now. nullopt if the cluster is not awaited.
        virtual std::optional<Error> why_awaited(const std::string& scope) = 0;
        virtual void retry_selections() = 0;
    };

    /// `http` must outlive this object. `known` are the members of an earlier run.
    SourceCheck(requests::Dispatcher& dispatcher, Seeds source,
                std::shared_ptr<const TlsSettings> member_tls, const RosterState& known);

    void start(std::weak_ptr<Host> host, Log log);
    void stop();
    /// A selection is waiting for this cluster.
    void on_awaited(const std::string& scope);
    void on_found(const std::string& scope) { warnings_.erase(scope); }

    /// Returns the error for selections of this cluster if waiting is useless.
    std::optional<Error> mistake(const std::string& scope) const;
    /// Adds the remedy, if one is known.
    Error explained(const std::string& scope, Error error) const;

private:
    void check();
    void diagnose(const Error& symptom);
    void on_diagnosis(status::Diagnosis diagnosis);
    bool has_diagnosis_for(const std::string& scope) const;
    void read_other_api(const std::string& scope);
    std::optional<Error> missing_in_this_api(const std::string& scope) const;
    void warn(const std::string& scope);

    requests::Dispatcher& dispatcher_;
    discovery::Request request_;
    bool has_known_members_;
    std::weak_ptr<Host> host_;
    Log log_;

    transport::LoopTimer timer_;
    std::optional<ErrorKind> symptom_;  ///< Of the last diagnosis. nullopt once the source works.
    requests::Time diagnosed_at_{};
    std::optional<status::Diagnosis> diagnosis_;
    /// About the clusters in etcd's other API, while this one has clusters too.
    discovery::Advice other_api_;
    requests::Time other_api_expires_at_{};
    /// By scope. The empty one is for the source itself.
    std::map<std::string, transport::LoopTimer> warnings_;
};

}  // namespace patroni::monitor
