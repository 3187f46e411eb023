// SPDX-License-Identifier: Apache-2.0
#include "read_model/private_index.hpp"

#include <algorithm>
#include <utility>

#include "contract/disclosure.hpp"
#include "ledger/base_format.hpp"
#include "ledger/private_values/record_periods.hpp"
#include "private_data/snapshot.hpp"
#include "read_model/histories.hpp"
#include "read_model/record_index.hpp"
#include "read_model/schema.hpp"
#include "read_model/terms.hpp"

namespace read_model {

namespace {

/// Under this name, which no member has, the terms list the private members without a digest.
constexpr std::string_view kPlainMembers;

/// The size of a name or of a sort key.  Both have limits of a few hundred bytes.
using PartSize = std::uint16_t;

/// A record whose values are being read.
struct LoadedRecord {
    ledger::RecordKey key;
    private_data::OpenedRecord before;
    std::optional<ledger::RecordPeriods> periods = {};  // from its first digest on
    std::vector<private_data::OpenedValue> kept = {};
    std::vector<ColumnWords> columns = {};
};

/// Reads the terms of the records of one collection.
struct PrivateLoader {
    Database& database;
    const chain::ValidBlock& tip;
    base::Height height;
    const engine::View& view;
    std::int64_t collection;
    std::string name;
    PrivateCollection& records;
    std::string organisation;  // of this node
    std::size_t value_bytes_max;
    std::optional<ledger::State> state = tip.state_at(height);
    Members members = read_members(database, collection);
    api::TableRights columns{read_description(database, collection)};
    const registers::Table& description = columns.description;
    std::int64_t first = collection * kRecordsPerCollection;
    /// Most records have the same facts, so a scan finds them in the processor's cache.
    std::map<api::RecordFacts, std::shared_ptr<const api::RecordFacts>> known_facts = {};

    /// Notes the records that either branch has changed, and those that lacked a value.
    void note_changes_above(base::Height fork) {
        const auto& loaded = records.loaded;
        auto& outdated = records.outdated;
        for (std::uint32_t number = 0; const auto& terms : loaded) {
            if (terms.height > fork || terms.lacks_values) outdated.push_back(number);
            ++number;
        }
        auto row = database.query(
            "SELECT record FROM stored_versions NOT INDEXED WHERE record >= ? AND record < ? "
            "AND id >= (SELECT first_version FROM blocks WHERE height = ?)",
            {first, first + std::ssize(loaded), fork.next().value});
        while (row.next()) outdated.push_back(static_cast<std::uint32_t>(row.integer(0) - first));
        std::ranges::sort(outdated);
        outdated.erase(std::ranges::unique(outdated).begin(), outdated.end());
    }

    /// Lowers `budget` by the number of records that it reads.
    void load(std::size_t& budget) {
        auto& loaded = records.loaded;
        auto& outdated = records.outdated;
        records.is_complete = false;
        for (; !outdated.empty(); outdated.pop_back(), --budget) {
            if (budget == 0) return;
            loaded[outdated.back()] = read(first + outdated.back());
        }
        outdated.shrink_to_fit();
        auto row = database.query("SELECT id FROM records WHERE id >= ? AND id < ? ORDER BY id",
                                  {first + std::ssize(loaded), first + kRecordsPerCollection});
        for (; row.next(); --budget) {
            if (budget == 0) return;
            loaded.push_back(read(row.integer(0)));
        }
        records.is_complete = true;
    }

    PrivateTerms read(std::int64_t number) {
        PrivateTerms terms;
        // A record that was undone has no version, but it can have values in memory.
        auto row = database.query(
            "SELECT key, value, coalesce(position / 1000000, -1) FROM records LEFT JOIN versions "
            "ON record = records.id WHERE records.id = ? ORDER BY position DESC LIMIT 1",
            {number});
        if (!row.next()) return terms;
        LoadedRecord record{ledger::RecordKey{name, row.text(0)}, records.values.take(row.text(0))};
        terms.height = {row.integer(2)};
        terms.exists = !row.view(1).empty();
        if (!terms.exists) return terms;
        const auto stored = keep_wanted(parse_members(row.view(1), description));
        const auto revealed = columns.reads.empty() && columns.in_conditions.empty()
                                  ? open_all(record, stored, terms, terms.text, [](const auto*) {})
                                  : open_columns(record, stored, terms);
        if (state && !record.kept.empty())
            records.values.put(record.key.key, state->get(record.key).value_or(""),
                               private_data::OpenedRecord{std::move(record.kept)}, value_bytes_max);
        terms.end_words(record.columns);
        for (const auto& [member, properties] : members) {
            const auto* value = revealed.find(member);
            if (value == nullptr || !properties.is_private) continue;
            terms.add_sort_key(member, sort_key_of(value, description.type_of(member).kind));
            if (registers::count_digests(*stored.find(member)) == 0)
                terms.add_sort_key(kPlainMembers, member);
            if (const auto* items = value->array())
                for (const auto& item : *items) terms.add_sort_key(member, sort_key_of(&item));
        }
        terms.text.shrink_to_fit();
        return terms;
    }

