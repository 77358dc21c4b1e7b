// The output of each command, in all formats. `status` has a header of its own.
#pragma once

#include "codec/documents.hpp"
#include "patctl/options/options.hpp"

#include <patroni/postmortem.hpp>
#include <patroni/status.hpp>
#include <patroni/types/discovery.hpp>
#include <patroni/types/fleet.hpp>

#include <string>
#include <vector>

namespace patctl::render {

/// `api`. pretty: the body, escaped. tsv: the unchanged body.
std::string call_text(const patroni::codec::MemberCall& call, Format format);
/// `api -v`: the status and the headers, escaped.
std::string head_text(const patroni::codec::MemberCall& call);

/// `doctor`.
std::string doctor_text(const patroni::DoctorReport& report, Format format,
                        bool is_verbose = false);

/// `discover`. tsv has all columns for every source.
std::string discovery_text(const patroni::Discovery& discovery, Format format);

/// `explain`. `source` are the options that select the cluster.
std::string explanation(const patroni::ClusterStatus& cluster, const std::string& source,
                        Format format);

/// `status --all`. `source` is the kind of the DCS.
std::string fleet_text(const patroni::Fleet& fleet, const std::string& source, Format format);

/// `health`.
std::string health_text(const patroni::codec::HealthAnswer& answer, Format format);

/// `postmortem`.
std::string postmortem_text(const patroni::PostmortemReport& report, Format format);
/// `postmortem --markdown`.
std::string postmortem_markdown(const patroni::PostmortemReport& report);

/// `edit-config --explain`.
std::string setting_sources(const std::string& scope,
                            const std::vector<patroni::codec::SettingSource>& sources,
                            Format format);

}  // namespace patctl::render
