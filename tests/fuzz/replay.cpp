#include "check.hpp"

#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>

#define TARGET(name) extern "C" int fuzz_##name(const std::uint8_t* data, std::size_t size);
#include "targets.inc"
#undef TARGET

namespace {

struct Target {
    const char* name;
    int (*run)(const std::uint8_t* data, std::size_t size);
};

constexpr Target k_targets[] = {
#define TARGET(name) {#name, &fuzz_##name},
#include "targets.inc"
#undef TARGET
};

}  // namespace

/// Replaces libFuzzer: runs each target on all files in its directory below the first argument.
int main(int argc, char** argv) {
    if (argc != 2) {
        return EXIT_FAILURE;
    }
    bool is_whole = true;
    for (const Target& target : k_targets) {
        std::size_t count = 0;
        std::printf("%s: ", target.name);
        std::fflush(stdout);  // So that the last line shows where a crash happened.
        for (const auto& entry :
             std::filesystem::directory_iterator(std::filesystem::path(argv[1]) / target.name)) {
            std::ifstream file(entry.path(), std::ios::binary);
            const std::string content((std::istreambuf_iterator<char>(file)),
                                      std::istreambuf_iterator<char>());
            target.run(reinterpret_cast<const std::uint8_t*>(content.data()), content.size());
            ++count;
        }
        std::printf("%zu inputs\n", count);
        is_whole = is_whole && count > 0;
    }
    return is_whole ? EXIT_SUCCESS : EXIT_FAILURE;
}
