#include "base/certificate_expiry.hpp"

#include <algorithm>

namespace patroni {

std::string expiry_warning(const ValidityPeriod& certificate, WallTime now) {
    using namespace std::chrono;
    // Programs that renew certificates do so after 93 % of the period at the latest. An earlier
    // warning would be false for certificates that are valid for some hours.
    constexpr int k_last_part = 15;
    const auto notice =
        std::min<microseconds>(days(21), (certificate.ends - certificate.begins) / k_last_part);
    const auto left = certificate.ends - now;
    if (left > notice) {
        return {};
    }
    if (left <= microseconds(0)) {
        return "expired at " + to_iso(certificate.ends);
    }
    const auto count = [left](auto unit, const char* name) {
        const auto number = duration_cast<decltype(unit)>(left).count();
        return std::to_string(number) + " " + name + (number == 1 ? "" : "s");
    };
    const std::string time = left >= days(2)    ? count(days(), "day")
                             : left >= hours(2) ? count(hours(), "hour")
                                                : count(minutes(), "minute");
    return "expires in " + time + ", at " + to_iso(certificate.ends);
}

}  // namespace patroni
