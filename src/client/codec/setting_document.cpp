// patroni.setting/1.
#include "codec/document_values.hpp"
#include "codec/documents.hpp"

namespace patroni::codec {

std::string_view to_string(SettingSource::State state) {
    // In the order of the enumerators.
    constexpr std::string_view k_names[] = {"counts",       "overruled",     "configured",
                                            "after_reload", "after_restart", "not_known"};
    return k_names[static_cast<std::size_t>(state)];
}

Value setting_document(const std::string& scope, const std::vector<SettingSource>& sources) {
    const auto text = [](const std::string& value) {
        return value.empty() ? Value() : server_text(value);
    };
    return Value::object({{"format", "patroni.setting/1"},
                          {"scope", scope},
                          {"sources", array_of(sources, [&](const SettingSource& source) {
                               return Value::object(
                                   {{"setting", source.setting},
                                    {"member", text(source.member)},
                                    {"source", text(source.source)},
                                    {"value", source.value ? server_text(*source.value) : Value()},
                                    {"place", text(source.place)},
                                    {"state", std::string(to_string(source.state))}});
                           })}});
}

}  // namespace patroni::codec
