// SPDX-License-Identifier: Apache-2.0
// What a contract says about a collection, for all that list, export or copy its records.  The
// consensus rules do not check a description, so any JSON is accepted, and wrong parts are ignored.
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

struct CollectionDescription {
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
    std::vector<std::string> removed = {};
    std::map<std::string, base::Json> defaults = {};
    std::string singular = {};
    bool is_numbered = false;         // the contract gives the only key member
    std::string number_pattern = {};  // such as `TR-{year}-{0000}`; empty for a plain number
    std::map<std::string, std::string> computed = {};  // the source text of each formula
    std::vector<std::string> readers = {};  // members that name readers of its private values

    /// `entry` is a member of `collections` in a contract token, or null.
    static CollectionDescription parse(const base::Json& entry);
    /// The kind is `other` if the path is not described.
    [[nodiscard]] const MemberType& type_of(const std::string& path) const;
    /// Returns the names under which a member can be stored.  The first one in a record counts.
    [[nodiscard]] std::vector<std::string> stored_names(const std::string& member) const;
    /// Returns the name that a member has now, if this is a former one.
    [[nodiscard]] std::string current_name(const std::string& name) const;
    /// Returns a stored record as the newest version of its contract reads it.
    [[nodiscard]] base::Json current_form(base::Json record) const;
    bool operator==(const CollectionDescription&) const = default;
};

/// Returns the entry of a collection in the record of the contract that owns it, or null.
/// Only the index of the contract can be hidden.
base::Json find_collection_entry(const base::Json& contract, const std::string& collection);
CollectionDescription describe_collection(const ledger::State& state, const std::string& name);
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
