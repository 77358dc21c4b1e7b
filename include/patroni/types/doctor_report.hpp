#pragma once

#include <patroni/status.hpp>
#include <patroni/types/diagnosis.hpp>

#include <optional>
#include <string>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

/// A cause of trouble, a risk or a note. All texts but `scope` and `member` are escaped. All but
/// the first two can be empty.
struct DoctorFinding {
    std::string kind;   ///< A stable identifier; docs/schema/doctor-1.json lists them.
    std::string cause;  ///< Continues the name of the member: "cannot log in to pg1 ...".
    std::optional<Severity> severity = Severity::warning;  ///< nullopt: a risk or a note.
    std::string scope = {};
    std::string member = {};    ///< Empty: the whole cluster.
    std::string evidence = {};  ///< What was observed, in one line without secrets.
    std::string effect = {};    ///< The consequence.
    std::string remedy = {};    ///< What to do.
    std::string command = {};   ///< The remedy as a complete command.
    /// True if the cluster works now, but the next failure would do avoidable harm.
    bool is_risk = false;
};

/// The result of `run_doctor`. An `advice` is empty if there is nothing to do. Escape the texts of
/// the nested types before you print them.
struct DoctorReport {
    /// A configured value.
    struct Setting {
        std::string key;    ///< Such as "etcd3.hosts[0]".
        std::string value;  ///< "(set)" for a secret.
        std::string place;  ///< A file with its line, or a variable.
    };
    /// One endpoint of the DCS.
    struct Endpoint {
        EndpointDiagnosis diagnosis;  ///< The steps of the connection.
        std::string advice;           ///< The next step.
    };
    /// The REST API of one member, as seen from this host.
    struct Member {
        std::string scope;
        std::string name;
        std::string api_url;  ///< Empty if it is unknown.
        bool ok = false;      ///< It is healthy and accepts the credentials, or is being copied.
        std::string message;  ///< Role and state, or why there is no response.
        std::string error;    ///< The name of an ErrorKind, or a constant of `problem_kind`.
        std::string advice;   ///< The next step.
    };
    /// The search for the cluster.
    struct Scope {
        std::string name;                   ///< Empty for all clusters.
        std::string name_space;             ///< Patroni's `namespace` in the DCS.
        std::optional<bool> found;          ///< nullopt if the DCS is not readable.
        std::vector<std::string> clusters;  ///< Those found, or else all existing names.
        std::string message;                ///< What is wrong; empty if nothing is.
        std::string advice;                 ///< The next step.
    };
    /// What could not be examined, so that a healthy report does not include it.
    struct Unexamined {
        std::string scope;
        std::string member;  ///< Empty: the whole cluster.
        std::string reason;  ///< Which part, and why.
        std::string remedy;  ///< How it can be examined; may be empty.
        bool is_login_refused =
            false;  ///< PostgreSQL has refused the login that the user has given.
    };

    std::string source;               ///< Such as "etcd3".
    std::vector<Setting> settings;    ///< The configuration of the DCS and the REST API.
    std::vector<Endpoint> endpoints;  ///< Empty if the source is no DCS.
    std::string store_message;        ///< A problem of all endpoints together, or empty.
    std::string store_advice;         ///< The next step for it.
    Scope scope;
    std::vector<Member> members;          ///< The members of all clusters that were found.
    std::vector<DoctorFinding> findings;  ///< Causes first, then risks, then notes.
    std::vector<Unexamined> unexamined;   ///< Empty if the report is complete.

    /// True if at least one endpoint works.
    bool is_store_read() const;
    /// True if nothing is wrong now. Risks and notes do not count.
    bool is_healthy() const;
};

}  // namespace patroni
