#include "codec/json.hpp"

#include <boost/container/small_vector.hpp>
#include <boost/json/basic_parser_impl.hpp>

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <numeric>
#include <utility>
#include <vector>

namespace patroni::codec {
namespace {

namespace json = boost::json;
using boost::system::error_code;
using Text = json::string_view;

/// Functions on values are recursive, and a hostile document must not exhaust the stack.
constexpr std::size_t max_json_depth = 32;
/// "[0,0,...]" needs twenty times its size in memory.
constexpr std::size_t max_json_values = std::size_t{1} << 22;

std::string_view view(Text text) {
    return {text.data(), text.size()};
}

/// The handler of Boost.JSON's parser. Finished values wait on a stack until their container ends,
/// so each container is allocated once. Long strings and numbers arrive in parts.
class Builder {
public:
    static constexpr std::size_t max_object_size = static_cast<std::size_t>(-1);
    static constexpr std::size_t max_array_size = static_cast<std::size_t>(-1);
    static constexpr std::size_t max_key_size = static_cast<std::size_t>(-1);
    static constexpr std::size_t max_string_size = static_cast<std::size_t>(-1);

    explicit Builder(const TakeObject* take) : take_(*take) {}

    Value root() { return std::move(values_.front()); }

    bool on_document_begin(error_code&) { return true; }
    bool on_document_end(error_code&) { return true; }
    bool on_array_begin(error_code&) { return true; }
    bool on_object_begin(error_code&) { return true; }

    bool on_array_end(std::size_t count, error_code& error) {
        const auto first = values_.end() - static_cast<std::ptrdiff_t>(count);
        Value::Array array(std::make_move_iterator(first), std::make_move_iterator(values_.end()));
        values_.erase(first, values_.end());
        return push(std::move(array), error);
    }

    bool on_object_end(std::size_t count, error_code& error) {
        const std::size_t first_value = values_.size() - count;
        const std::size_t first_key = keys_.size() - count;
        Value::Object object;
        object.reserve(count);
        for (std::size_t i = 0; i < count; ++i) {
            object.emplace_back(std::move(keys_[first_key + i]),
                                std::move(values_[first_value + i]));
        }
        values_.resize(first_value);
        keys_.resize(first_key);
        make_keys_unique(object);
        if (!push(std::move(object), error)) {
            return false;
        }
        if (take_ && take_(values_.back())) {
            values_.back() = nullptr;
        }
        return true;
    }

    bool on_key_part(Text part, std::size_t, error_code&) {
        partial_ += view(part);
        return true;
    }
    bool on_key(Text last, std::size_t, error_code&) {
        keys_.emplace_back(whole(last));
        partial_.clear();
        return true;
    }
    bool on_string_part(Text part, std::size_t, error_code&) {
        partial_ += view(part);
        return true;
    }
    bool on_string(Text last, std::size_t, error_code& error) { return push(whole(last), error); }

    bool on_number_part(Text part, error_code&) {
        partial_ += view(part);
        return true;
    }
    // Other numbers keep their text, so that they are written unchanged. So does "-0".
    bool on_int64(std::int64_t number, Text last, error_code& error) {
        if (number == 0 && (last.size() > 1 || !partial_.empty())) {
            return push(Value::Number{std::string(whole(last))}, error);
        }
        return push(number, error);
    }
    bool on_uint64(std::uint64_t number, Text, error_code& error) { return push(number, error); }
    bool on_double(double, Text last, error_code& error) {
        return push(Value::Number{std::string(whole(last))}, error);
    }
    bool on_bool(bool value, error_code& error) { return push(value, error); }
    bool on_null(error_code& error) { return push(nullptr, error); }
    bool on_comment_part(Text, error_code&) { return true; }
    bool on_comment(Text, error_code&) { return true; }

private:
    template <class T>
    bool push(T&& value, error_code& error) {
        if (++count_ > max_json_values) {
            error = json::make_error_code(json::error::array_too_large);
            return false;
        }
        values_.emplace_back(std::forward<T>(value));
        partial_.clear();
        return true;
    }

    /// Joins `last` with the parts before it.
    std::string_view whole(Text last) {
        return partial_.empty() ? view(last) : std::string_view(partial_ += view(last));
    }

    /// Enough for the usual responses of Patroni.
    static constexpr std::size_t k_usual_stack = 32;

    const TakeObject& take_;
    boost::container::small_vector<Value, k_usual_stack> values_;
    boost::container::small_vector<std::string, k_usual_stack> keys_;
    std::string partial_;
    std::size_t count_ = 0;
};

/// Compares all pairs, which is faster than sorting for a few keys.
bool has_repeated_key(const Value::Object& fields) {
    for (std::size_t i = 1; i < fields.size(); ++i) {
        for (std::size_t j = 0; j < i; ++j) {
            if (fields[i].first == fields[j].first) {
                return true;
            }
        }
    }
    return false;
}

// Never includes the text, which can contain credentials.
Error bad_json(ErrorKind kind, std::string what, std::size_t offset) {
    return Error{.kind = kind, .message = std::move(what) + " at byte " + std::to_string(offset)};
}

}  // namespace

void make_keys_unique(Value::Object& fields) {
    constexpr std::size_t k_small = 16;
    if (fields.size() <= k_small && !has_repeated_key(fields)) {
        return;
    }
    std::vector<std::size_t> order(fields.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    std::ranges::stable_sort(order, {},
                             [&](std::size_t i) -> const std::string& { return fields[i].first; });
    // Moves the last value of a repeated key down to its first place.
    std::vector<bool> is_repeated(fields.size());
    for (std::size_t i = order.size(); i-- > 1;) {
        Value::Field& previous = fields[order[i - 1]];
        if (fields[order[i]].first == previous.first) {
            previous.second = std::move(fields[order[i]].second);
            is_repeated[order[i]] = true;
        }
    }
    std::size_t index = 0;
    std::erase_if(fields, [&](const Value::Field&) { return is_repeated[index++]; });
}

Result<Value> parse_json(std::string_view text) {
    return parse_json(text, nullptr);
}

Result<Value> parse_json(std::string_view text, const TakeObject& take) {
    json::parse_options options;
    options.max_depth = max_json_depth;
    json::basic_parser<Builder> parser(options, &take);
    error_code error;
    std::size_t used = parser.write_some(false, text.data(), text.size(), error);
    if (error == json::error::too_deep) {
        return bad_json(ErrorKind::limit, "JSON is nested more than 32 levels deep", used);
    }
    if (error == json::error::array_too_large) {
        return bad_json(ErrorKind::limit, "JSON has more than 4194304 values", used);
    }
    if (error == json::error::incomplete) {
        return bad_json(ErrorKind::decode,
                        text.empty() ? "empty text instead of JSON" : "JSON ends early",
                        text.size());
    }
    if (error) {
        return bad_json(ErrorKind::decode, "invalid JSON (" + error.message() + ')', used);
    }
    // The parser stops after the first document. A second one is an error.
    used = std::min(text.find_first_not_of(" \t\r\n", used), text.size());
    if (used < text.size()) {
        return bad_json(ErrorKind::decode, "unexpected text after the JSON", used);
    }
    return parser.handler().root();
}

}  // namespace patroni::codec
