#include "roster/container_index.hpp"

#include <gtest/gtest.h>

#include <cstdint>
#include <string>

namespace patroni::roster {
namespace {

RosterEntry container_with_alias(const std::string& alias, std::uint16_t port) {
    return {.name = "pg" + std::to_string(port),
            .scope = "shop",
            .api = Origin{false, {"127.0.0.1", port}},
            .alias = alias};
}

TEST(ContainerIndex, FindsNoContainerByANameThatAnotherOneHasWithItsHost) {
    const ContainerIndex index({container_with_alias("db", 1), container_with_alias("db@host2", 2)},
                               "");
    EXPECT_EQ(index.find("db", "shop"), nullptr);
    EXPECT_EQ(index.find("db@host2", "shop"), &index.containers().at(1));
    EXPECT_EQ(index.find("pg1", "shop"), &index.containers().at(0));
}

}  // namespace
}  // namespace patroni::roster
