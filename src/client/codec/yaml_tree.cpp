#include "codec/yaml_tree.hpp"

#include "base/utf8.hpp"
#include "codec/yaml_problem.hpp"

#include <yaml.h>

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <utility>

namespace patroni::codec {
namespace {

/// Far above what any configuration needs.
constexpr std::size_t max_depth = 64;
constexpr std::size_t max_alias_nodes = 100'000;
constexpr std::size_t max_alias_bytes = std::size_t{16} << 20;

struct Event {
    Event() = default;
    Event(const Event&) = delete;
    Event& operator=(const Event&) = delete;
    ~Event() { yaml_event_delete(&data); }

    yaml_event_t data{};
};

std::string_view text_of(const yaml_char_t* text) {
    return text ? std::string_view(reinterpret_cast<const char*>(text)) : std::string_view();
}

/// libyaml writes `!!int` as "tag:yaml.org,2002:int".
std::string short_tag(const yaml_char_t* tag) {
    constexpr std::string_view prefix = "tag:yaml.org,2002:";
    const std::string_view name = text_of(tag);
    return std::string(name == "!"                ? std::string_view()
                       : name.starts_with(prefix) ? name.substr(prefix.size())
                                                  : name);
}

/// Builds a tree from libyaml's events. After an error, `next` returns false, so every loop ends.
class TreeReader {
public:
    TreeReader(std::string_view text, std::string_view file) : text_(text), file_(file) {
        if (yaml_parser_initialize(&parser_) == 1) {
            yaml_parser_set_input_string(
                &parser_, reinterpret_cast<const unsigned char*>(text.data()), text.size());
        } else {
            fail("out of memory", {});
        }
    }
    TreeReader(const TreeReader&) = delete;
    TreeReader& operator=(const TreeReader&) = delete;
    ~TreeReader() { yaml_parser_delete(&parser_); }

    Result<YamlNode::Use> read() {
        YamlNode::Use root;
        Event stream;
        Event begin;
        if (next(stream) && next(begin) && begin.data.type == YAML_DOCUMENT_START_EVENT) {
            Event first;
            if (next(first)) {
                root = node(first.data, 0).use;
            }
            Event end;
            Event after;
            if (next(end) && next(after) && after.data.type != YAML_STREAM_END_EVENT) {
                fail("expected one YAML document, but another one starts here",
                     after.data.start_mark);
            }
        }
        return error_ ? Result<YamlNode::Use>(*std::move(error_)) : std::move(root);
    }

private:
    /// The size of a node with all aliases expanded.
    struct Size {
        std::size_t nodes = 1;
        std::size_t bytes = 0;
        std::size_t depth = 0;  ///< 0 for a scalar.
    };
    struct Sized {
        YamlNode::Use use;
        Size size;
    };

    bool next(Event& event) {
        if (error_) {
            return false;
        }
        if (yaml_parser_parse(&parser_, &event.data) == 1) {
            return true;
        }
        const YamlProblem problem = parser_problem(parser_, text_);
        error_ = yaml_error(file_, problem.place, problem.message);
        return false;
    }

    void fail(std::string_view message, const yaml_mark_t& mark) {
        if (!error_) {
            error_ = yaml_error(file_, place_of(mark), message);
        }
    }

    Sized node(const yaml_event_t& event, std::size_t depth) {
        if (depth > max_depth) {
            fail("nested more than 64 levels deep", event.start_mark);
            return {};
        }
        switch (event.type) {
            case YAML_SCALAR_EVENT:
                return anchored(event, event.data.scalar.anchor, scalar(event), depth);
            case YAML_SEQUENCE_START_EVENT:
                return anchored(event, event.data.sequence_start.anchor,
                                {.kind = YamlNode::Kind::sequence,
                                 .tag = short_tag(event.data.sequence_start.tag)},
                                depth);
            case YAML_MAPPING_START_EVENT:
                return anchored(event, event.data.mapping_start.anchor,
                                {.kind = YamlNode::Kind::mapping,
                                 .tag = short_tag(event.data.mapping_start.tag)},
                                depth);
            case YAML_ALIAS_EVENT:
                return alias(event, depth);
            default:
                fail("expected a value", event.start_mark);
                return {};
        }
    }

