#include "check.hpp"
#include "codec/json.hpp"
#include "parts.hpp"
#include "patronictl/config_patch.hpp"
#include "python/python_json.hpp"
#include "python/python_text.hpp"
#include "python/python_yaml.hpp"

#include <string>

using namespace patroni;
using python::Value;

namespace {

/// YAML converts these line ends to others.
bool has_other_line_ends(const std::string& text) {
    return text.find("\xc2\x85") != std::string::npos ||
           text.find("\xe2\x80\xa8") != std::string::npos ||
           text.find("\xe2\x80\xa9") != std::string::npos;
}

/// The output must parse to the same value, in every style.
void check_round_trip(const python::Value& value) {
    const auto json = python::to_json_value(value);
    if (!json || python::Value(*json) != value) {
        static_cast<void>(python::dump_yaml(value));  // It may change or refuse other types.
        return;
    }
    for (const bool flow : {false, true}) {
        const auto written = python::dump_yaml(value, flow);
        fuzz::check(written.has_value(), "what JSON can hold can be written as YAML");
        if (has_other_line_ends(*written)) {
            return;
        }
        const auto again = python::load_yaml(*written, "again");
        fuzz::check(again && *again == value, "what is written reads as the same");
    }
}

/// The JSON must match that of the library's own parser.
void check_json(const python::Value& value) {
    const auto json = python::dump_json(value, codec::JsonStyle::stored);
    if (!json) {
        fuzz::check(json.error().kind == ErrorKind::unsupported,
                    "only types can be unfit for JSON");
        return;
    }
    if (const auto parsed = codec::parse_json(*json); parsed && value.if_dict()) {
        const auto again = python::dump_json(python::Value(*parsed), codec::JsonStyle::stored);
        const auto second = codec::parse_json(again ? *again : std::string());
        fuzz::check(second && *second == *parsed, "JSON reads as the same");
    }
}

void check_patch(const python::Value& before, const python::Value& patch) {
    python::Value config = before.unshared_copy();
    patronictl::patch_config(*config.if_dict(), *patch.if_dict());
    for (const auto& [key, value] : patch.if_dict()->items) {
        const python::Value* now = config.if_dict()->find(key);
        fuzz::check((now == nullptr) == value.is_none() || key.if_real(),
                    "a null removes, anything else is there");
    }
    check_round_trip(config);
    // A second patch removes the nulls inside new maps. After that, nothing may change.
    python::Value twice = config.unshared_copy();
    patronictl::patch_config(*twice.if_dict(), *patch.if_dict());
    python::Value thrice = twice.unshared_copy();
    patronictl::patch_config(*thrice.if_dict(), *patch.if_dict());
    fuzz::check(python::repr(twice) == python::repr(thrice), "a patch has an end");
}

}  // namespace

/// A configuration, a patch, and KEY=VALUE pairs.
int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const auto parts = fuzz::parts(fuzz::text(data, size));
    auto config = python::load_yaml(parts[0], "config");
    if (!config) {
        fuzz::check(config.error().kind == ErrorKind::config, "bad YAML is a config error");
        return 0;
    }
    check_round_trip(*config);
    check_json(*config);
    if (!config->if_dict() || parts.size() < 2) {
        return 0;
    }
    const auto patch = python::load_yaml(parts[1], "patch");
    if (patch && patch->if_dict()) {
        check_patch(*config, *patch);
    }
    python::Value changed = config->deep_copy();
    for (std::size_t i = 2; i < parts.size(); ++i) {
        const auto set = patronictl::set_config_pair(*changed.if_dict(), parts[i]);
        fuzz::check(set || set.error().kind == ErrorKind::config, "a bad pair is a config error");
    }
    check_round_trip(changed);
    return 0;
}
