// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <set>
#include <utility>

#include "base/json.hpp"
#include "read_model/sort_keys.hpp"
#include "registers/register.hpp"

namespace read_model {

/// A row of the table `members`.
struct Member {
    std::int64_t id = 0;
    bool is_private = false;
    bool is_public = false;  // contracts can differ, so a member can be both
    bool is_sorted = false;
};
using Members = std::map<std::string, Member>;
Members read_members(Database& database, std::int64_t collection);
/// Whether further members of records get no row.
bool is_full(const Members& members);
/// Returns what the newest contract says about the collection.  The table has neither a name nor
/// labels.  Throws DamagedFile.
registers::SharedTable read_description(Database& database, std::int64_t collection);

/// Writes what follows from the current records: counts, members, sort keys and words.
class RecordIndex {
  public:
    explicit RecordIndex(Database& database) : database_{database} {}

    /// Notes a change of a record.  nullopt means that it did not or does not exist.
    void update(std::int64_t record, const std::string& key, std::optional<std::string> before,
                std::optional<std::string> after);
    /// Writes the noted changes.  Call this before each commit.
    void write();
    /// Keeps sort keys for these members from now on.  Requires: no changes are noted.
    void add_sorting(std::int64_t id, const std::set<std::string>& names);
    /// Stores the result of registers::extract_table.  If that changes the current form or the
    /// order of records, reads them all again.  Requires: no changes are noted.
    void describe(std::int64_t id, const base::Json& entry);

  private:
    struct Update {
        std::string key;
        std::optional<std::string> before;
        std::optional<std::string> after;
    };
    struct Terms {
        std::set<std::pair<std::string, std::string>> sort_keys;  // with the name of the member
        std::string words;
    };
    struct Collection {
        std::int64_t id = 0;
        Members members;
        registers::SharedTable description;
    };
    void write_update(std::int64_t record, const Update& update);
    void write_words(std::int64_t record, const std::string& before, const std::string& after);
    Terms find_terms(Collection& collection, const std::string& key, const std::string& text);
    Collection& find_collection(std::int64_t id);
    void add_member(Collection& collection, const std::string& name);
    void add_first_members(Collection& collection);
    void note_members(Collection& collection, const base::Json& record);
    void note_member(Collection& collection, const std::string& name, bool is_private);

    Database& database_;
    std::map<std::int64_t, Collection> collections_;
    /// By record.  The full-text search does twice the work if records come in another order.
    std::map<std::int64_t, Update> updates_;
    SortKeyWriter sort_keys_{database_};
};

}  // namespace read_model
