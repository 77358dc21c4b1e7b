#include "check.hpp"
#include "patctl/options/given_time.hpp"

using namespace patroni;

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    if (const auto given = patctl::parse_time(fuzz::text(data, size))) {
        fuzz::check(abs(given->offset) < std::chrono::days(1), "a zone is less than a day away");
        const auto shown = given->time + given->offset;
        const auto again = patctl::parse_time(Timestamp{.text = {}, .time = shown}.iso());
        fuzz::check(again && again->time == shown, "what the clock shows is a time");
    }
    return 0;
}
