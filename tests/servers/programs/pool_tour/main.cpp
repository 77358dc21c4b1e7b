// Uses pools for the primary and for replicas as test_pool.py requests:
//   pool_tour DRIVER SOURCE SCOPE "LIBPQ OPTIONS" [pooler]
// Each line of the input is a command. Each response is a line of NAME=VALUE, separated by tabs.
// The log goes to standard error.
#include "own_drivers.hpp"

#include <patroni/drivers/libpq.hpp>
#include <patroni/drivers/libpqxx.hpp>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <csignal>
#include <iostream>
#include <limits>
#include <sstream>
#include <string>
#include <syncstream>
#include <thread>
#include <vector>

namespace {

using patroni::CommitPosition;

void execute(pqxx::work& work, const std::string& statement) {
    work.exec(statement);
}
void execute(pqxx::connection& connection, const std::string& statement) {
    pqxx::nontransaction(connection).exec(statement);
}
void execute(patroni::Libpq::Connection& connection, const std::string& statement) {
    patroni::libpq_detail::checked(connection.get(), PQexec(connection.get(), statement.c_str()));
}
template <class Transaction>
    requires requires(Transaction& transaction) { transaction.execute(""); }
void execute(Transaction& transaction, const std::string& statement) {
    transaction.execute(statement);
}

void commit_as_user(pqxx::work& work) {
    work.commit();
}
void commit_as_user(patroni::Libpq::Transaction& transaction) {
    transaction.commit();
}

std::string row_of_parameters(patroni::Libpq::Transaction& transaction, const std::string& text) {
    const std::size_t account = 2;
    const auto rows = transaction.execute(
        "select row($1::int, $2::text, $3::bool, $4::numeric, $5::float8, $6::int, $7::text)",
        {account, text, true, 0.25, -std::numeric_limits<double>::infinity(), std::nullopt,
         nullptr});
    return PQgetvalue(rows.get(), 0, 0);
}

std::string text_of(const std::optional<patroni::Lsn>& lsn) {
    return lsn ? lsn->text() : "-";
}

std::string rest_of(std::istream& words) {
    std::string rest;
    std::getline(words >> std::ws, rest);
    return rest;
}

void print_event(const patroni::LogEvent& event) {
    std::osyncstream(std::cerr) << to_string(event.level) << ": " << event.message << '\n';
}

#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"  // Since libpqxx 7.10
struct PqxxHandler : pqxx::errorhandler {
    explicit PqxxHandler(pqxx::connection& connection) : errorhandler(connection) {}
    bool operator()(const char* message) noexcept override {
        std::cout << "handled=" << std::string_view(message).substr(0, 6) << '\t';
        return true;
    }
};
#pragma GCC diagnostic pop

/// Causes a notice on a connection with the user's own handler.
void handle_notice(pqxx::connection& connection, const std::string& statement) {
    const PqxxHandler handler(connection);
    execute(connection, statement);
}
void handle_notice(patroni::Libpq::Connection& connection, const std::string& statement) {
    const auto print = [](void*, const char* message) {
        std::cout << "handled=" << std::string_view(message).substr(0, 6) << '\t';
    };
    PQsetNoticeProcessor(connection.get(), print, nullptr);
    execute(connection, statement);
}

template <class Driver>
class Tour {
public:
    Tour(const patroni::Seeds& seeds, const std::string& options, bool pooler)
        : monitor_(seeds, {.log = {patroni::LogLevel::info, print_event}}),
          writes_(monitor_, Driver{options},
                  {.selector = {.pooler = pooler}, .timeout = std::chrono::seconds(90)}),
          four_(monitor_, Driver{options}, {.selector = {.pooler = pooler}, .max_connections = 4}),
          reads_(monitor_, Driver{options},
                 {.selector = {.target = patroni::Selector::Target::replica, .pooler = pooler},
                  .timeout = std::chrono::seconds(90)}),
          replicas_(
              monitor_, Driver{options},
              {.selector = {.target = patroni::Selector::Target::replica, .or_primary = false}}) {
        monitor_.select();
        monitor_.start_events([this](const patroni::TopologyEvent& event) {
            withdrawn_ += event.kind == patroni::TopologyEvent::Kind::not_writable ? 1 : 0;
        });
    }

