#include "advice/state_text.hpp"
#include "base/text.hpp"
#include "codec/documents.hpp"
#include "patctl/render/command_output.hpp"
#include "patctl/render/table.hpp"
#include "patctl/render/words.hpp"

namespace patctl::render {
namespace {

using patroni::FleetCluster;

std::string pretty(const patroni::Fleet& fleet) {
    if (fleet.clusters.empty()) {
        return "no cluster found\n";
    }
    Table table;
    table.add_column("VERDICT");
    table.add_column("SCOPE");
    table.add_column("LEADER");
    table.add_column("RUNNING", Table::Align::right);
    table.add_column("LAG", Table::Align::right);
    table.add_column("TL", Table::Align::right);
    table.add_column("REASONS");
    for (const FleetCluster& cluster : fleet.clusters) {
        std::string reasons = safe(patroni::joined(cluster.reasons, ","));
        if (cluster.paused.value_or(false)) {
            reasons += reasons.empty() ? "(paused)" : " (paused)";
        }
        table.add_row({patroni::advice::verdict_text(cluster.verdict), safe(cluster.name()),
                       cluster.leader ? safe(*cluster.leader) : "-",
                       std::to_string(cluster.running) + "/" + std::to_string(cluster.members),
                       cluster.lag_bytes ? size_text(cluster.lag_bytes) : "-",
                       cluster.timeline ? std::to_string(*cluster.timeline) : "?",
                       std::move(reasons)});
    }
    return table.text();
}

std::string tsv(const patroni::Fleet& fleet) {
    std::string text = tsv_line({"scope", "group", "verdict", "leader", "members", "running",
                                 "lag_bytes", "timeline", "paused", "reasons"});
    for (const FleetCluster& cluster : fleet.clusters) {
        text += tsv_line({cluster.scope, cell_of(cluster.group),
                          std::string(to_string(cluster.verdict)), cluster.leader.value_or(""),
                          std::to_string(cluster.members), std::to_string(cluster.running),
                          cell_of(cluster.lag_bytes), cell_of(cluster.timeline),
                          cell_of(cluster.paused), patroni::joined(cluster.reasons, ",")});
    }
    return text;
}

}  // namespace

std::string fleet_text(const patroni::Fleet& fleet, const std::string& source, Format format) {
    if (is_document(format)) {
        return document_text(patroni::codec::fleet_document(fleet, source), format);
    }
    return format == Format::pretty ? pretty(fleet) : tsv(fleet);
}

}  // namespace patctl::render
