#include "entry_points/source_adviser.hpp"

#include <optional>
#include <type_traits>
#include <utility>

namespace patroni {
namespace {

template <class T>
Result<T> with_diagnosis(Result<T> result, const status::Diagnosis& diagnosis) {
    if (!result) {
        return diagnosis.advice.added_to(std::move(result).error());
    }
    if (diagnosis.advice.cure == discovery::Advice::Cure::change &&
        !diagnosis.advice.remedy.empty()) {
        const Error error = diagnosis.advice.added_to(diagnosis.error);
        result->problems.push_back(
            {std::string(to_string(error.kind)), error.endpoint.escaped(), error.message});
    }
    return result;
}

/// Without a DCS, a report is no success before a member has responded.
std::optional<Error> error_of_all_members(const StatusReport& report) {
    std::optional<Error> last;
    for (const ClusterStatus& cluster : report.clusters) {
        for (const MemberHealth& member : cluster.members) {
            if (!member.error) {
                return std::nullopt;
            }
            last = member.error;
        }
    }
    return last;
}

}  // namespace

template <class T>
Operation SourceAdviser::complete(requests::Dispatcher& dispatcher,
                                  const discovery::Request& request, Result<T> result,
                                  Callback<void(Result<T>)> done) {
    std::optional<Error> symptom;
    if (!result) {
        symptom = result.error();
    } else if constexpr (std::is_same_v<T, StatusReport>) {
        if (!is_store(request.seeds.kind)) {
            symptom = error_of_all_members(*result);
        }
        has_worked_ = has_worked_ || !symptom;
    }
    if (has_worked_ || !symptom || symptom->kind == ErrorKind::cancelled) {
        done(std::move(result));
        return {};
    }
    std::string line = to_line(*symptom);
    if (line == last_symptom_) {
        done(with_diagnosis(std::move(result), last_diagnosis_));
        return {};
    }
    return status::diagnose_source(dispatcher, request, *std::move(symptom),
                                   [this, line = std::move(line), result = std::move(result),
                                    done = std::move(done)](status::Diagnosis diagnosis) mutable {
                                       last_symptom_ = std::move(line);
                                       last_diagnosis_ = std::move(diagnosis);
                                       done(with_diagnosis(std::move(result), last_diagnosis_));
                                   });
}

template Operation SourceAdviser::complete(requests::Dispatcher&, const discovery::Request&,
                                           Result<Discovery>, Callback<void(Result<Discovery>)>);
template Operation SourceAdviser::complete(requests::Dispatcher&, const discovery::Request&,
                                           Result<StatusReport>,
                                           Callback<void(Result<StatusReport>)>);

}  // namespace patroni
