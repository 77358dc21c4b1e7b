#include <patroni/drivers/libpq.hpp>

#include <iostream>

// Returns false if the connection was lost during the commit, so that its result is unknown.
static bool try_store(patroni::Pool<patroni::Libpq>& pool, const char* item) try {
    pool.transaction([&](auto& transaction) {
        transaction.execute("insert into orders values ($1) on conflict do nothing", {item});
    });
    return true;
} catch (const patroni::Failure& failure) {
    if (failure.error().delivery == patroni::Delivery::may_have_been_sent) {
        return false;
    }
    throw;
}

// Stores each line of the input. Pass the URL of the DCS or of a member.
int main(int argc, char** argv) try {
    patroni::Monitor monitor{argc > 1 ? argv[1] : "etcd3://127.0.0.1"};
    const patroni::PoolOptions options{.timeout = std::chrono::minutes(2)};
    patroni::Pool pool{monitor, patroni::Libpq{"dbname=shop"}, options};
    for (std::string item; std::getline(std::cin, item);) {
        while (!try_store(pool, item.c_str())) {
            std::cerr << "repeating " << item << '\n';  // Harmless: item is the primary key.
        }
        std::cout << item << " committed" << std::endl;
    }
} catch (const std::exception& error) {
    std::cerr << error.what() << '\n';
    return 1;
}
