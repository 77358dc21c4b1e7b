#include "base/text.hpp"
#include "dcs/zookeeper/zookeeper_dialogues.hpp"

#include <algorithm>
#include <array>
#include <numeric>

namespace patroni::dcs::zookeeper {
namespace {

/// A server accepts 1 MB, and a long response delays the other users of the session.
constexpr std::size_t k_max_parts = 1000;
constexpr std::size_t k_max_request_bytes = std::size_t{400} * 1024;
/// Each node takes about 1 KB of memory.
constexpr std::size_t k_max_nodes = 300'000;
constexpr int k_max_rounds = 100;
constexpr int k_max_tries = 3;
/// Patroni needs three levels: "0/members/x" in a Citus group.
constexpr std::ptrdiff_t k_max_depth = 8;

/// Patroni creates these in every cluster. They are read without a check whether they exist, which
/// saves a round trip.
constexpr std::array<std::string_view, 2> k_directories = {"members", "optime"};

std::string join(const std::string& directory, std::string_view child) {
    return directory + (directory.ends_with('/') ? "" : "/") + std::string(child);
}

std::string_view last_part(std::string_view path) {
    return path.substr(path.rfind('/') + 1);
}

bool is_directory_name(std::string_view name) {
    return std::find(k_directories.begin(), k_directories.end(), name) != k_directories.end();
}

bool is_group(std::string_view name) {
    return !name.empty() && std::all_of(name.begin(), name.end(), is_digit);
}

/// True for the directory of a cluster, plain or Citus.
bool is_cluster(const std::vector<std::string>& children) {
    const auto is_key = [](const std::string& name) {
        return name == "leader" || name == "config" || name == "initialize" || name == "members";
    };
    return std::any_of(children.begin(), children.end(), is_key) ||
           (!children.empty() && std::all_of(children.begin(), children.end(), is_group));
}

bool is_name(const std::string& child) {
    return !child.empty() && child.find('/') == std::string::npos;
}

}  // namespace

TreeReader::TreeReader(std::string prefix, Watch watch)
    : prefix_(std::move(prefix)),
      top_(prefix_.size() > 1 ? prefix_.substr(0, prefix_.size() - 1) : prefix_),
      watch_(watch) {}

void TreeReader::mark(std::string_view path) {
    marked_.emplace(path);
}

void TreeReader::forget() {
    is_whole_known_ = false;
}

std::vector<Change> TreeReader::take_changes() {
    return std::exchange(changes_, {});
}

Snapshot TreeReader::snapshot() const {
    Snapshot snapshot;
    snapshot.revision = revision();
    for (const auto& [path, unit] : units_) {
        for (const auto& [key, entry] : unit.entries) {
            snapshot.entries.push_back(entry);
        }
    }
    std::ranges::sort(snapshot.entries, {}, &Entry::key);
    return snapshot;
}

// In reverse order, every node precedes its directory.
std::vector<std::string> TreeReader::nodes() const {
    std::set<std::string> nodes;
    for (const auto& [path, unit] : units_) {
        for (const auto& [directory, children] : unit.lists) {
            nodes.insert(directory);
            for (const auto& child : children) {
                nodes.insert(join(directory, child));
            }
        }
    }
    if (has_top_) {
        nodes.insert(top_);
    }
    return {nodes.rbegin(), nodes.rend()};
}

std::vector<Request> TreeReader::start(bool one_by_one) {
    // An interrupted read has left an incomplete state.
    was_whole_ = is_running_ || !is_whole_known_;
    is_running_ = true;
    one_by_one_ = one_by_one;
    refusal_.reset();
    changes_.clear();
    rounds_ = 0;
    preface_ = 0;
    std::vector<Request> requests;
    if (was_whole_) {
        is_whole_known_ = false;
        units_.clear();
        zxid_ = 0;  // A rebuilt ensemble has a lower one.
        // The prefix is mostly that of one cluster. This assumption saves a round trip.
        add_unit(top_);
        is_one_cluster_ = true;
        is_top_wanted_ = true;
        if (watch_ == Watch::yes && !one_by_one_) {
            requests.push_back({.op = Op::add_watch, .path = top_});
        }
        requests.push_back({.op = Op::sync, .path = top_});
        preface_ = requests.size();
    } else {
        for (const std::string& path : marked_) {
            apply_mark(path);
        }
    }
    marked_.clear();
    const auto round = next_round();
    requests.insert(requests.end(), round.begin(), round.end());
    return requests;
}

// Selects the cluster of a changed node, since its keys must be consistent.
void TreeReader::apply_mark(const std::string& path) {
    if (is_one_cluster_) {
        units_.at(top_).is_settled = false;
        return;
    }
    if (path == top_ || units_.empty()) {
        is_top_wanted_ = true;
        return;
    }
    if (path.starts_with(prefix_)) {
        const auto name = std::string_view(path).substr(prefix_.size());
        add_unit(join(top_, name.substr(0, name.find('/')))).is_settled = false;
    }
}

TreeReader::Unit& TreeReader::add_unit(const std::string& path) {
    Unit& unit = units_[path];
    unit.directories.insert(path);
    for (const auto directory : k_directories) {
        unit.directories.insert(join(path, directory));
    }
    return unit;
}

std::vector<Request> TreeReader::next_round() {
    questions_.clear();
    if (is_top_wanted_) {
        if (one_by_one_ && watch_ == Watch::yes) {
            // Before 3.6, only `exists` can set a watch on a node that is not there yet.
            ask("", Op::exists, top_);
        }
        ask("", Op::get_children, top_);
    }
    for (auto& [path, unit] : units_) {
        if (!unit.is_settled) {
            ask_unit(path, unit);
        }
    }
    return packed_questions();
}

void TreeReader::ask(const std::string& unit, Op op, const std::string& path) {
    Request request{.op = op, .path = path};
    request.watch = one_by_one_ && watch_ == Watch::yes;
    questions_.push_back({unit, std::move(request)});
}

// Requests the lists of all directories, and all nodes that they contained last time.
void TreeReader::ask_unit(const std::string& path, const Unit& unit) {
    std::set<std::string> nodes;
    if (path != top_) {
        nodes.insert(path);
    }
    for (const auto& [directory, children] : unit.lists) {
        for (const auto& child : children) {
            nodes.insert(join(directory, child));
        }
    }
    for (const auto& directory : unit.directories) {
        ask(path, Op::get_children, directory);
    }
    for (const auto& node : nodes) {
        ask(path, Op::get_data, node);
    }
}

/// Uses as few requests as possible. The questions of a unit stay together, because only a single
/// request is consistent.
std::vector<Request> TreeReader::packed_questions() const {
    std::vector<Request> requests;
    if (one_by_one_) {
        for (const Question& question : questions_) {
            requests.push_back(question.request);
        }
        return requests;
    }
    std::size_t bytes = 0;
    for (std::size_t first = 0; first < questions_.size();) {
        std::size_t end = first;
        std::size_t unit_bytes = 0;
        while (end < questions_.size() && questions_[end].unit == questions_[first].unit &&
               end - first < k_max_parts && unit_bytes < k_max_request_bytes) {
            unit_bytes += questions_[end++].request.path.size() + 32;
        }
        if (requests.empty() || bytes + unit_bytes > k_max_request_bytes ||
            requests.back().parts.size() + (end - first) > k_max_parts) {
            requests.push_back({.op = Op::multi_read});
            bytes = 0;
        }
        for (; first < end; ++first) {
            requests.back().parts.push_back(questions_[first].request);
        }
        bytes += unit_bytes;
    }
    return requests;
}

/// Returns one reply for each question, or fewer after a refusal.
std::vector<Reply> TreeReader::flatten(std::vector<Reply> replies) {
    std::vector<Reply> answers;
    for (std::size_t i = 0; i < replies.size(); ++i) {
        Reply& reply = replies[i];
        zxid_ = std::max(zxid_, reply.zxid);
        if (i < preface_) {
            if (reply.error != k_ok) {
                refuse(reply.error, top_);
            }
        } else if (one_by_one_) {
            answers.push_back(std::move(reply));
        } else if (reply.error != k_ok && reply.parts.empty()) {
            refuse(reply.error, top_);
        } else {
            std::move(reply.parts.begin(), reply.parts.end(), std::back_inserter(answers));
        }
    }
    preface_ = 0;
    if (!refusal_ && answers.size() != questions_.size()) {
        refuse(ErrorKind::protocol, "the response of ZooKeeper is incomplete");
    }
    const auto names = std::accumulate(
        answers.begin(), answers.end(), std::size_t{0},
        [](std::size_t sum, const Reply& answer) { return sum + answer.children.size(); });
    // Checked before each name becomes a question.
    if (names > k_max_nodes) {
        refuse(ErrorKind::limit, std::to_string(names) + " nodes below " + prefix_ +
                                     ", more than the limit of " + std::to_string(k_max_nodes));
    }
    return answers;
}

std::vector<Request> TreeReader::resume(std::vector<Reply> replies) {
    std::vector<Reply> answers = flatten(std::move(replies));
    std::size_t next = 0;
    while (!refusal_ && next < answers.size()) {
        if (questions_[next].unit.empty()) {
            if (questions_[next].request.op == Op::get_children) {
                on_top_list(answers[next]);
            }
            ++next;
        } else {
            next = on_unit(answers, next);
        }
    }
    if (!refusal_ && ++rounds_ > k_max_rounds) {
        refuse(ErrorKind::limit, "the directories below " + prefix_ + " changed during each of " +
                                     std::to_string(k_max_rounds) + " reads");
    }
    if (refusal_) {
        return end();
    }
    auto requests = next_round();
    return requests.empty() ? end() : requests;
}

std::vector<Request> TreeReader::end() {
    is_running_ = false;
    is_whole_known_ = !refusal_;
    return {};
}

/// The list shows whether the prefix is that of a cluster, or of a namespace with many.
void TreeReader::on_top_list(const Reply& reply) {
    is_top_wanted_ = false;
    has_top_ = reply.error == k_ok;
    if (reply.error == k_no_node) {
        return set_units({});
    }
    if (reply.error != k_ok) {
        return refuse(reply.error, top_);
    }
    if (is_one_cluster_ && !is_cluster(reply.children)) {
        units_.clear();
        is_one_cluster_ = false;
    }
    if (units_.empty() && is_cluster(reply.children)) {
        is_one_cluster_ = true;
        add_unit(top_);
    }
    if (!is_one_cluster_) {
        set_units(reply.children);
    }
}

/// In a namespace each child is a unit, which need not be a cluster.
void TreeReader::set_units(const std::vector<std::string>& children) {
    is_one_cluster_ = false;
    std::set<std::string> paths;
    for (const auto& child : children) {
        if (is_name(child)) {
            paths.insert(join(top_, child));
        }
    }
    for (auto unit = units_.begin(); unit != units_.end();) {
        const bool is_gone = !paths.contains(unit->first);
        if (is_gone) {
            replace(unit->second, {});
        }
        unit = is_gone ? units_.erase(unit) : std::next(unit);
    }
    for (const auto& path : paths) {
        add_unit(path);
    }
}

/// Handles the replies about one unit, and returns the index of the next one.
std::size_t TreeReader::on_unit(std::vector<Reply>& answers, std::size_t first) {
    const std::string& path = questions_[first].unit;
    std::size_t end = first;
    while (end < questions_.size() && questions_[end].unit == path) {
        ++end;
    }
    const auto unit = units_.find(path);
    if (unit == units_.end()) {
        return end;
    }
    Round round = round_of(path, unit->second, std::span(answers).subspan(first, end - first),
                           std::span(questions_).subspan(first, end - first));
    if (refusal_) {
        return end;
    }
    settle(path, unit->second, std::move(round));
    // The cluster was removed. Its directory is listed again, because something else may replace
    // it.
    if (path == top_ && unit->second.is_settled && !unit->second.lists.contains(top_)) {
        units_.clear();
        is_one_cluster_ = false;
        is_top_wanted_ = true;
    }
    return end;
}

TreeReader::Round TreeReader::round_of(const std::string& path, Unit& unit,
                                       std::span<Reply> answers,
                                       std::span<const Question> questions) {
    Round round;
    for (std::size_t i = 0; i < answers.size(); ++i) {
        Reply& answer = answers[i];
        const Request& request = questions[i].request;
        if (answer.error != k_ok && answer.error != k_no_node) {
            refuse(answer.error, request.path);
            return round;
        }
        const bool exists = answer.error == k_ok;
        if (request.op == Op::get_children) {
            if (exists) {
                std::erase_if(answer.children,
                              [](const std::string& child) { return !is_name(child); });
                std::ranges::sort(answer.children);
                round.lists.emplace(request.path, std::move(answer.children));
            }
        } else if (exists) {
            round.is_steady = round.is_steady && answer.stat->modified_zxid <= answers.front().zxid;
            round.is_complete =
                add_node(unit, request.path, answer, round.entries) && round.is_complete;
        } else {
            // A listed node was removed. Without the node of the unit itself, the state is
            // complete.
            round.is_complete = round.is_complete && request.path == path;
        }
    }
    return round;
}

/// Accepts the round if it is consistent: the lists must be those that the questions were made
/// from.
void TreeReader::settle(const std::string& path, Unit& unit, Round round) {
    const bool is_same = round.is_complete && round.lists == unit.lists;
    unit.lists = std::move(round.lists);
    if (!is_same || (one_by_one_ && !round.is_steady && ++unit.tries < k_max_tries)) {
        return;
    }
    std::erase_if(unit.directories, [&](const std::string& directory) {
        return directory != path && !unit.lists.contains(directory) &&
               !is_directory_name(last_part(directory));
    });
    unit.tries = 0;
    unit.is_settled = true;
    replace(unit, std::move(round.entries));
}

/// Returns false if the node is a new directory, whose content must be read too.
bool TreeReader::add_node(Unit& unit, const std::string& path, Reply& answer,
                          std::map<std::string, Entry>& entries) {
    const Stat& stat = *answer.stat;
    const bool has_children = stat.children > 0;
    if (!answer.value.empty() || !(has_children || is_directory_name(last_part(path)))) {
        entries.emplace(path, Entry{path, std::move(answer.value),
                                    static_cast<std::uint64_t>(stat.modified_zxid)});
    }
    const auto depth =
        std::count(path.begin() + static_cast<std::ptrdiff_t>(top_.size()), path.end(), '/');
    if (!has_children || unit.directories.contains(path) || depth > k_max_depth) {
        return true;
    }
    unit.directories.insert(path);
    if (is_group(last_part(path))) {
        for (const auto directory : k_directories) {
            unit.directories.insert(join(path, directory));
        }
    }
    return false;
}

// After a partial read, collects the differences.
void TreeReader::replace(Unit& unit, std::map<std::string, Entry> entries) {
    if (!was_whole_) {
        for (const auto& [key, entry] : unit.entries) {
            if (!entries.contains(key)) {
                changes_.push_back({Entry{key, {}}, true});
            }
        }
        for (const auto& [key, entry] : entries) {
            const auto before = unit.entries.find(key);
            if (before == unit.entries.end() || before->second.revision != entry.revision) {
                changes_.push_back({entry, false});
            }
        }
    }
    unit.entries = std::move(entries);
}

void TreeReader::refuse(std::int32_t code, const std::string& path) {
    if (!refusal_) {
        refusal_ = refused_by_server(code, "read " + path);
    }
}

void TreeReader::refuse(ErrorKind kind, std::string message) {
    if (!refusal_) {
        refusal_ =
            Error{.kind = kind, .message = std::move(message), .delivery = Delivery::answered};
    }
}

}  // namespace patroni::dcs::zookeeper
