#pragma once

#include <patroni/types/result.hpp>

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::codec {

/// Selects objects of Kubernetes by their labels: "team=acid,tier!=test,zone in (a,b),!legacy".
class LabelSelector {
public:
    /// An empty text selects everything. Error `config`.
    static Result<LabelSelector> parse(std::string_view text);

    bool selects_all() const noexcept { return conditions_.empty(); }
    bool matches(const std::map<std::string, std::string>& labels) const;

private:
    struct Condition {
        std::string label;
        std::vector<std::string> values = {};  ///< Empty: any.
        bool is_negated = false;
    };

    std::vector<Condition> conditions_;
};

}  // namespace patroni::codec
