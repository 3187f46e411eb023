// SPDX-License-Identifier: Apache-2.0
#include "tables/exports/titles.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <iterator>
#include <ranges>
#include <string_view>
#include <utility>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "contract/formats.hpp"
#include "registers/action_description.hpp"
#include "registers/labels.hpp"
#include "registers/table.hpp"
#include "registers/time_zone.hpp"
#include "tables/column_names.hpp"
#include "tables/record_comparison.hpp"
#include "text/spellings.hpp"

namespace tables {

namespace loose = base::loose;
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

LabelledCollection::LabelledCollection(const Json& contracts, const std::string& name,
                                       const std::string& language) {
    for (const Json& contract : loose::items_or_none(contracts)) {
        const Json* entry = loose::member_or_null(contract, "collections").find(name);
        if (entry == nullptr || (contract.find("retired") && !entry_.is_null())) continue;
        entry_ = *entry;
        labels_ = registers::choose_labels(contract, name + '.', language);
        time_zone_ = registers::read_time_zone(contract);
    }
    description_ = registers::Table::parse_listed(entry_);
}

std::string LabelledCollection::label(const std::string& path) const {
    return labels_.contains(path) ? labels_.at(path) : registers::write_in_words(path);
}

std::string LabelledCollection::label_choice(const std::string& path,
                                             const std::string& choice) const {
    const auto found = labels_.find(fmt::format("{}={}", path, choice));
    return found == labels_.end() ? choice : found->second;
}

TextMap LabelledCollection::label_members() const {
    TextMap labels;
    for (const auto& path : description_.types | std::views::keys)
        if (path != registers::kRevisionArgument) labels[path] = label(path);
    // The name of a replaced member must not take the label from its successor.
    TextMap replaced;
    for (const auto& member : loose::members_or_none(entry_, "replaced"))
        replaced.insert(labels.extract(member.name));
    labels = select_distinct_labels(std::move(labels));
    for (const auto& [name, text] : replaced)
        if (std::ranges::count(labels | std::views::values, text) == 0) labels[name] = text;
    return labels;
}

TextMap LabelledCollection::label_choices(const std::string& path) const {
    TextMap labels;
    for (const auto& choice : description_.type_of(path).choices)
        labels[choice] = label_choice(path, choice);
    // The type of a lookup has no choices.
    if (std::ranges::count(description_.derived, path) > 0)
        for (const auto& [subject, label] : labels_)
            if (subject.starts_with(path + '=')) labels[subject.substr(path.size() + 1)] = label;
    return select_distinct_labels(std::move(labels));
}

std::vector<std::string> LabelledCollection::list_title_patterns() const {
    return {loose::text_or_empty(entry_, "title"),
            fmt::format("{{{}}}", fmt::join(description_.key, "} · {"))};
}

std::vector<std::string> LabelledCollection::list_members_in(const std::string& pattern) const {
    auto members = description_.members;
    std::erase_if(members, [&](const auto& name) { return !pattern.contains('{' + name + '}'); });
    return members;
}

TitleReader::TitleReader(client::Node node, Settings settings)
    : node_{std::move(node)},
      settings_{std::move(settings)},
      contracts_{client::member_of(node_.get("/v1/contracts"), "contracts")},
      listed_{client::request_collections(node_)} {}

const LabelledCollection& TitleReader::describe(const std::string& collection) {
    return described_.try_emplace(collection, contracts_, collection, settings_.language)
        .first->second;
}

TextMap TitleReader::read(const std::string& collection, const std::set<std::string>& keys,
                          int depth) {
    client::RecordSelection selection{.at = settings_.at};
    std::ranges::copy_if(keys, std::back_inserter(selection.keys), contract::is_record_key);
    const auto listed = std::ranges::find(listed_, collection, &client::ListedCollection::name);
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
