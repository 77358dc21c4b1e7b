#include "codec/kubectl.hpp"

#include "base/text.hpp"
#include "codec/seeds_url.hpp"

#include <algorithm>
#include <array>

namespace patroni::codec {

PodAccess::PodAccess(const Seeds& seeds, std::string_view scope, const std::string& name,
                     const Pod& pod) {
    std::string name_space = seeds.name_space;
    if (const auto at = scope.rfind('@');
        at != std::string_view::npos && is_namespace_list(name_space)) {
        name_space = split(scope.substr(at + 1), '/').front();  // Without a group of Citus.
    }
    // With its kind, no name is taken for an option.
    selection_ = {name.starts_with('-') ? "pod/" + name : name, "--namespace=" + name_space};
    // Another context could have a pod with the same name.
    if (!seeds.kubernetes.context.empty()) {
        selection_.push_back("--context=" + seeds.kubernetes.context);
    }
    if (!pod.container.empty()) {
        selection_.push_back("--container=" + pod.container);
    }
    if (!seeds.kubernetes.kubeconfig.empty()) {
        variables_.push_back("KUBECONFIG=" + seeds.kubernetes.kubeconfig);
    }
}

PodAccess::Words PodAccess::kubectl(const char* command, const Words& options) const {
    Words words{"kubectl", command};
    words.insert(words.end(), selection_.begin(), selection_.end());
    words.insert(words.end(), options.begin(), options.end());
    return words;
}

PodAccess::Words PodAccess::exec(const Words& command, const Words& options) const {
    Words words = kubectl("exec", options);
    words.emplace_back("--");
    words.insert(words.end(), command.begin(), command.end());
    return words;
}

PodAccess::Words PodAccess::logs(const Words& options) const {
    return kubectl("logs", options);
}

std::optional<Error> kubectl_error(std::string_view output) {
    constexpr std::array<std::string_view, 5> k_signs = {
        "Error from server", "unable to upgrade connection", "error dialing backend",
        "cannot exec into a container", "Unable to connect to the server"};
    for (const std::string_view line : split(output, '\n')) {
        if (std::ranges::none_of(k_signs, [line](auto sign) { return contains(line, sign); })) {
            continue;
        }
        if (contains(line, "orbidden") && contains(line, "pods/exec")) {
            return Error{.kind = ErrorKind::unauthorized,
                         .message = "this Kubernetes user is not allowed to create pods/exec",
                         .http_status = 403,
                         .server_text = UntrustedText(std::string(line))};
        }
        return Error{.kind = ErrorKind::unreachable,
                     .message = "kubectl exec: " + escape_untrusted(line, 300)};
    }
    return std::nullopt;
}

}  // namespace patroni::codec
