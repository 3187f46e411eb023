// SPDX-License-Identifier: Apache-2.0
// Search and sorting for private values.  They never enter the file, because SQLite keeps deleted
// words in its full-text index and its write-ahead log.  Queries scan them in memory instead.
#pragma once
#include <deque>
#include <forward_list>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "api/rights/record_origins.hpp"
#include "engine/view.hpp"
#include "private_data/opened_values.hpp"
#include "read_model/sqlite.hpp"

namespace read_model {

/// Returns a bit for the first byte of a word, and one for its first two bytes.
std::uint64_t bits_of_beginning(std::string_view word);

/// The words of a column begin where those of the previous one end.
struct ColumnWords {
    std::uint32_t column = 0;
    std::uint32_t end = 0;
};

/// What the private values of one record contribute.  A node has one for each record, so its size
/// decides most of the heap.
struct PrivateTerms {
    base::Height height{-1};       // of its last change
    std::uint64_t beginnings = 0;  // the bits of all words; a search skips most records by them
    std::uint32_t word_bytes = 0;
    std::uint16_t column_count = 0;  // 0 without `facts`
    bool exists : 1 = false;
    bool lacks_values : 1 = false;
    bool has_unopened : 1 = false;  // it lacks the value, or that is for other organisations
    bool has_common : 1 = false;    // a value that is not restricted to organisations
    bool has_own : 1 = false;       // a value that is
    /// The restricted values that a contract has moved here.  Other roles open them.
    std::forward_list<ledger::ValueId> moved;
    std::string text;  // the words, their columns, and then the sort keys
    /// Only a collection that `read` rights open or test has them.
    std::shared_ptr<const api::RecordFacts> facts;

    /// Returns null unless `facts` are about these columns.  The index follows a new contract only
    /// once the collection has had a private value.
    [[nodiscard]] const api::RecordFacts* find_facts(const api::TableRights& table) const {
        return facts && facts->cells.size() == table.description.columns.size() ? facts.get()
                                                                                : nullptr;
    }
    /// Each word is between spaces.
    [[nodiscard]] std::string_view words() const { return {text.data(), word_bytes}; }
    [[nodiscard]] ColumnWords column(std::size_t index) const;
    /// Requires: `text` has only words.
    void end_words(const std::vector<ColumnWords>& columns);
    /// Requires: the words have ended.
    void add_sort_key(std::string_view member, std::string_view key);
    /// Returns the first key of the member that `accepts`, if there is one.  The keys of the items
    /// of a list follow that of the list.
    [[nodiscard]] std::optional<std::string_view> find_sort_key(
        std::string_view member, const std::function<bool(std::string_view)>& accepts) const;
    /// Returns the key of the member itself, or nullopt if the record does not have it.
    [[nodiscard]] std::optional<std::string_view> find_sort_key(std::string_view member) const;
    [[nodiscard]] std::string_view sort_key(std::string_view member) const;
    /// Whether the record has the member without any digest, so that each reader knows its value.
    [[nodiscard]] bool is_plain(std::string_view member) const;
};

/// A query has needed private terms that are not all in memory yet.
struct PrivateTermsMissing {
    std::int64_t collection = 0;
    std::set<std::string> members = {};  // empty if it needs the words, or names no member
};

struct PrivateCollection {
    /// By the number of the record within its collection.
    std::deque<PrivateTerms> loaded = {};
    std::vector<std::uint32_t> outdated = {};  // the numbers of those that must be loaded again
    bool is_complete = false;
    private_data::OpenedValues values = {};  // they are valid while no record is outdated
    std::int64_t id = 0;
    /// If it is set, the terms have no words, and only the sort keys and facts of these members and
    /// of those in the conditions of rights.
    std::optional<std::set<std::string>> only = {};

    [[nodiscard]] bool has(const std::string& member) const {
        return is_complete && (!only || only->contains(member));
    }
    // These three throw PrivateTermsMissing.
    [[nodiscard]] const std::deque<PrivateTerms>& with_sort_keys(const std::string& member) const {
        if (!has(member)) throw PrivateTermsMissing{id, {member}};
        return loaded;
    }
    [[nodiscard]] const std::deque<PrivateTerms>& with_words() const {
        if (!is_complete || only) throw PrivateTermsMissing{id};
        return loaded;
    }
    /// Only the facts about the conditions of rights may be used.
    [[nodiscard]] const std::deque<PrivateTerms>& with_facts() const {
        if (!is_complete) throw PrivateTermsMissing{id};
        return loaded;
    }
};

/// The terms of all current records whose private values this node may show.  Only one thread at a
/// time may use it.  After an exception, or for a new file, it must be replaced by an empty one.
class PrivateIndex {
  public:
    /// The limit for the values of all collections.  Queries read the others from the disk.
    static constexpr std::size_t kValueBytesMax = 64 << 20;

    /// Reads what has changed, but at most `records_max` records.  Requires: the newest block in
    /// `database` is the one at `height` in the chain of `tip`.
    void update(Database& database, const chain::ValidBlock& tip, base::Height height,
                const engine::View& view, std::size_t records_max = 2'000);
    /// Lets `update` read these members of all records first, if most records are still unread.
    /// So the first sorted list after a start does not wait for all other columns.
    void prefer(const PrivateTermsMissing& missing);
    /// Returns false if `update` has more to read.
    [[nodiscard]] bool is_complete() const;
    /// Returns null if the node may not read the collection.
    [[nodiscard]] const PrivateCollection* find(std::int64_t collection) const;

  private:
    [[nodiscard]] std::size_t count_value_bytes() const;

    std::map<std::int64_t, PrivateCollection> collections_;
    std::map<std::int64_t, PrivateCollection> preferred_;  // until their collections are complete
    std::string private_members_;  // of all collections, with the descriptions of these
    std::optional<ledger::Checkpoint> block_;
    base::Height final_;  // no reorganisation replaces this ancestor of `block_`
    std::pair<std::int64_t, std::int64_t> values_;  // how many the node had, and how many it lacked
};

}  // namespace read_model
