// SPDX-License-Identifier: Apache-2.0
#include "design/second_workbook/registered_parts.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/records.hpp"
#include "contract/contract.hpp"
#include "design/columns/drop_downs.hpp"
#include "design/edited_collection.hpp"
#include "design/second_workbook/added_tables.hpp"
#include "lang/registers/outline.hpp"
#include "registers/parser/parser.hpp"
#include "tables/cell_checks.hpp"
#include "tables/registers/named_references.hpp"

namespace design {

namespace {

/// Collections and actions have one name in the whole network.
void reserve_network_names(const client::Node& node, ProposalContext& context) {
    for (const auto& collection : client::request_collections(node))
        context.collections.reserve(collection->name);
    for (const auto& other : client::request_registers(node)) {
        for (const auto& table : other->tables) context.collections.reserve(table.name);
        for (const auto& action : other->functions)
            for (const std::string verb : {"create_", "update_", "delete_", "erase_", "recompute_"})
                if (action.starts_with(verb)) context.singulars.reserve(action.substr(verb.size()));
    }
}

/// Returns the keys, and then the values of each of the members.
std::vector<std::vector<std::string>> read_keys_and_names(client::RecordReader& reader,
                                                          const registers::Table& described,
                                                          const std::vector<std::string>& members) {
    // The node logs each read of private values.
    if (std::ranges::none_of(
            members, [&](const auto& one) { return described.column(one).has_private_part(); }))
        reader.skip_private_values();
    std::vector<std::vector<std::string>> columns(members.size() + 1);
    reader.read({.limit = kComparedRecordsMax}, [&](const client::ListedRecord& record) {
        columns[0].push_back(record.key);
        const auto value = described.lineage.current_form(record.cells.to_record());
        for (std::size_t index = 0; index < members.size(); ++index)
            // An import takes digits for a key.
            if (auto name = base::loose::text_or_empty(value, members[index]);
                !tables::has_only_digits(name))
                columns[index + 1].push_back(std::move(name));
    });
    return columns;
}

std::string find_table_label(const lang::File& file, const std::string& name) {
    for (const auto& label : file.labels)
        if (label.language.empty() && label.path.size() == 1 && label.path[0].text == name)
            return label.text;
    return write_plain_label(name);
}

void add_registered_table(const client::Node& node, const lang::File& file, const std::string& name,
                          RegisteredPart& part) {
    const auto& described = part.registered->table(name);
    if (described.key.size() != 1) return;
    auto members = tables::list_naming_members(described);
    client::RecordReader reader{node, client::request_collection(node, name)};
    auto values = read_keys_and_names(reader, described, members);
    RegisteredTable table{SheetSurvey{.name = '/' + name, .is_left_out = true},
                          {.collection = name,
                           .singular = described.singular,
                           .label = find_table_label(file, name),
                           .key = {0},
                           .is_registered = true}};
    for (std::size_t index = 0; index < values.size(); ++index) table.targets.push_back(index);
    members.insert(members.begin(), described.key[0]);
    for (const auto& column : described.columns)
        if (!std::ranges::contains(members, column.name)) members.push_back(column.name);
    values.resize(members.size());
    for (std::size_t index = 0; index < members.size(); ++index) {
        table.survey.columns.push_back(survey_list(members[index], values[index]));
        table.sheet.columns.push_back({{.name = members[index], .is_key = index == 0}});
    }
    if (!reader.note().empty()) part.unread.push_back(table.sheet.label);
    part.context.tables.push_back(std::move(table));
}

}  // namespace

std::vector<RegisteredPart> request_register(const client::Node& node, const std::string& contract,
                                             const std::function<void()>& tick) {
    std::vector<RegisteredPart> parts;
    std::vector names{contract};
    for (std::size_t index = 0; index < std::min(names.size(), kSheetsMax); ++index) {
        const auto& name = names[index];
        const auto record =
            contract::is_name(name) ? node.find("/v1/contracts/" + name) : std::nullopt;
        if (!record) continue;
        auto registered = registers::parse_register(*record);
        if (registered->is_retired) continue;
        const auto source = client::text_of(*record, "source");
        const auto file = parse_edited_source(source);
        if (const auto outline = lang::read_outline(file); outline && index == 0)
            for (const auto& other : outline->contracts)
                if (other != contract) names.push_back(other);
        RegisteredPart part{std::move(registered), source, lang::read_lineage(*record),
                            list_taken_names(file)};
        reserve_network_names(node, part.context);
        bool has_tables = false;
        for (const auto& collection : file.collections) {
            if (!collection.declared || collection.is_generated) continue;
            tick();
            add_registered_table(node, file, collection.name, part);
            has_tables = true;
        }
        if (has_tables) parts.push_back(std::move(part));
    }
    if (parts.empty()) {
        const auto shown = make_label(contract);
        throw tables::ImportError{
            {"no_register",
             "No contract " + shown +
                 " with tables is in use. `jotchain contract list` has the names.",
             base::Json::object({{"contract", shown}})}};
    }
    return parts;
}

}  // namespace design