    [[nodiscard]] base::Json keep_wanted(base::Json stored) const {
        if (!records.only) return stored;
        auto wanted = base::Json::object();
        for (const auto& [member, value] : *stored.members()) {
            const auto column = columns.find_number(member);
            if (records.only->contains(member) ||
                (column && columns.in_conditions.contains(*column)))
                wanted.set(member, value);
        }
        return wanted;
    }

    /// Each column has its own limit of words, so that a hidden value cannot crowd out others.
    base::Json open_columns(LoadedRecord& record, const base::Json& stored, PrivateTerms& terms) {
        api::RecordOrigins origins{columns, read_record_writes(database, record.key, height)};
        auto revealed = base::Json::object();
        for (const auto& [member, value] : *stored.members()) {
            const auto column = columns.find_number(member);
            if (!column) continue;
            std::string words;
            const auto note = std::bind_front(&api::RecordOrigins::note_value, &origins, *column);
            revealed.set(member, open_all(record, value, terms, words, note));
            if (words.empty()) continue;
            terms.text += words;
            record.columns.push_back({static_cast<std::uint32_t>(*column),
                                      static_cast<std::uint32_t>(terms.text.size())});
        }
        auto& shared = known_facts[origins.facts()];
        if (!shared) shared = std::make_shared<const api::RecordFacts>(origins.facts());
        terms.facts = shared;
        return revealed;
    }

    /// Replaces a digest by null if the node does not have the value, and by `[]` if the value is
    /// null.  `note` gets what the ledger knows about each value, or null for a missing one.
    base::Json open_all(LoadedRecord& record, const base::Json& sealed, PrivateTerms& terms,
                        std::string& words,
                        const std::function<void(const ledger::PrivateValue*)>& note) {
        return contract::reveal(sealed, [&](const std::string& digest) {
            auto opened = open(record, digest, terms);
            note(opened ? &opened->first : nullptr);
            terms.has_unopened |= !opened;
            if (!opened) return std::optional{base::Json{}};
            auto& value = opened->second;
            if (!records.only) append_indexed_words(value, words);
            if (value.is_null()) value = base::Json::Array{};
            return std::optional{std::move(value)};
        });
    }

