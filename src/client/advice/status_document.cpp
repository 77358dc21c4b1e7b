#include "advice/status_document.hpp"

#include "advice/cluster_state.hpp"
#include "advice/next_commands.hpp"
#include "codec/document_values.hpp"
#include "codec/documents.hpp"

namespace patroni::advice {
namespace {

void add_conclusions(Value& object, const ClusterStatus& cluster) {
    object.set("accepts_writes", accepts_writes(cluster));
    object.set("write_evidence", std::string(to_string(cluster.write_evidence)));
    object.set("unchecked", codec::array_of(cluster.unchecked));
    std::vector<std::string> commands;
    if (cluster.verdict != Verdict::ok) {
        for (const NextCommand& command : next_commands(cluster)) {
            commands.push_back(command.text());
        }
    }
    object.set("next_commands", codec::array_of(commands));
}

}  // namespace

Value status_document(const StatusReport& report) {
    return codec::status_document(report, add_conclusions);
}

}  // namespace patroni::advice

namespace patroni {

std::string to_json(const StatusReport& report) {
    return advice::status_document(report).to_json();
}

std::string to_json(const ClusterStatus& cluster) {
    Value object = codec::cluster_document(cluster);
    advice::add_conclusions(object, cluster);
    return object.to_json();
}

}  // namespace patroni