    void respond(const std::string& line) {
        runs_ = 0;
        try {
            std::istringstream words(line);
            run(words);
            std::cout << "result=ok";
        } catch (const patroni::DiscardedWrite& failure) {
            std::cout << "result=discarded" << message_of(failure);
        } catch (const patroni::Failure& failure) {
            std::cout << "result=" << failure.error().kind
                      << "\tdelivery=" << failure.error().delivery << message_of(failure);
        } catch (const std::exception& error) {
            std::cout << "result=driver\tsqlstate=" << Driver::sqlstate(error).value_or("none")
                      << message_of(error);
        }
        std::cout << "\truns=" << runs_ << "\tidle=" << writes_.statistics().idle
                  << "\twithdrawn=" << withdrawn_ << std::endl;
    }

private:
    static std::string message_of(const std::exception& error) {
        std::string message = error.what();
        std::ranges::replace_if(message, [](char c) { return c == '\n' || c == '\t'; }, ' ');
        return "\tmessage=" + message;
    }

    void run(std::istream& words) {
        std::string command;
        int milliseconds = 0;
        words >> command >> milliseconds;
        const patroni::PoolCallOptions call{.timeout = std::chrono::milliseconds(milliseconds)};
        if (command == "fill") {
            [[maybe_unused]] const auto leases = {writes_.acquire(), writes_.acquire(),
                                                  writes_.acquire()};
        } else if (command == "lease") {
            const auto lease = writes_.acquire(call);
            execute(*lease, rest_of(words));
        } else if (command == "transaction") {
            writes_.transaction(work(rest_of(words)), call);
        } else if (command == "crowd") {
            run_crowd(rest_of(words), call);
        } else if (command == "freeze") {
            writes_.transaction([&, statement = rest_of(words)](auto& transaction) {
                work(statement)(transaction);
                if (runs_ == 1) {
                    std::raise(SIGSTOP);
                }
            });
        } else if (command == "parameters") {
            if constexpr (std::is_same_v<Driver, patroni::Libpq>) {
                std::string text = rest_of(words);
                std::ranges::replace(text, '0', '\0');
                const std::string row = writes_.transaction(
                    [&](auto& transaction) { return row_of_parameters(transaction, text); });
                std::cout << "row=" << row << '\t';
            }
        } else if (command == "ignore") {
            writes_.transaction([&](auto& transaction) {
                try {
                    execute(transaction, rest_of(words));
                } catch (const std::exception&) {
                    ++runs_;
                }
            });
        } else if constexpr (patroni::PoolDriverWithQuery<Driver>) {
            run_with_query(command, words, call);
        }
    }

    void run_with_query(const std::string& command, std::istream& words,
                        patroni::PoolCallOptions call) {
        if (command == "write") {
            const CommitPosition at = writes_.transaction_with_position(work(rest_of(words)));
            system_identifier_ = at.system_identifier;
            std::cout << "identifier=" << at.system_identifier << "\tposition=" << at.timeline
                      << ' ' << text_of(at.lower) << ' ' << text_of(at.upper) << '\t';
        } else if (command == "read" || command == "replica") {
            std::string lower;
            std::string upper;
            words >> call.after.timeline >> lower >> upper;
            call.after.system_identifier = system_identifier_;
            call.after.lower = patroni::Lsn::parse(lower);
            call.after.upper = patroni::Lsn::parse(upper);
            const auto lease = (command == "read" ? reads_ : replicas_).acquire(call);
            const std::string value = Driver::query_value(*lease, rest_of(words).c_str());
            std::cout << "server=" << lease.endpoint() << "\tvalue=" << value << '\t';
        } else if (command == "handle") {
            const auto lease = writes_.acquire();
            handle_notice(*lease, rest_of(words));
        } else if (command == "start") {
            start_writers();
        } else if (command == "stop") {
            writers_.clear();
            std::cout << "confirmed=" << confirmed_.exchange(0)
                      << "\tunknown=" << unknown_.exchange(0) << "\tfailed=" << failed_.exchange(0)
                      << '\t';
        } else if (command == "spread") {
            print_ports_of_eight_reads();
        } else if (command == "settings") {
            const auto lease = writes_.acquire();
            print_settings(handle_of(*lease));
        } else if (command == "own") {
            commit_in_function(words);
        } else if (command == "abandon") {
            const auto lease = writes_.acquire();
            PQsendQuery(handle_of(*lease), rest_of(words).c_str());
            std::cout << "sent=yes" << std::endl;
            std::cin.ignore(std::numeric_limits<std::streamsize>::max(), '\n');
        } else if (command == "pipeline") {
            const auto lease = writes_.acquire();
            PQenterPipelineMode(handle_of(*lease));
        }
    }

    /// The words are "commit" or "none", then "throw", "return" or "lose", and a statement.
    void commit_in_function(std::istream& words) {
        std::string commit;
        std::string ending;
        words >> commit >> ending;
        writes_.transaction([&, statement = rest_of(words)](auto& transaction) {
            work(statement)(transaction);
            try {
                if (commit == "commit") {
                    commit_as_user(transaction);
                }
            } catch (const std::exception&) {
                if (ending == "lose") {
                    throw;
                }
            }
            if (ending == "throw") {
                throw std::runtime_error("the function has failed");
            }
        });
    }

