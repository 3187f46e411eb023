// SPDX-License-Identifier: Apache-2.0
#include "tables/exports/export_selection.hpp"

#include <fmt/core.h>

#include <utility>

#include "base/json.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/records.hpp"
#include "log/notes.hpp"
#include "tables/exports/export_table.hpp"
#include "tables/record_comparison.hpp"

namespace tables {

using namespace client;
using base::Json;

namespace {

/// Returns the keys that the records of the collection of `--in` name.  Takes the filters out of
/// `selection` whose members that collection has.
std::vector<std::string> read_linked_keys(const Node& node, const ExportSelection& options,
                                          RecordSelection& selection) {
    const auto dot = options.in.find('.');
    const auto links = request_collection(node, options.in.substr(0, dot));
    if (links->columns.empty() && request_record_count(node, links->name) == 0) return {};
    const auto& name = options.collection;
    const auto member = dot != std::string::npos
                            ? options.in.substr(dot + 1)
                            : name.substr(0, name.size() - (name.ends_with('s') ? 1 : 0));
    if (!links->find(member) || links->type_of(member).is_private)
        throw UsageError{fmt::format("The records in {0} have no public member {1}. Name the one "
                                     "that has keys of {2}: --in {0}.MEMBER.",
                                     links->name, member, name)};
    RecordSelection linking{.at = selection.at};
    for (const auto& filter : std::exchange(selection.conditions, {}))
        (links->find(filter.column) ? linking : selection).conditions.push_back(filter);
    std::vector<std::string> keys;
    RecordReader{node, links}.read(linking, [&](const ListedRecord& record) {
        if (const Json& key = record.cells.value(member); !key.is_null())
            keys.push_back(write_cell(key));
    });
    return keys;
}

/// Takes the conditions on private members out of `selection`, also a view that has one.  Returns
/// the keys of the records that meet them and the search now, or nothing if there is neither.  A
/// node indexes only present words and private values.
std::optional<std::vector<std::string>> read_present_keys(const Node& node, RecordReader& reader,
                                                          RecordSelection& selection,
                                                          const std::string& search) {
    const auto& collection = *reader.collection();
    const auto is_private = [&](const registers::Condition& condition) {
        return collection.type_of(condition.column).is_private;
    };
    const auto view = request_view(node, collection.name, selection.view);
    if (std::ranges::none_of(view.where, is_private) && search.empty() &&
        std::ranges::none_of(selection.conditions, is_private))
        return std::nullopt;
    // Only all conditions together tell which records are undecided.
    const RecordSelection present{.keys = selection.keys,
                                  .search = search,
                                  .conditions = std::exchange(selection.conditions, {}),
                                  .view = std::exchange(selection.view, {}),
                                  .with_derived = true};
    std::vector<std::string> keys;
    reader.read(present, [&keys](const ListedRecord& record) { keys.push_back(record.key); });
    return keys;
}

}  // namespace

ExportTable read_export_table(const Node& node, const ExportSelection& options,
                              std::int64_t height) {
    if (options.at && !options.search.empty())
        throw UsageError{"An earlier day cannot be searched. Use either --at or --search."};
    RecordReader reader{node, request_collection(node, options.collection)};
    ExportTable table{reader.collection(), *request_table(node, options.collection)};
    RecordSelection selection{.at = height,
                              .conditions = parse_where_options(options.where),
                              .view = options.view,
                              .today = options.at ? options.at->day() : std::nullopt,
                              .with_derived = true,
                              .reads_ahead = true};
    if (!options.in.empty()) {
        selection.keys = read_linked_keys(node, options, selection);
        if (selection.keys.empty()) return table;
    }
    const auto keys =
        options.at ? std::nullopt : read_present_keys(node, reader, selection, options.search);
    if (keys) selection.keys = *keys;
    if (!keys || !keys->empty())
        reader.read(selection, [&table](const ListedRecord& record) { table.add(record); });
    table.sort_running_numbers();
    if (!reader.note().empty()) logging::write_note("note: " + reader.note());
    return table;
}

}  // namespace tables