    std::optional<std::pair<ledger::PrivateValue, base::Json>> open(LoadedRecord& record,
                                                                    const std::string& digest,
                                                                    PrivateTerms& terms) {
        if (!record.periods) record.periods.emplace(tip.digests, record.key);
        const auto period = record.periods->find(digest, height);
        if (!period) return std::nullopt;
        const auto& id = period->id;
        const auto* old = record.before.find(digest);
        const bool is_known = old != nullptr && old->since == period->first &&
                              ledger::value_id(old->transaction, digest) == id;
        auto found = is_known ? old->describe(name) : tip.digests.find(id).value();
        const auto& readers = found.organisations;
        if (!readers.empty() && !readers.contains(organisation)) return std::nullopt;
        auto stored = is_known ? old->disclosure : view.private_values->values.read_disclosure(id);
        terms.lacks_values |= !stored;
        if (!stored) return std::nullopt;
        terms.has_common |= readers.empty();
        terms.has_own |= !readers.empty();
        if (!readers.empty() && !found.first_collections.contains(name)) terms.moved.push_front(id);
        auto value = contract::parse_disclosed_value(*stored).value();
        if (!records.only && private_data::OpenedValue::can_keep(found))
            record.kept.push_back({digest, std::move(*stored), found.transaction, period->first});
        return std::pair{std::move(found), std::move(value)};
    }
};

}  // namespace

std::uint64_t bits_of_beginning(std::string_view word) {
    const auto byte = [word](std::size_t at) -> unsigned {
        return static_cast<unsigned char>(word[at]);
    };
    const std::uint64_t first = std::uint64_t{1} << (byte(0) % 32);
    return word.size() < 2 ? first
                           : first | std::uint64_t{1} << (32 + (7 * byte(0) + byte(1)) % 32);
}

ColumnWords PrivateTerms::column(std::size_t index) const {
    return ledger::stored_value<ColumnWords>(
        std::string_view{text}.substr(word_bytes + (index * sizeof(ColumnWords))));
}

void PrivateTerms::end_words(const std::vector<ColumnWords>& columns) {
    for (std::size_t at = 0; at < text.size(); ++at)
        if (text[at] == ' ') beginnings |= bits_of_beginning(std::string_view{text}.substr(at + 1));
    text += ' ';
    word_bytes = static_cast<std::uint32_t>(text.size());
    column_count = static_cast<std::uint16_t>(columns.size());
    for (const auto& one : columns) text += ledger::stored_bytes(one);
}

void PrivateTerms::add_sort_key(std::string_view member, std::string_view key) {
    for (const auto part : {member, key})
        text.append(ledger::stored_bytes(static_cast<PartSize>(part.size()))).append(part);
}

std::optional<std::string_view> PrivateTerms::find_sort_key(
    std::string_view member, const std::function<bool(std::string_view)>& accepts) const {
    auto rest = std::string_view{text}.substr(word_bytes + (column_count * sizeof(ColumnWords)));
    const auto take = [&rest] {
        const auto part = rest.substr(sizeof(PartSize), ledger::stored_value<PartSize>(rest));
        rest.remove_prefix(sizeof(PartSize) + part.size());
        return part;
    };
    while (!rest.empty()) {
        const auto name = take();
        if (const auto key = take(); name == member && accepts(key)) return key;
    }
    return std::nullopt;
}

std::optional<std::string_view> PrivateTerms::find_sort_key(std::string_view member) const {
    return find_sort_key(member, [](std::string_view) { return true; });
}

bool PrivateTerms::is_plain(std::string_view member) const {
    return find_sort_key(kPlainMembers, [member](std::string_view one) { return one == member; })
        .has_value();
}

std::string_view PrivateTerms::sort_key(std::string_view member) const {
    static const auto kMissing = sort_key_of(nullptr);
    return find_sort_key(member).value_or(kMissing);
}

void PrivateIndex::update(Database& database, const chain::ValidBlock& tip, base::Height height,
                          const engine::View& view, std::size_t records_max) {
    const auto* values = view.private_values.get();
    if (values == nullptr || !values->is_current) {
        *this = {};
        return;
    }
    const std::pair counts{values->count, values->missing};
    const ledger::Checkpoint block{height, tip.id_at(height)};
    const bool has_changed = block != block_ || counts != values_;
    if (!has_changed && is_complete()) return;
    const bool continues =
        block_ && block_->height <= height && tip.id_at(block_->height) == block_->id;
    std::string members;
    for (auto row = database.query("SELECT collection || group_concat(members.name) || description "
                                   "FROM members JOIN collections ON collections.id = collection "
                                   "WHERE is_private GROUP BY collection");
         row.next();)
        members += row.view(0);
    if (members != private_members_) {  // the records have other terms now
        collections_.clear();
        preferred_.clear();
    }
    private_members_ = std::move(members);
    const auto wallet = ledger::find_wallet_by_key(view.tip->state, values->key);
    const auto load = [&](std::int64_t id, const std::string& name, PrivateCollection& records,
                          std::size_t& budget) {
        records.id = id;
        const auto room = kValueBytesMax - count_value_bytes() + records.values.count_bytes();
        PrivateLoader loader{database, tip,  height,  view,
                             id,       name, records, std::string{wallet->organisation()},
                             room};
        if (block_ && has_changed) loader.note_changes_above(continues ? block_->height : final_);
        loader.load(budget);
    };
    std::map<std::int64_t, std::string> readable;
    for (auto row = database.query("SELECT id, name, count FROM collections"); row.next();) {
        const auto id = row.integer(0);
        if (wallet && (may_read(*wallet, row.view(1)) || may_read_own(*wallet, row.view(1))))
            readable[id] = row.text(1);
        else
            collections_.erase(id);
        // The remaining records need less time than some members of all would.
        if (const auto first = preferred_.find(id);
            first != preferred_.end() && first->second.loaded.empty() && readable.contains(id) &&
            std::ssize(collections_[id].loaded) * 2 > row.integer(2))
            preferred_.erase(first);
    }
    std::erase_if(preferred_, [&](const auto& one) { return !readable.contains(one.first); });
    for (auto& [id, records] : preferred_) load(id, readable.at(id), records, records_max);
    for (const auto& [id, name] : readable) load(id, name, collections_[id], records_max);
    std::erase_if(preferred_,
                  [this](const auto& one) { return collections_.at(one.first).is_complete; });
    block_ = block;
    final_ = std::min(height, tip.finality.final);
    values_ = counts;
}

void PrivateIndex::prefer(const PrivateTermsMissing& missing) {
    if (missing.members.empty() || !collections_.contains(missing.collection)) return;
    auto& records = preferred_[missing.collection];
    auto members = records.only.value_or(std::set<std::string>{});
    members.insert(missing.members.begin(), missing.members.end());
    if (members != records.only) records = {.only = std::move(members)};
}

std::size_t PrivateIndex::count_value_bytes() const {
    std::size_t bytes = 0;
    for (const auto& [id, records] : collections_) bytes += records.values.count_bytes();
    return bytes;
}

bool PrivateIndex::is_complete() const {
    return std::ranges::all_of(collections_,
                               [](const auto& entry) { return entry.second.is_complete; });
}

const PrivateCollection* PrivateIndex::find(std::int64_t collection) const {
    if (const auto first = preferred_.find(collection);
        first != preferred_.end() && first->second.is_complete)
        return &first->second;
    const auto found = collections_.find(collection);
    return found == collections_.end() ? nullptr : &found->second;
}

}  // namespace read_model
