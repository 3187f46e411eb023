// SPDX-License-Identifier: Apache-2.0
#include "tables/exports/export_labels.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <map>
#include <ranges>
#include <set>
#include <utility>
#include <vector>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/organisations/party_names.hpp"
#include "contract/formats.hpp"
#include "registers/action_description.hpp"
#include "registers/labels.hpp"
#include "tables/column_names.hpp"
#include "tables/record_comparison.hpp"
#include "text/spellings.hpp"

namespace tables {

namespace loose = base::loose;
using base::Json;

namespace {

/// A title can contain the title of another record, and records can refer to each other.
constexpr int kTitleDepthMax = 2;

using TextMap = std::map<std::string, std::string>;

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

std::string find_or_keep(const TextMap& texts, const std::string& key) {
    const auto found = texts.find(key);
    return found == texts.end() ? key : found->second;
}

/// Returns the texts of a cell that has one text or a list of them.
std::vector<std::string> list_cell_texts(const Json& cell) {
    if (cell.string() == nullptr) return loose::list_texts(cell);
    return cell.string()->empty() ? std::vector<std::string>{} : std::vector{*cell.string()};
}

/// What the contract of a collection says about it in one language.
class LabelledCollection {
  public:
    LabelledCollection(const Json& contracts, const std::string& name,
                       const std::string& language) {
        for (const Json& contract : loose::items_or_none(contracts)) {
            const Json* entry = loose::member_or_null(contract, "collections").find(name);
            if (entry == nullptr || (contract.find("retired") && !entry_.is_null())) continue;
            entry_ = *entry;
            labels_.clear();
            // The labels for all languages come first.
            for (auto& [code, subject, text] : registers::list_labels(contract, name + '.'))
                if ((code.empty() || code == language) && !text.empty())
                    labels_[subject.substr(name.size() + 1)] = std::move(text);
        }
        description_ = registers::CollectionDescription::parse(entry_);
    }

    [[nodiscard]] const registers::CollectionDescription& description() const {
        return description_;
    }

    /// A member without a label has its name in words.
    [[nodiscard]] std::string label(std::string path) const {
        if (labels_.contains(path)) return labels_.at(path);
        if (path == "id") return "ID";
        std::ranges::replace_if(path, [](char c) { return c == '_' || c == '.'; }, ' ');
        if (!path.empty()) path[0] = static_cast<char>(std::toupper(path[0] & 0x7F));
        return path;
    }

    [[nodiscard]] TextMap label_members() const {
        TextMap labels;
        for (const auto& path : description_.types | std::views::keys)
            if (path != registers::kRevisionArgument) labels[path] = label(path);
        return select_distinct_labels(std::move(labels));
    }

    [[nodiscard]] TextMap label_choices(const std::string& path) const {
        TextMap labels;
        for (const auto& choice : description_.type_of(path).choices) {
            const auto found = labels_.find(fmt::format("{}={}", path, choice));
            labels[choice] = found == labels_.end() ? choice : found->second;
        }
        return select_distinct_labels(std::move(labels));
    }

    /// Returns the title, such as `{maker} {serial}`, and the one for those who cannot read it.
    [[nodiscard]] std::vector<std::string> list_title_patterns() const {
        return {loose::text_or_empty(entry_, "title"),
                fmt::format("{{{}}}", fmt::join(description_.key, "} · {"))};
    }

    [[nodiscard]] std::vector<std::string> list_members_in(const std::string& pattern) const {
        auto members = description_.members;
        std::erase_if(members,
                      [&](const auto& name) { return !pattern.contains('{' + name + '}'); });
        return members;
    }

  private:
    Json entry_;
    registers::CollectionDescription description_;
    TextMap labels_;  // by the path of a member, and by PATH=CHOICE
};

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

/// Reads titles as web/src/registers/titles.ts does, but dates and decimals keep their stored form.
class TitleReader {
  public:
    TitleReader(client::Node node, std::string language, std::optional<std::int64_t> at)
        : node_{std::move(node)},
          language_{std::move(language)},
          at_{at},
          contracts_{client::member_of(node_.get("/v1/contracts"), "contracts")},
          listed_{client::request_collections(node_)} {}

    [[nodiscard]] LabelledCollection describe(const std::string& collection) const {
        return {contracts_, collection, language_};
    }
    [[nodiscard]] bool has_private_values() const { return has_private_values_; }

    /// Returns the titles of those records that exist, by key.
    TextMap read(const std::string& collection, const std::set<std::string>& keys, int depth = 0) {
        const auto described = describe(collection);
        const auto patterns = described.list_title_patterns();
        const auto records = read_records(collection, keys);
        std::map<std::string, TextMap> values;  // by key
        for (const auto& member : described.list_members_in(patterns[0] + patterns[1])) {
            auto words = described.label_choices(member);
            if (const auto target = described.description().type_of(member).target;
                !target.empty() && depth < kTitleDepthMax) {
                std::set<std::string> inner;
                for (const auto& record : records)
                    inner.insert(loose::text_or_empty(record.value, member));
                words = read(target, inner, depth + 1);
            }
            for (const auto& record : records) {
                const Json& value = loose::member_or_null(record.value, member);
                if (value.is_null() || value.members() || value.array()) continue;
                values[record.key][member] = find_or_keep(words, write_cell(value));
                if (value != loose::member_or_null(record.stored, member))
                    has_private_values_ = true;
            }
        }
        TextMap titles;
        for (const auto& [key, of_record] : values)
            for (const auto& pattern : patterns)
                if (auto title = fill_title(pattern, of_record); !title.empty())
                    titles.emplace(key, std::move(title));
        return titles;
    }

