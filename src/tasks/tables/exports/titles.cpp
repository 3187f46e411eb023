// SPDX-License-Identifier: Apache-2.0
#include "tables/exports/titles.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <iterator>
#include <ranges>
#include <string_view>
#include <utility>

#include "contract/formats.hpp"
#include "registers/action_description.hpp"
#include "registers/labels.hpp"
#include "registers/table.hpp"
#include "tables/column_names.hpp"
#include "tables/record_comparison.hpp"
#include "text/spellings.hpp"

namespace tables {

using base::Json;

namespace {

/// A title can contain the title of another record, and records can refer to each other.
constexpr int kTitleDepthMax = 2;

/// Takes labels by name.  Returns those that resemble no other label and no other name.
TextMap select_distinct_labels(TextMap labels) {
    std::map<std::string, std::set<std::string>> meanings;
    for (const auto& [name, label] : labels)
        for (const auto& spelling : {name, label}) meanings[text::fold_name(spelling)].insert(name);
    std::erase_if(labels, [&](const auto& entry) {
        return entry.second.size() > ColumnNames::kNameBytesMax ||
               meanings[text::fold_name(entry.second)].size() > 1;
    });
    return labels;
}

/// Also adds those of their parts.
void add_column_labels(const std::vector<registers::Column>& columns, const std::string& language,
                       TextMap& labels) {
    for (const auto& column : columns) {
        labels[column.path] =
            column.labels.choose(language, registers::write_in_words(column.path));
        add_column_labels(column.parts, language, labels);
    }
}

/// Returns an empty text if `values` has nothing for any member in the pattern.
std::string fill_title(std::string_view pattern, const TextMap& values) {
    std::string title;
    bool has_value = false;
    for (const auto part : pattern | std::views::split('{')) {
        const std::string_view piece{part};
        const auto end = piece.find('}');
        const auto value = values.find(std::string{piece.substr(0, end)});
        if (end != piece.npos && value != values.end()) {
            title += value->second;
            has_value = true;
        }
        title += piece.substr(end == piece.npos ? 0 : end + 1);
    }
    title.erase(title.find_last_not_of(' ') + 1);
    return has_value ? title.erase(0, title.find_first_not_of(' ')) : "";
}

}  // namespace

std::string find_or_keep(const TextMap& texts, const std::string& key) {
    const auto found = texts.find(key);
    return found == texts.end() ? key : found->second;
}

LabelledCollection::LabelledCollection(const registers::Register& contract, const std::string& name,
                                       std::string language)
    : description_{contract.table(name).with_derived()},
      language_{std::move(language)},
      time_zone_{contract.time_zone} {}

std::string LabelledCollection::label(const std::string& path) const {
    return description_.column(path).labels.choose(language_, registers::write_in_words(path));
}

std::string LabelledCollection::label_choice(const std::string& path,
                                             const std::string& choice) const {
    return registers::label_choice(description_.column(path).choices, choice, language_);
}

TextMap LabelledCollection::label_members() const {
    TextMap labels;
    add_column_labels(description_.columns, language_, labels);
    labels.erase(registers::kRevisionArgument);
    // The name of a replaced member must not take the label from its successor.
    TextMap replaced;
    for (const auto& old : description_.lineage.replaced | std::views::values)
        replaced.insert(labels.extract(old));
    labels = select_distinct_labels(std::move(labels));
    for (const auto& [name, text] : replaced)
        if (!std::ranges::contains(labels | std::views::values, text)) labels[name] = text;
    return labels;
}

TextMap LabelledCollection::label_choices(const std::string& path) const {
    TextMap labels;
    const auto& column = description_.column(path);
    for (const auto& value : column.type.choices) labels[value] = label_choice(path, value);
    // The type of a lookup has no choices.
    if (column.origin == registers::Origin::derived)
        for (const auto& choice : column.choices)
            if (auto text = choice.labels.choose(language_); !text.empty())
                labels[choice.value] = std::move(text);
    return select_distinct_labels(std::move(labels));
}

std::vector<std::string> LabelledCollection::list_title_patterns() const {
    return {description_.title, fmt::format("{{{}}}", fmt::join(description_.key, "} · {"))};
}

std::vector<std::string> LabelledCollection::list_members_in(const std::string& pattern) const {
    auto members = description_.list_names();
    std::erase_if(members, [&](const auto& name) { return !pattern.contains('{' + name + '}'); });
    return members;
}

TitleReader::TitleReader(client::Node node, Settings settings)
    : node_{std::move(node)},
      settings_{std::move(settings)},
      contracts_{client::request_registers(node_)},
      listed_{client::request_collections(node_)} {
    // Of several retired contracts with one table, the first one has its labels.
    std::ranges::reverse(contracts_);
}

const LabelledCollection& TitleReader::describe(const std::string& collection) {
    if (!described_.contains(collection))
        described_.try_emplace(collection, *registers::find_describing(contracts_, collection),
                               collection, settings_.language);
    return described_.at(collection);
}

TextMap TitleReader::read(const std::string& collection, const std::set<std::string>& keys,
                          int depth) {
    client::RecordSelection selection{.at = settings_.at};
    std::ranges::copy_if(keys, std::back_inserter(selection.keys), contract::is_record_key);
    const auto listed = std::ranges::find(listed_, collection, &registers::Table::name);
    if (selection.keys.empty() || listed == listed_.end()) return {};
    client::RecordReader reader{node_, *listed};
    // The node logs each read of private values.
    const auto& described = describe(collection);
    if (described.description().is_declared &&
        std::ranges::none_of(
            described.list_members_in(described.list_title_patterns()[0]),
            [&](const auto& name) { return described.description().type_of(name).is_private; }))
        reader.skip_private_values();
    std::vector<client::ListedRecord> records;
    reader.read(selection,
                [&](client::ListedRecord record) { records.push_back(std::move(record)); });
    return make_titles(collection, records, depth);
}

TextMap TitleReader::make_titles(const std::string& collection,
                                 const std::vector<client::ListedRecord>& records, int depth) {
    const auto& described = describe(collection);
    if (!described.description().is_declared) return guess_titles(collection, records);
    const auto patterns = described.list_title_patterns();
    std::map<std::string, TextMap> values;  // by key
    for (const auto& member : described.list_members_in(patterns[0] + patterns[1])) {
        const auto& type = described.description().type_of(member);
        auto words = described.label_choices(member);
        if (!type.target.empty() && depth < kTitleDepthMax) {
            std::set<std::string> inner;
            for (const auto& record : records) inner.insert(record.cells.text(member));
            words = read(type.target, inner, depth + 1);
        }
        for (const auto& record : records) {
            const Json& value = record.cells.value(member);
            if (value.is_null() || value.members() || value.array()) continue;
            values[record.key][member] = find_or_keep(
                words, settings_.spell ? settings_.spell(type, value, described.time_zone())
                                       : write_cell(value));
            if (record.cells.column(member).is_private) has_private_values_ = true;
        }
    }
    TextMap titles;
    for (const auto& [key, of_record] : values)
        for (const auto& pattern : patterns)
            if (auto title = fill_title(pattern, of_record); !title.empty())
                titles.emplace(key, std::move(title));
    return titles;
}

TextMap TitleReader::guess_titles(const std::string& collection,
                                  const std::vector<client::ListedRecord>& records) {
    std::vector<std::string> members{"name", "title"};
    if (settings_.title_members.contains(collection))
        members = {settings_.title_members.at(collection)};
    TextMap titles;
    for (const auto& record : records)
        for (const auto& member : members) {
            const auto title = record.cells.text(member);
            if (title.empty()) continue;
            titles.emplace(record.key, title);
            if (record.cells.column(member).is_private) has_private_values_ = true;
        }
    return titles;
}

}  // namespace tables
