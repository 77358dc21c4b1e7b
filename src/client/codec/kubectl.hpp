// Command lines of kubectl for the pod of a member.
#pragma once

#include <patroni/seeds.hpp>
#include <patroni/types/cluster.hpp>
#include <patroni/types/result.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace patroni::codec {

/// Patroni's container in a pod, for the login of a source.
class PodAccess {
public:
    using Words = std::vector<std::string>;

    /// A `scope` such as "demo@apps" has its own namespace.
    PodAccess(const Seeds& seeds, std::string_view scope, const std::string& name, const Pod& pod);

    /// `kubectl exec` with these options, for this command.
    Words exec(const Words& command, const Words& options = {}) const;
    /// `kubectl logs` with these options.
    Words logs(const Words& options) const;
    /// "NAME=value", in addition to the variables of this process.
    const Words& variables() const noexcept { return variables_; }

private:
    Words kubectl(const char* command, const Words& options) const;

    Words selection_;
    Words variables_;
};

/// Returns the error of kubectl itself in its output: the command in the pod was not started.
/// nullopt if there is none.
std::optional<Error> kubectl_error(std::string_view output);

}  // namespace patroni::codec