  private:
    [[nodiscard]] std::vector<client::ListedRecord> read_records(
        const std::string& collection, const std::set<std::string>& keys) const {
        client::RecordSelection selection{.at = at_};
        std::ranges::copy_if(keys, std::back_inserter(selection.keys), contract::is_record_key);
        const auto listed = std::ranges::find(listed_, collection, &client::ListedCollection::name);
        if (selection.keys.empty() || listed == listed_.end()) return {};
        client::RecordReader reader{node_, *listed};
        // The node logs each read of private values.
        const auto described = describe(collection);
        if (std::ranges::none_of(
                described.list_members_in(described.list_title_patterns()[0]),
                [&](const auto& name) { return described.description().type_of(name).is_private; }))
            reader.skip_private_values();
        std::vector<client::ListedRecord> records;
        reader.read(selection,
                    [&](client::ListedRecord record) { records.push_back(std::move(record)); });
        return records;
    }

    client::Node node_;
    std::string language_;
    std::optional<std::int64_t> at_;
    Json contracts_;
    std::vector<client::ListedCollection> listed_;
    bool has_private_values_ = false;
};

/// Adds nothing if the titles would only repeat the keys.  The column must have its label already.
void insert_title_column(ExportSheet& sheet, std::size_t column, const std::string& target,
                         bool is_list, TitleReader& reader) {
    const auto list_keys = [&](const Json& row) {
        const Json& cell = (*row.array())[column];
        // The web application sends a list as a text.
        return list_cell_texts(is_list ? base::parse_json(write_cell(cell)).value_or(Json{})
                                       : cell);
    };
    std::set<std::string> keys;
    for (const Json& row : sheet.rows | std::views::drop(1))
        for (auto& key : list_keys(row)) keys.insert(std::move(key));
    const auto titles = reader.read(target, keys);
    if (std::ranges::all_of(titles, [](const auto& one) { return one.first == one.second; }))
        return;
    const auto described = reader.describe(target);
    auto members = described.list_members_in(described.list_title_patterns()[0]);
    if (members.empty()) members = described.description().key;
    for (auto& member : members) member = described.label(member);
    for (Json& row : sheet.rows) {
        auto& cells = *row.array();
        auto texts = list_keys(row);
        for (auto& key : texts) key = find_or_keep(titles, key);
        cells.emplace(
            cells.begin() + static_cast<std::ptrdiff_t>(column),
            &row == &sheet.rows.front()
                ? fmt::format("{} ({})", write_cell(cells[column]), fmt::join(members, ", "))
                : fmt::format("{}", fmt::join(texts, "; ")));
    }
    sheet.numbers.emplace(sheet.numbers.begin() + static_cast<std::ptrdiff_t>(column));
}

}  // namespace

bool add_labels(ExportSheet& sheet, const client::Node& node, const std::string& language,
                std::optional<std::int64_t> at) {
    TitleReader reader{node, language, at};
    const auto collection = reader.describe(sheet.name);
    const auto& description = collection.description();
    if (!description.is_declared) return false;
    const auto paths = sheet.header();
    const auto labels = collection.label_members();
    const bool has_key_members = std::ranges::all_of(
        description.key, [&](const auto& name) { return std::ranges::count(paths, name) > 0; });
    sheet.numbers.resize(paths.size());
    client::PartyNames parties{node};
    // From the right, so that the columns that are still to do keep their positions.
    for (auto column = paths.size(); column-- > 0;) {
        const auto& path = paths[column];
        const auto offset = static_cast<std::ptrdiff_t>(column);
        if (path == "key" && has_key_members) {
            for (Json& row : sheet.rows) row.array()->erase(row.array()->begin() + offset);
            sheet.numbers.erase(sheet.numbers.begin() + offset);
            continue;
        }
        (*sheet.rows.front().array())[column] = find_or_keep(labels, path);
        const auto choices = collection.label_choices(path);
        const auto& kind = *description.type_of(path).kind;
        const bool is_party =
            &kind == &registers::kOrganisationType || &kind == &registers::kWalletType;
        for (Json& row : sheet.rows | std::views::drop(1))
            if (Json& cell = (*row.array())[column]; cell.string() && is_party)
                cell = parties.show(kind.format.value(), *cell.string());
            else if (cell.string() && !choices.empty())
                cell = find_or_keep(choices, *cell.string());
        // A column that is repeated in a request gets its titles only once.
        if (const auto target = description.type_of(path).target;
            !target.empty() && std::ranges::find(paths, path) == paths.begin() + offset)
            insert_title_column(sheet, column, target,
                                description.type_of(path).is(registers::kListType), reader);
    }
    return reader.has_private_values();
}

}  // namespace tables