    /// Four threads make five calls each.
    void run_crowd(const std::string& statement, const patroni::PoolCallOptions& call) {
        const auto caller = [&] {
            for (int i = 0; i < 5; ++i) {
                try {
                    four_.transaction([&](auto& transaction) { execute(transaction, statement); },
                                      call);
                } catch (const std::exception& error) {
                    std::osyncstream(std::cerr) << "exception:" << message_of(error) << '\n';
                }
            }
        };
        std::vector<std::jthread> callers;
        while (callers.size() < 4) {
            callers.emplace_back(caller);
        }
        callers.clear();
        std::cout << "interrupted=" << four_.statistics().closed.interrupted << '\t';
    }

    void start_writers() {
        while (writers_.size() < 8) {
            writers_.emplace_back([this](const std::stop_token& stop) {
                while (!stop.stop_requested()) {
                    write_row();
                }
            });
        }
    }

    void write_row() {
        try {
            writes_.transaction([](auto& transaction) {
                execute(transaction, "INSERT INTO written VALUES (1); SELECT pg_sleep(0.05)");
            });
            ++confirmed_;
        } catch (const std::exception& error) {
            const auto* failure = dynamic_cast<const patroni::Failure*>(&error);
            const bool is_unknown =
                failure && failure->error().delivery == patroni::Delivery::may_have_been_sent;
            ++(is_unknown ? unknown_ : failed_);
            std::osyncstream(std::cerr) << "exception:" << message_of(error) << '\n';
        }
    }

    void print_ports_of_eight_reads() {
        std::vector<typename patroni::Pool<Driver>::Lease> leases;
        std::string ports;
        while (leases.size() < 8) {
            ports += Driver::query_value(*leases.emplace_back(reads_.acquire()), "SHOW port") + " ";
        }
        std::cout << "ports=" << ports << '\t';
    }

    static PGconn* handle_of(typename Driver::Connection& connection) {
        if constexpr (std::is_same_v<Driver, patroni::Libpqxx>) {
            return patroni::libpq_detail::handle_of(connection);
        } else {
            return connection.get();
        }
    }

    static void print_settings(PGconn* handle) {
        const patroni::libpq_detail::Settings settings(PQconninfo(handle), &PQconninfoFree);
        for (const PQconninfoOption* one = settings.get(); one->keyword != nullptr; ++one) {
            std::cout << one->keyword << '=' << (one->val != nullptr ? one->val : "") << '\t';
        }
    }

    auto work(const std::string& statement) {
        return [this, statement](auto& transaction) {
            ++runs_;
            execute(transaction, statement);
        };
    }

    std::atomic<int> withdrawn_ = 0;
    int runs_ = 0;
    std::uint64_t system_identifier_ = 0;  ///< Of the last position.
    patroni::Monitor monitor_;
    patroni::Pool<Driver> writes_;
    patroni::Pool<Driver> four_;
    patroni::Pool<Driver> reads_;
    patroni::Pool<Driver> replicas_;  ///< Never uses the primary for a read.
    std::atomic<int> confirmed_ = 0;
    std::atomic<int> unknown_ = 0;
    std::atomic<int> failed_ = 0;
    std::vector<std::jthread> writers_;
};

template <class Driver>
int serve(const patroni::Seeds& seeds, const std::string& options, bool pooler) {
    Tour<Driver> tour(seeds, options, pooler);
    for (std::string line; std::getline(std::cin, line);) {
        tour.respond(line);
    }
    return 0;
}

}  // namespace

int main(int argc, char** argv) try {
    if (argc != 5 && argc != 6) {
        std::cerr << "usage: see the head of the source\n";
        return 2;
    }
    auto seeds = patroni::Seeds::from_url(argv[2]).value();
    seeds.scope = argv[3];
    const std::string driver = argv[1];
    const bool pooler = argc == 6;
    if (driver == "libpq") {
        return serve<patroni::Libpq>(seeds, argv[4], pooler);
    }
    if (driver == "libpqxx") {
        return serve<patroni::Libpqxx>(seeds, argv[4], pooler);
    }
    if (driver == "own-libpq") {
        return serve<own::Libpq>(seeds, argv[4], pooler);
    }
    return serve<own::Libpqxx>(seeds, argv[4], pooler);
} catch (const std::exception& error) {
    std::cerr << error.what() << '\n';
    return 1;
}
