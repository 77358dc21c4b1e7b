#include "base/float_text.hpp"
#include "base/text.hpp"
#include "codec/yaml.hpp"
#include "codec/yaml_scalar.hpp"

#include <yaml.h>

#include <string>

namespace patroni::codec {
namespace {

/// libyaml's output callback. Returns 1 on success.
int append(void* target, unsigned char* bytes, std::size_t size) {
    static_cast<std::string*>(target)->append(reinterpret_cast<const char*>(bytes), size);
    return 1;
}

std::string number_text(const Value::Number& number) {
    if (number.text == "-0") {
        return "0";  // Python's integers have no negative zero.
    }
    if (number.text.find_first_not_of("-0123456789") == std::string::npos) {
        return number.text;
    }
    return yaml_float_text(number.as_double());
}

std::string valid_utf8(const std::string& text) {
    std::string out;
    out.reserve(text.size());
    for (std::size_t i = 0; i < text.size();) {
        const std::size_t length = utf8_length(text, i);
        out += length == 0 ? "\xEF\xBF\xBD" : std::string_view(text).substr(i, length);
        i += length == 0 ? 1 : length;
    }
    return out;
}

class YamlDumper {
public:
    YamlDumper(std::string& out, const YamlStyle& style) : is_flow_(style.flow) {
        ready_ = yaml_emitter_initialize(&emitter_) == 1;
        if (ready_) {
            yaml_emitter_set_output(&emitter_, &append, &out);
            yaml_emitter_set_unicode(&emitter_, 1);
            yaml_emitter_set_width(&emitter_, style.width);
        }
    }
    YamlDumper(const YamlDumper&) = delete;
    YamlDumper& operator=(const YamlDumper&) = delete;
    ~YamlDumper() {
        if (ready_) {
            yaml_emitter_delete(&emitter_);
        }
    }

    void dump(const Value& value) {
        yaml_event_t event;
        emit(event, yaml_stream_start_event_initialize(&event, YAML_UTF8_ENCODING));
        emit(event, yaml_document_start_event_initialize(&event, nullptr, nullptr, nullptr, 1));
        write(value);
        emit(event, yaml_document_end_event_initialize(&event, 1));
        emit(event, yaml_stream_end_event_initialize(&event));
    }

private:
    /// libyaml takes ownership of the event. `initialized` is the result of its initialize
    /// function. After a failure, nothing more is written.
    void emit(yaml_event_t& event, int initialized) {
        if (initialized != 1) {
            ready_ok_ = false;
        } else if (!ready_ || !ready_ok_) {
            yaml_event_delete(&event);
        } else {
            ready_ok_ = yaml_emitter_emit(&emitter_, &event) == 1;
        }
    }

    void write(const Value& value) {
        yaml_event_t event;
        if (const auto* object = value.if_object()) {
            emit(event, yaml_mapping_start_event_initialize(
                            &event, nullptr, nullptr, 1,
                            is_flow_ ? YAML_FLOW_MAPPING_STYLE : YAML_BLOCK_MAPPING_STYLE));
            for (const auto& [key, item] : *object) {
                write_text(key);
                write(item);
            }
            emit(event, yaml_mapping_end_event_initialize(&event));
        } else if (const auto* array = value.if_array()) {
            emit(event, yaml_sequence_start_event_initialize(
                            &event, nullptr, nullptr, 1,
                            is_flow_ ? YAML_FLOW_SEQUENCE_STYLE : YAML_BLOCK_SEQUENCE_STYLE));
            for (const Value& item : *array) {
                write(item);
            }
            emit(event, yaml_sequence_end_event_initialize(&event));
        } else if (const auto* text = value.if_string()) {
            write_text(*text);
        } else {
            write_scalar(plain_text(value), true);
        }
    }

    static std::string plain_text(const Value& value) {
        if (const auto* boolean = value.if_bool()) {
            return *boolean ? "true" : "false";
        }
        if (const auto* integer = value.if_int()) {
            return std::to_string(*integer);
        }
        if (const auto* natural = value.if_uint()) {
            return std::to_string(*natural);
        }
        if (const auto* number = value.if_number()) {
            return number_text(*number);
        }
        return "null";
    }

    void write_text(const std::string& original) {
        // libyaml stops at invalid UTF-8.
        const std::string text = valid_utf8(original);
        // Quotes strings that would be read as another type, such as "off".
        write_scalar(text, classify_plain_scalar(text) == ScalarKind::text);
    }

    void write_scalar(const std::string& text, bool plain) {
        yaml_event_t event;
        // libyaml's C interface lacks a const.
        auto* bytes = reinterpret_cast<yaml_char_t*>(const_cast<char*>(text.data()));
        emit(event, yaml_scalar_event_initialize(&event, nullptr, nullptr, bytes,
                                                 static_cast<int>(text.size()), plain ? 1 : 0, 1,
                                                 YAML_ANY_SCALAR_STYLE));
    }

    bool is_flow_;
    yaml_emitter_t emitter_{};
    bool ready_ = false;
    bool ready_ok_ = true;
};

}  // namespace

std::string to_yaml(const Value& value, const YamlStyle& style) {
    std::string out;
    YamlDumper(out, style).dump(value);
    return out;
}

}  // namespace patroni::codec
