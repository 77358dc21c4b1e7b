#pragma once

#include "dcs/dialogues.hpp"
#include "support/store_samples.hpp"

#include <gtest/gtest.h>

#include <iterator>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace patroni::testing {

/// The step as a `T`; fails if it is something else.
template <class T, class AnyStep>
T expect_step(const AnyStep& step) {
    if (const T* wanted = std::get_if<T>(&step)) {
        return *wanted;
    }
    const auto* refusal = std::get_if<dcs::Refusal>(&step);
    ADD_FAILURE() << "another step" << (refusal ? ": " + refusal->error.message : "");
    return T{};
}

inline StoreWrite remove_prefix(std::string prefix) {
    StoreWrite write;
    write.kind = StoreWrite::Kind::remove_prefix;
    write.key = std::move(prefix);
    return write;
}

/// An unsuccessful response to a write, and its meaning.
struct FailedWrite {
    enum Fate {
        refused,  ///< By the DCS, so every other endpoint would refuse it too.
        next,     ///< Another endpoint may take it.
        lost,     ///< It may have been done.
    };
    std::string what;
    http_protocol::Response answer;
    Fate fate;
    ErrorKind kind;
};

inline void expect_fate(const dcs::WriteStep& step, const FailedWrite& row) {
    if (row.fate == FailedWrite::lost) {
        EXPECT_EQ(expect_step<dcs::Lost>(step).error.kind, row.kind);
        return;
    }
    const auto refusal = expect_step<dcs::Refusal>(step);
    EXPECT_EQ(refusal.error.kind, row.kind) << refusal.error.message;
    EXPECT_EQ(refusal.try_next, row.fate == FailedWrite::next);
}

template <class WriteKey>
void expect_fate_of_each_write(const FailedWrite& row) {
    const std::string key = "/service/demo/config";
    for (const auto& kind : {StoreWrite::put(key, "{}"), StoreWrite::put_if(key, "{}", 5),
                             StoreWrite::remove(key), remove_prefix("/service/demo/")}) {
        WriteKey write(kind, {});
        write.start();
        expect_fate(write.resume(row.answer), row);
    }
}

/// `name`: of a recorded request in dcs-samples.
inline void expect_same(const http_protocol::Request& ours, const std::string& name) {
    const auto recorded = sample_request(name);
    EXPECT_EQ(ours.method, recorded.method) << name;
    EXPECT_EQ(ours.target, recorded.target) << name;
    EXPECT_EQ(ours.body, recorded.body) << name;
    EXPECT_EQ(ours.headers, recorded.headers) << name;
}

/// Joins the pages of a read into one Snapshot.
template <class Reading>
class WholeReading {
public:
    WholeReading(std::string prefix, dcs::Credentials credentials)
        : reading_(std::move(prefix), std::move(credentials)) {}

    http_protocol::Request start() { return reading_.start(); }

    std::variant<http_protocol::Request, dcs::Snapshot, dcs::Refusal> resume(
        const http_protocol::Response& response) {
        dcs::Step step = reading_.resume(response);
        if (auto* request = std::get_if<http_protocol::Request>(&step)) {
            return std::move(*request);
        }
        if (auto* refusal = std::get_if<dcs::Refusal>(&step)) {
            return std::move(*refusal);
        }
        if (auto* snapshot = std::get_if<dcs::Snapshot>(&step)) {
            return std::move(*snapshot);
        }
        auto& arrived = std::get<dcs::Arrived>(step);
        auto page = reading_.decode(response);
        if (!page) {
            return dcs::Refusal{std::move(page).error(), false};
        }
        if (page->first) {
            entries_.clear();
        }
        std::move(page->entries.begin(), page->entries.end(), std::back_inserter(entries_));
        if (arrived.next) {
            return *std::move(arrived.next);
        }
        arrived.head.entries = std::move(entries_);
        return std::move(arrived.head);
    }

private:
    Reading reading_;
    std::vector<dcs::Entry> entries_;
};

inline std::vector<std::string> keys_of(const dcs::Snapshot& snapshot) {
    std::vector<std::string> keys;
    for (const auto& entry : snapshot.entries) {
        keys.push_back(entry.key);
    }
    return keys;
}

inline std::string value_of(const dcs::Snapshot& snapshot, std::string_view key) {
    for (const auto& entry : snapshot.entries) {
        if (entry.key == key) {
            return entry.value;
        }
    }
    ADD_FAILURE() << "no key " << key;
    return {};
}

inline std::string header_of(const http_protocol::Request& request, std::string_view name) {
    for (const auto& [key, value] : request.headers) {
        if (key == name) {
            return value;
        }
    }
    return {};
}

}  // namespace patroni::testing
