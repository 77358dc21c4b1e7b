#include <patroni/drivers/libpq.hpp>

#include <iostream>

// Stores each line of the input. Pass the URL of the DCS or of a member.
int main(int argc, char** argv) try {
    patroni::Monitor monitor{argc > 1 ? argv[1] : "etcd3://127.0.0.1"};
    const patroni::PoolOptions options{.timeout = std::chrono::minutes(2)};
    patroni::Pool pool{monitor, patroni::Libpq{"dbname=shop"}, options};
    for (std::string item; std::getline(std::cin, item);) {
        pool.transaction([&](auto& transaction) {
            transaction.execute("insert into orders values ($1)", {item.c_str()});
        });
        std::cout << item << " committed; primary " << monitor.select().member.name << std::endl;
    }
} catch (const std::exception& error) {
    std::cerr << error.what() << '\n';
    return 1;
}
