#pragma once

#include "codec/documents.hpp"
#include "patctl/source/source.hpp"

#include <patroni/status.hpp>

#include <chrono>

namespace patctl::doctor {

/// Examines the PostgreSQL of each member and the files of this host, and adds findings. Each
/// server gets one connection, at the same time, for `limit` at most.
///
/// The login is that of libpq (PGUSER, PGSERVICE), or else that of the superuser in patroni.yml.
void examine_cluster(const patroni::ClusterStatus& status, const patroni::Value& dynamic,
                     const ResolvedSource& source, const patroni::config::Environment& environment,
                     std::chrono::milliseconds limit, patroni::codec::Checkup& checkup);

}  // namespace patctl::doctor
