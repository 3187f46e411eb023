// SPDX-License-Identifier: Apache-2.0
#include "read_model/linked/cell_reader.hpp"

#include <algorithm>
#include <utility>

#include "api/records/private_values.hpp"
#include "api/records/read_notes.hpp"
#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "read_model/erased_cells.hpp"
#include "read_model/outdated.hpp"
#include "read_model/schema.hpp"
#include "read_model/tally.hpp"

namespace read_model {

namespace loose = base::loose;
using base::Json;
using registers::Cause;
using registers::Cell;

namespace {

/// A pass can need new sort keys in the file, which a usual page should not wait for.
constexpr std::int64_t kLookUpsMin = 500;
/// A look-up takes about as long as the passes over this many records.
constexpr std::int64_t kPassedRecordsPerLookUp = 8;

RecordIds list_changed_after(const Collection& collection, base::Height height) {
    RecordIds ids;
    const auto first = collection.first_record();
    auto row = collection.database.query(
        "SELECT DISTINCT record FROM stored_versions NOT INDEXED WHERE record >= ? AND record < ? "
        "AND id >= (SELECT first_version FROM blocks WHERE height = ?) ORDER BY record",
        {first, first + kRecordsPerCollection, height.next().value});
    while (row.next()) ids.push_back(row.integer(0));
    return ids;
}

void append_records(const auto& by_sort_key, const std::string& sort_key, RecordIds& ids) {
    for (auto [one, end] = by_sort_key.equal_range(sort_key); one != end; ++one)
        ids.push_back(one->second);
}

}  // namespace

CellReader::CellReader(Request& request, std::string name, Collection collection,
                       const api::PrivateReader* reader)
    : request_{request},
      name_{std::move(name)},
      collection_{std::move(collection)},
      reader_{reader},
      has_erased_cells_{has_erased_cells(database_, collection_.id)},
      look_ups_left_{std::max(kLookUpsMin, collection_.count_records() / kPassedRecordsPerLookUp)} {
    if (request.at == request.queries.height()) return;
    changed_ = list_changed_after(collection_, request.at);
    conversions_ = read_conversions(collection_, name_, request.queries.block().state, request.at);
}

void CellReader::count_look_up() {
    --look_ups_left_;
    request_.budget.spend(CellBudget::kCellsPerLookUp);
}

std::size_t CellReader::number_of(std::int64_t record) const {
    return static_cast<std::size_t>(record - collection_.first_record());
}

bool CellReader::has_changed(std::int64_t record) const {
    return std::ranges::binary_search(changed_, record);
}

bool CellReader::is_unconverted(const std::string& member) const {
    return (conversions_ && conversions_->predecessors.contains(member)) ||
           !collection_.description->lineage.find_replaced(member).empty();
}

void CellReader::load_keys() {
    if (!keys_.empty()) return;
    const auto first = collection_.first_record();
    auto row = database_.query("SELECT key, id FROM records WHERE id >= ? AND id < ? ORDER BY id",
                               {first, first + kRecordsPerCollection});
    while (row.next()) records_.emplace(keys_.emplace_back(row.view(0)), row.integer(1));
}

std::optional<std::int64_t> CellReader::find_record(const std::string& key) {
    if (prefers_passes()) load_keys();
    if (const auto known = records_.find(key); known != records_.end()) return known->second;
    count_look_up();
    const auto record = collection_.find_record(key);
    if (record) records_.emplace(key, *record);
    return record;
}

std::string CellReader::key_of(std::int64_t record) {
    if (prefers_passes()) load_keys();
    if (number_of(record) < keys_.size()) return keys_[number_of(record)];
    count_look_up();
    return records_.emplace(collection_.read_key(record), record).first->first;
}

const std::vector<std::string>& CellReader::load_column(const std::string& member) {
    if (const auto known = columns_.find(member); known != columns_.end()) return known->second;
    auto row = database_.query("SELECT record, sort_key FROM sort_keys WHERE member = ?",
                               {collection_.sorted_member(member)});
    load_keys();
    std::vector column(keys_.size(), sort_key_of(nullptr));
    while (row.next()) {
        if (number_of(row.integer(0)) >= column.size()) throw DamagedFile{"a record is missing"};
        column[number_of(row.integer(0))] = row.view(1);
    }
    return columns_[member] = std::move(column);
}

const Json& CellReader::load_row(std::int64_t record) {
    if (record == loaded_record_) return loaded_row_;
    count_look_up();
    auto row = database_.query("SELECT value FROM versions WHERE record = ? AND position "
                               "< ? ORDER BY position DESC LIMIT 1",
                               {record, request_.at.next().value * kPositionsPerBlock});
    loaded_record_ = record;
    loaded_row_ = {};
    if (!row.next() || row.view(0).empty()) return loaded_row_;
    loaded_row_ = conversions_ ? collection_.description->converted_form(parse_members(row.view(0)),
                                                                         *conversions_)
                               : parse_members(row.view(0), *collection_.description);
    return loaded_row_;
}

bool CellReader::is_outdated(std::int64_t record) {
    if (has_changed(record)) return was_outdated(database_, record, request_.at);
    if (!outdated_) outdated_ = collection_.list_outdated();
    return std::ranges::binary_search(outdated_.value(), record);
}

Cell CellReader::read(std::int64_t record, const std::string& member) {
    request_.budget.spend(1);
    if (collection_.description->column(member).origin == registers::Origin::computed &&
        is_outdated(record))
        return std::unexpected{Cause::outdated};
    if (auto known = read_sort_key(record, member)) return std::move(*known);
    auto stored = read_stored(record, member);
    if (!stored || stored->is_null()) return stored;
    auto value = registers::read_in_type(*stored, collection_.description->type_of(member));
    if (!value)
        return std::unexpected{is_unconverted(member) ? Cause::not_converted : Cause::invalid};
    return std::move(*value);
}

void CellReader::note_input(const std::string& key, const std::string& member) const {
    if (reader_ != nullptr && reader_->reads() != nullptr &&
        collection_.description->type_of(member).is_private)
        reader_->reads()->add({name_, {member}, true}, key);
}

std::optional<Cell> CellReader::read_sort_key(std::int64_t record, const std::string& member) {
    if (has_changed(record) || !collection_.members.contains(member)) return std::nullopt;
    const auto& type = collection_.description->type_of(member);
    bool is_withheld = reader_ == nullptr;
    // A page waits neither for the private terms after a start, nor for rules to test all records.
    if (const auto* terms = collection_.private_terms;
        type.is_private && terms != nullptr &&
        ((terms->has(member) && !collection_.rules) || prefers_passes())) {
        const auto& all = terms->with_sort_keys(member).at(number_of(record));
        const auto& visible = collection_.visible(record, all, member);
        is_withheld |= collection_.rules && !visible.exists;
        if (auto value = restore_value(visible.sort_key(member), type))
            return Cell{std::move(*value)};
    }
    if (!prefers_passes()) return std::nullopt;
    const auto& sort_key = load_column(member).at(number_of(record));
    if (auto value = restore_value(sort_key, type)) return Cell{std::move(*value)};
    if (sort_key == kContainerSortKey && type.is_private && is_withheld)
        return Cell{std::unexpected{Cause::withheld}};
    if (is_missing(sort_key) && !is_unconverted(member) &&
        !std::ranges::binary_search(collection_.list_missing(member).all, record))
        return Cell{};
    return std::nullopt;
}

Cell CellReader::read_stored(std::int64_t record, const std::string& member) {
    const Json& value = loose::member_or_null(load_row(record), member);
    if (const auto* digest = contract::digest_in(value)) return open_digest(record, *digest);
    if (!value.is_null() && !registers::is_cleared(value)) return value;
    if (!has_erased_cells_) return Json{};
    count_look_up();
    auto erased = read_erased_names(database_, record, request_.at);
    if (conversions_) erased = add_converted_names(std::move(erased), *conversions_);
    // The evaluator reads the old member of a cell that is not converted.
    if (!registers::names_column(*collection_.description, erased, member)) return Json{};
    return std::unexpected{Cause::erased};
}

Cell CellReader::open_digest(std::int64_t record, const std::string& digest) {
    if (reader_ == nullptr) return std::unexpected{Cause::withheld};
    count_look_up();
    auto cell = registers::read_private_cell(
        reader_->describe_value({name_, key_of(record)}, digest, request_.at, {}));
    if (cell) return cell;
    return std::unexpected{registers::count_expiry_as_erasure(cell.error().cause)};
}

RecordIds CellReader::list_present_referring(const std::string& index,
                                             const std::string& sort_key) {
    RecordIds ids;
    const auto member = collection_.sorted_member(index);
    if (!prefers_passes()) {
        count_look_up();
        auto row = database_.query(
            "SELECT record FROM sort_keys WHERE member = ? AND sort_key = CAST(? AS BLOB)",
            {member, sort_key});
        while (row.next()) ids.push_back(row.integer(0));
        return ids;
    }
    const auto [all, is_new] = present_references_.try_emplace(index);
    if (is_new)
        for (auto row = database_.query("SELECT sort_key, record FROM sort_keys WHERE member = ?",
                                        {member});
             row.next();)
            all->second.emplace(row.view(0), row.integer(1));
    append_records(all->second, sort_key, ids);
    return ids;
}

RecordIds CellReader::list_referring(const std::string& path, const std::string& key) {
    if (!collection_.members.contains(path.substr(0, path.find('.')))) return {};
    const auto& description = *collection_.description;
    const auto index = name_reference_index(description, path);
    const Json value{key};
    const auto sort_key = sort_key_of(&value);
    auto ids = list_present_referring(index, sort_key);
    request_.budget.spend(1 + std::ssize(ids));
    if (changed_.empty()) return ids;
    std::erase_if(ids, [this](std::int64_t record) { return has_changed(record); });
    const auto [earlier, is_new] = changed_references_.try_emplace(index);
    if (is_new)
        for (const auto record : changed_)
            if (const Json& members = load_row(record); !members.is_null())
                for (auto& one : sort_keys_of(index, {}, members, description))
                    earlier->second.emplace(std::move(one), record);
    append_records(earlier->second, sort_key, ids);
    return ids;
}

}  // namespace read_model
