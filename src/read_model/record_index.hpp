// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <tuple>
#include <vector>

#include "base/json.hpp"
#include "read_model/sqlite.hpp"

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

/// Writes what follows from the current records: counts, members, sort keys and words.
class RecordIndex {
  public:
    explicit RecordIndex(Database& database) : database_{database} {}

    /// Notes a change of a record.  nullopt means that it did not or does not exist.
    void update(std::int64_t record, const std::string& key, std::optional<std::string> before,
                std::optional<std::string> after);
    /// Writes the noted changes.  Call this before each commit.
    void write();
    /// Keeps sort keys for this member from now on.  Requires: no changes are noted.
    void add_sorting(std::int64_t collection, const std::string& name);

  private:
    struct Update {
        std::string key;
        std::optional<std::string> before;
        std::optional<std::string> after;
    };
    struct Terms {
        std::map<std::int64_t, std::string> sort_keys;  // by member
        std::string words;
    };
    void write_update(std::int64_t record, const Update& update);
    void write_sort_keys();
    Terms find_terms(std::int64_t collection, const std::string& key, const std::string& text);
    Members& members_of(std::int64_t collection);
    void note_member(std::int64_t collection, const std::string& name, const base::Json& value);

    Database& database_;
    std::map<std::int64_t, Members> members_;  // by collection
    /// By record.  The full-text search does twice the work if records come in another order.
    std::map<std::int64_t, Update> updates_;
    std::vector<std::tuple<std::int64_t, std::string, std::int64_t>> new_sort_keys_;
};

}  // namespace read_model
