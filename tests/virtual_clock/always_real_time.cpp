// For a program whose servers are in another process.
#include "virtual_clock/real_time.hpp"

namespace {

const patroni::testing::RealTime k_real_time;

}  // namespace
