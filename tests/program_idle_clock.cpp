// Gives an IdleClock to a program whose source cannot be changed.
#include "support/idle_clock.hpp"

namespace {

const patroni::testing::IdleClock k_idle_clock;

}  // namespace
