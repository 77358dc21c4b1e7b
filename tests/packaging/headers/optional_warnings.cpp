// Code for release 0.2.0. Each function causes a warning, but only with LIBPATRONI_EXTRA_WARNINGS.
#include <patroni/maintenance.hpp>
#include <patroni/operations.hpp>

patroni::Change change_built_by_field() {
    patroni::Change change;
    change.action = patroni::SetPause{};
    return change;
}

patroni::OperationPlan plan_of_operations(patroni::Operations& operations) {
    return operations.prepare("demo", patroni::SetPause{});
}
