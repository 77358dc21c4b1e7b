#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "codec/yaml.hpp"
#include "follow/output_lines.hpp"
#include "unit/monitor/conformance_player.hpp"

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <functional>
#include <memory>
#include <sstream>

namespace patroni::testing {
namespace {

enum class Names { as_written, reversed };

/// Turns pg1, pg2, pg3 into pg8, pg7, pg6.
std::string with_reversed_names(std::string text) {
    for (auto at = text.find("pg"); at != std::string::npos; at = text.find("pg", at + 2)) {
        if (char& digit = text[at + 2]; digit >= '0' && digit <= '9') {
            digit = static_cast<char>('9' - (digit - '0'));
        }
    }
    return text;
}

/// Plays every file of conformance/, or of the directory PATRONI_CONFORMANCE.
void play_all(
    std::uint32_t seed, Names names,
    const std::function<ConformancePlayer::OnPhase(const std::string& file)>& make_on_phase) {
    const char* other = std::getenv("PATRONI_CONFORMANCE");
    const std::filesystem::path folder = other != nullptr ? other : PATRONI_CONFORMANCE_FILES;
    int files = 0;
    for (const auto& entry : std::filesystem::recursive_directory_iterator(folder)) {
        if (entry.path().extension() != ".yaml") {
            continue;
        }
        ++files;
        const std::string name = entry.path().filename().string();
        std::ostringstream text;
        text << std::ifstream(entry.path()).rdbuf();
        const auto document = codec::parse_yaml(
            names == Names::reversed ? with_reversed_names(text.str()) : text.str(), name);
        if (!document) {
            ADD_FAILURE() << document.error().endpoint.escaped() << ": "
                          << document.error().message;
            continue;
        }
        ConformancePlayer player(seed);
        player.on_phase = make_on_phase(name);
        for (const std::string& failure : player.play(document->value)) {
            ADD_FAILURE() << name << " " << failure;
        }
    }
    EXPECT_GE(files, other != nullptr ? 1 : 150);
}

TEST(Conformance, EveryFile) {
    play_all(1, Names::as_written, [](const std::string&) { return nullptr; });
}

TEST(Conformance, WithReversedNames) {
    play_all(2, Names::reversed, [](const std::string&) { return nullptr; });
}

/// The output of `patctl follow` has the same information. It is also written to $FOLLOW_STORIES,
/// one phase on each line, for the tests of the packages for Python and Go.
TEST(Conformance, ThroughFollow) {
    const char* file = std::getenv("FOLLOW_STORIES");
    std::ofstream stories(file != nullptr ? file : "/dev/null");
    play_all(3, Names::as_written, [&](const std::string& name) {
        return [&stories, name, known = Value(), last = std::shared_ptr<const Topology>()](
                   const std::vector<TopologyEvent>& events, const Topology& now) mutable {
            Value lines = Value::array();
            for (const TopologyEvent& event : events) {
                lines.push_back(follow::event_line(event, event.now != last, WallTime()));
                last = event.now;
                if (const Value cluster = codec::object_field(lines.if_array()->back(), "cluster");
                    !cluster.is_null()) {
                    known = cluster;
                }
            }
            Value generations = Value::object();
            for (const Value& member : codec::list_field(known, "members")) {
                generations.set(codec::text_field(member, "name"), *member.find("generation"));
            }
            EXPECT_EQ(codec::string_field(known, "writable"), now.writable) << name;
            for (const TopologyMember& member : now.members) {
                EXPECT_EQ(codec::natural_field(generations, member.name), member.generation)
                    << name << " " << member.name;
            }
            stories << codec::to_json(Value::object({{"story", name},
                                                     {"lines", std::move(lines)},
                                                     {"writable", now.writable.value_or("")},
                                                     {"generations", std::move(generations)}}))
                    << "\n";
        };
    });
}

}  // namespace
}  // namespace patroni::testing
