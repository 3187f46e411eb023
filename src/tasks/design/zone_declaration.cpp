// SPDX-License-Identifier: Apache-2.0
#include "design/zone_declaration.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/json.hpp"
#include "design/edited_collection.hpp"
#include "design/file_survey.hpp"
#include "design/source_text.hpp"
#include "registers/time_zone.hpp"
#include "zones/zones.hpp"

namespace design {

namespace {

std::string write_zone_labels(const std::string& table, const std::string& zone) {
    return fmt::format("labels \"{}\" {{\n    {}: {};\n}}", registers::kZoneLanguage, table,
                       base::quote_json(zone));
}

}  // namespace

std::string propose_time_zone(const std::string& table, const std::string& own_zone) {
    if (own_zone == "UTC" || own_zone.starts_with("Etc/") || !zones::is_known_name(own_zone))
        return {};
    return '\n' + write_zone_labels(table, own_zone) + '\n';
}

std::string read_declared_zone(const lang::File& file) {
    for (const auto& label : file.labels)
        if (label.language == registers::kZoneLanguage && zones::is_known_name(label.text))
            return label.text;
    return {};
}

std::string declare_time_zone(const std::string& source, const std::string& zone) {
    if (!zone.empty() && !zones::is_known_name(zone))
        refuse("bad_time_zone", "This node knows no such time zone. Choose a name such as "
                                "Europe/Berlin, or UTC.");
    const auto file = parse_edited_source(source);
    const auto table = std::ranges::find_if(file.collections, [](const lang::Collection& one) {
        return one.declared && !one.is_generated;
    });
    auto labels =
        zone.empty() || table == file.collections.end() ? "" : write_zone_labels(table->name, zone);
    SourceText text{source};
    for (const auto block : text.list_declarations()) {
        if (!text.is(block.first, "labels") ||
            text.at(block.first + 1).text != registers::kZoneLanguage)
            continue;
        if (labels.empty())
            text.remove(block);
        else
            text.replace(block, std::exchange(labels, {}));
    }
    return text.finish() + (labels.empty() ? "" : '\n' + labels + '\n');
}

}  // namespace design
