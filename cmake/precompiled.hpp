// Headers that most sources include, compiled once per build (PATRONI_PRECOMPILE). Sources still
// need their own #include lines: the preset `release` builds without this header.
#pragma once

#include <patroni/client.hpp>
#include <patroni/doctor.hpp>
#include <patroni/maintenance.hpp>
#include <patroni/member.hpp>
#include <patroni/monitor.hpp>
#include <patroni/store.hpp>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/local/stream_protocol.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>

#include <algorithm>
#include <array>
#include <atomic>
#include <charconv>
#include <chrono>
#include <cstdint>
#include <cstdlib>
#include <deque>
#include <filesystem>
#include <fstream>
#include <functional>
#include <future>
#include <iostream>
#include <iterator>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <random>
#include <ranges>
#include <set>
#include <span>
#include <sstream>
#include <string>
#include <string_view>
#include <thread>
#include <tuple>
#include <unordered_map>
#include <utility>
#include <variant>
#include <vector>

#if __has_include(<gmock/gmock.h>)
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#endif

// Never called. The templates that these functions need are instantiated here, and not in each
// source.
namespace precompiled {

template <class T>
void copy_and_move(const T& original) {
    T copy = original;
    T moved = std::move(copy);
    copy = original;
    moved = std::move(copy);
}

template <class T>
void use_in_containers() {
    std::vector<T> list{T()};
    list.push_back(T());
    list.push_back(list.front());
    copy_and_move(list);
    copy_and_move(std::optional<T>(T()));
    copy_and_move(patroni::Result<T>(T()).value());
}

inline void use_common_types(boost::asio::io_context& context) {
    use_in_containers<std::string>();
    use_in_containers<std::string_view>();
    use_in_containers<patroni::Value>();
    use_in_containers<patroni::Value::Field>();
    use_in_containers<patroni::Origin>();
    use_in_containers<patroni::Seeds>();
    use_in_containers<patroni::Cluster>();
    use_in_containers<patroni::Discovery>();
    use_in_containers<patroni::MemberStatus>();
    use_in_containers<patroni::ClusterStatus>();
    use_in_containers<patroni::StatusReport>();
    use_in_containers<patroni::ChangeReport>();
    use_in_containers<patroni::Topology>();
    use_in_containers<patroni::ClientOptions>();
    copy_and_move(std::set<std::string>{""});
    copy_and_move(std::string().starts_with(""));
    copy_and_move(std::map<std::string, std::string>()[""]);
    const boost::asio::steady_timer timer(context);
    const boost::asio::ip::tcp::socket socket(context);
}

}  // namespace precompiled