    static YamlNode scalar(const yaml_event_t& event) {
        const auto& data = event.data.scalar;
        YamlNode node{.tag = short_tag(data.tag),
                      .text = {reinterpret_cast<const char*>(data.value), data.length}};
        // The tag `!` has no type. libyaml still reports it for an empty node.
        if (data.style == YAML_PLAIN_SCALAR_STYLE) {
            node.plain_lines = event.end_mark.line - event.start_mark.line + 1;
        }
        if (node.tag.empty() && (data.plain_implicit || text_of(data.tag) == "!")) {
            node.meaning = classify_plain_scalar(node.text);
        }
        return node;
    }

    /// Reads the node's items, and stores it under its anchor.
    Sized anchored(const yaml_event_t& event, const yaml_char_t* anchor, YamlNode node,
                   std::size_t depth) {
        const std::string name(text_of(anchor));
        node.is_anchored = !name.empty();
        if (node.is_anchored && !anchors_.try_emplace(name).second) {
            fail("this anchor is defined twice", event.start_mark);
        }
        const Size size = node.kind == YamlNode::Kind::scalar
                              ? Size{.nodes = 1, .bytes = node.text.size()}
                              : read_items(node, depth);
        Sized result{.use = {.node = std::make_shared<const YamlNode>(std::move(node)),
                             .place = place_of(event.start_mark)},
                     .size = size};
        if (!name.empty()) {
            anchors_[name] = result;
        }
        return result;
    }

    Size read_items(YamlNode& node, std::size_t depth) {
        Size size;
        while (true) {
            Event event;
            if (!next(event) || event.data.type == YAML_SEQUENCE_END_EVENT ||
                event.data.type == YAML_MAPPING_END_EVENT) {
                return size;
            }
            Sized item = this->node(event.data, depth + 1);
            const bool is_key = node.kind == YamlNode::Kind::mapping && node.items.size() % 2 == 0;
            if (is_key && item.use.node && item.use.node->kind != YamlNode::Kind::scalar) {
                fail("a list or map cannot be a key. Replace placeholders such as {{ x }}",
                     event.data.start_mark);
            }
            size.nodes += item.size.nodes;
            size.bytes += item.size.bytes;
            size.depth = std::max(size.depth, item.size.depth + 1);
            node.items.push_back(std::move(item.use));
        }
    }

    /// The target is counted, not copied, because callers can visit it.
    Sized alias(const yaml_event_t& event, std::size_t depth) {
        const auto found = anchors_.find(text_of(event.data.alias.anchor));
        if (found == anchors_.end() || !found->second) {
            fail(found == anchors_.end() ? needs_quotes("*") + ", or define its anchor"
                                         : "the alias is inside its own anchor",
                 event.start_mark);
            return {};
        }
        Sized result = *found->second;
        result.use.place = place_of(event.start_mark);
        result.use.is_alias = true;
        spent_.nodes += result.size.nodes;
        spent_.bytes += result.size.bytes;
        if (spent_.nodes > max_alias_nodes || spent_.bytes > max_alias_bytes) {
            fail("the aliases expand to too many nodes", event.start_mark);
        } else if (depth + result.size.depth > max_depth) {
            fail("nested more than 64 levels deep", event.start_mark);
        }
        return result;
    }

    std::string_view text_;
    std::string file_;
    yaml_parser_t parser_{};
    std::optional<Error> error_;
    /// nullopt while the anchored node is incomplete: an alias in it would be endless.
    std::map<std::string, std::optional<Sized>, std::less<>> anchors_;
    Size spent_;  ///< The expanded size of all aliases so far.
};

}  // namespace

Result<YamlNode::Use> parse_yaml_tree(std::string_view text, std::string_view file) {
    const auto read = without_byte_order_mark(text);
    const std::size_t size = read ? valid_utf8_size(*read) : 0;
    if (!read || size < read->size()) {
        return yaml_error(file, read ? place_at(*read, size) : YamlPlace(),
                          "not valid UTF-8. Save the file as UTF-8");
    }
    return TreeReader(*read, file).read();
}

Error yaml_error(std::string_view file, const YamlPlace& place, std::string_view message) {
    return {.kind = ErrorKind::config,
            .message = "line " + std::to_string(place.line) + ", column " +
                       std::to_string(place.column) + ": " + std::string(message),
            .endpoint = std::string(file)};
}

}  // namespace patroni::codec
