#pragma once

#include "dcs/watch_event.hpp"

#include <cstddef>
#include <functional>
#include <string>
#include <unordered_map>
#include <vector>

namespace patroni::dcs::etcd3 {

/// A hash of keys with their values and revisions. It follows changes without keeping the values.
class KeyDigest {
public:
    KeyDigest() = default;
    explicit KeyDigest(const std::vector<Entry>& entries) {
        for (const Entry& entry : entries) {
            put(entry);
        }
    }

    void apply(const Change& change) {
        if (change.removed) {
            hashes_.erase(change.entry.key);
        } else {
            put(change.entry);
        }
    }

    std::size_t value() const {
        std::size_t sum = 0;
        for (const auto& [key, hash] : hashes_) {
            sum += hash;
        }
        return sum;
    }

private:
    void put(const Entry& entry) {
        hashes_[entry.key] = std::hash<std::string>()(
            entry.key + ' ' + std::to_string(entry.revision) + ' ' + entry.value);
    }

    std::unordered_map<std::string, std::size_t> hashes_;
};

}  // namespace patroni::dcs::etcd3
