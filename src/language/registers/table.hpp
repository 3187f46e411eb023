// SPDX-License-Identifier: Apache-2.0
// What a contract says about a collection, for all that list, export or copy its records.  The
// consensus rules do not check a description, so any JSON is accepted, and wrong parts are ignored.
//
// A *member* is a name in a record.  A rename gives a member another name, and a change of type
// gives a *column* a new member, such as `room_2` for `room`.  People know only the column, which
// has the name of its newest member.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"
#include "ledger/state.hpp"
#include "registers/types/value_type.hpp"

namespace registers {

struct Table {
    bool is_declared = false;  // no record has other members, in its current form
    bool is_hidden = false;
    bool has_private = false;
    bool is_owned = false;
    bool is_for_owner = false;              // its private values are restricted to organisations
    bool has_objects = true;                // otherwise each record is the member `value`
    std::vector<std::string> members = {};  // in the order of the source; empty without a schema
    std::vector<std::string> key = {};      // the members from which the key is made
    /// By path, such as `readings.nominal`.  Lists do not show in a path.
    std::map<std::string, MemberType> types = {};
    std::map<std::string, std::vector<std::string>> former_names = {};  // the newest first
    /// By column: the names under which it was stored before it got its present member, the newest
    /// first.  The former names of that member are not among them.
    std::map<std::string, std::vector<std::string>> predecessors = {};
    std::map<std::string, std::string> replaced = {};  // by column: the member that is giving way
    std::vector<std::string> removed = {};
    std::map<std::string, base::Json> defaults = {};
    std::string singular = {};
    bool is_numbered = false;         // the contract gives the only key member
    std::string number_pattern = {};  // such as `TR-{year}-{0000}`; empty for a plain number
    std::map<std::string, std::string> computed = {};  // the source text of each formula
    std::vector<std::string> readers = {};  // members that name readers of its private values
    std::vector<std::string> derived = {};  // empty unless it is parsed for a list

    /// `entry` is a member of `collections` in a contract token, or null.
    static Table parse(const base::Json& entry);
    /// Lists, totals and exports treat a derived column like a member, so these two add it to
    /// `members` and `types`.  Nothing that writes uses them.
    static Table parse_listed(const base::Json& entry);
    static Table find_listed(const ledger::State& state, const std::string& collection);

    /// The kind is `other` if the path is not described.
    [[nodiscard]] const MemberType& type_of(const std::string& path) const;
    /// Whether the member or one of its parts is private.
    [[nodiscard]] bool has_private_part(const std::string& member) const;
    /// Returns the names under which a member can be stored.  The first one in a record counts.
    [[nodiscard]] std::vector<std::string> stored_names(const std::string& member) const;
    /// Returns the name that a member has now, if this is a former one.
    [[nodiscard]] std::string current_name(const std::string& name) const;
    /// Returns a stored record as the newest version of its contract reads it.
    [[nodiscard]] base::Json current_form(base::Json record) const;

    /// Returns the column that is or was stored under this name.
    [[nodiscard]] std::string find_column(const std::string& stored) const;
    /// These two return nothing if the column has no such member.
    [[nodiscard]] std::vector<std::string> list_predecessors(const std::string& column) const;
    [[nodiscard]] std::string find_replaced(const std::string& column) const;
    /// Returns a stored version with the columns of today, and their values in the present types
    /// where these can read them.
    [[nodiscard]] base::Json present_form(const base::Json& stored) const;
    /// Keeps only the newest member of each column that the record has, under its present name.
    [[nodiscard]] base::Json join(base::Json record) const;
    /// Joins `before`, `after`, `changed` and `erased` of an item of the change log.  Adds
    /// `converted`, the columns whose value has moved to their present member.
    [[nodiscard]] base::Json join_change(base::Json change) const;

    bool operator==(const Table&) const = default;
};

/// Returns a value of an earlier type as the present one spells it: `12,5` becomes `12.50`. Returns
/// nullopt if the type is a number, a date or a truth value, and the value is not clearly one.
std::optional<base::Json> read_in_type(const base::Json& value, const MemberType& type);

/// Returns the record of the contract that owns a collection, or null.
base::Json find_owning_contract(const ledger::State& state, const std::string& collection);
/// Returns the entry of a collection in the record of the contract that owns it, or null.
/// Only the index of the contract can be hidden.
base::Json find_collection_entry(const base::Json& contract, const std::string& collection);
Table describe_collection(const ledger::State& state, const std::string& name);
/// Returns the entries of all collections that have one.
std::map<std::string, base::Json> list_collection_entries(const ledger::State& state);
/// Returns the records of all contracts as they are stored.  They are valid as long as the state.
std::vector<std::string_view> list_contract_texts(const ledger::State& state);
base::Json::Array read_contract_records(const ledger::State& state);

/// Returns a record of a state, or null.
base::Json read_record(const contract::RecordView& state, const contract::RecordKey& key);
/// Returns 0 for a record or a payload without a version.
std::int64_t read_version(const base::Json& record);

}  // namespace registers
