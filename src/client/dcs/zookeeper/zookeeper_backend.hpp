#pragma once

#include "dcs/backend.hpp"
#include "dcs/zookeeper/session_machine.hpp"

#include <memory>

namespace patroni::dcs::zookeeper {

/// ZooKeeper 3.4 and newer. One session serves all reads, writes and watches. `setup` is for tests.
/// Errors: `config` for invalid permissions (`set_acls`), `unsupported` for a SASL login.
Result<std::shared_ptr<Backend>> make_backend(transport::HttpClient& http, const Seeds& seeds,
                                              SessionSetup setup = {});

}  // namespace patroni::dcs::zookeeper
