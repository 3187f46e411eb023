// SPDX-License-Identifier: Apache-2.0
// A table is what a contract says about one of its collections.  A collection without a contract
// has an empty table.
#pragma once
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"
#include "registers/column.hpp"
#include "registers/condition.hpp"
#include "registers/lineage.hpp"
#include "registers/rights.hpp"

namespace registers {

/// Who can read the private values of a table.
enum class Privacy : std::uint8_t {
    none,     // it has none
    readers,  // all wallets with its reading role
    owner,    // those of the organisations that a record names
};

/// No write passes a check with this source, and no check prevents an erasure.  So it closes a
/// table before its retirement, and nobody adds values while they are erased.
inline constexpr const char* kClosingCheck = "false";

/// A condition that each written record meets.
struct Check {
    enum class Purpose : std::uint8_t {
        rule,
        requires_column,          // it gives `column` Presence::required
        requires_converted,       // it does so during a change of type
        requires_in_new_records,  // it gives `column` Presence::required_in_new_records
        closes_table,
    };
    std::string source;
    Purpose purpose = Purpose::rule;
    std::string column = {};
    std::vector<std::string> named_columns = {};
};

struct SignOff {
    std::string name;  // of its column
    std::string meaning = {};
    std::vector<std::string> roles = {};
    bool excludes_authors = false;
    bool locks = false;

    bool operator==(const SignOff&) const = default;
};

struct Certificate {
    /// The records of another table that refer to the certified one.
    struct Rows {
        std::string table = {};
        std::string reference = {};
        std::vector<std::string> shown = {};
        Conditions where = {};
        std::string formulas = {};  // as issued certificates store them
        /// Each of these paths is shown only if the one before it in `shown` has no value.
        std::vector<std::string> fallbacks = {};
    };
    std::string title = {};
    std::vector<std::string> shown = {};  // paths
    Conditions where = {};
    std::string until = {};  // the column with the last day, if there is one
    std::vector<std::string> roles = {};
    std::optional<Rows> rows = {};
    /// `until` is private or derived, so the issuer states its day.
    bool is_until_stated = false;
};

struct History {
    std::optional<std::int64_t> years = {};  // without them, values stay until they are erased
};

struct Table {
    std::string name = {};
    bool is_declared = false;  // no record has other columns, in its current form
    bool is_hidden = false;
    bool is_owned = false;
    bool is_shared = false;
    bool has_objects = true;  // otherwise each record is the column `value`
    Privacy privacy = Privacy::none;
    base::Json schema = {};  // of a stored record; null if it is unknown
    /// The stored columns in the order of the source.  `with_derived` adds the others.
    std::vector<Column> columns = {};
    std::vector<Column> derived = {};
    std::vector<std::string> order = {};    // the paths of the stored columns and their parts
    std::vector<std::string> key = {};      // the columns from which the key is made
    std::vector<std::string> readers = {};  // the columns that name readers of its private values
    std::vector<std::string> initial = {};  // the columns that generated actions do not take
    /// It is set if the contract gives the key: to a pattern such as `TR-{year}-{0000}`, or to an
    /// empty text for a plain number.
    std::optional<std::string> number_pattern = {};
    std::string title = {};  // with columns in braces
    Lineage lineage = {};
    std::optional<History> history = {};
    std::vector<Check> checks = {};
    Rights rights = {};
    std::vector<SignOff> sign_offs = {};
    std::optional<Certificate> certificate = {};
    std::string singular = {};
    std::string comment = {};  // as the source has it
    Labels labels = {};
    Labels singular_labels = {};
    std::string menu_group = {};  // empty if the table has no group
    Prominence prominence = Prominence::usual;
    Labels comments = {};
    /// It differs between two versions if their descriptions do, also in a part that this program
    /// cannot read.  It leaves out `certificate`, `history`, `rights`, `sign_offs` and the labels.
    base::Json spelling = {};

    [[nodiscard]] bool has_private() const { return privacy != Privacy::none; }
    [[nodiscard]] bool is_for_owner() const { return privacy == Privacy::owner; }
    /// Whether the contract gives the only key column.
    [[nodiscard]] bool is_numbered() const { return number_pattern && key.size() == 1; }
    /// Returns what people call one record.
    [[nodiscard]] std::string name_record(const std::string& language) const {
        return singular_labels.choose(language, write_in_words(singular));
    }
    /// Whether it is being retired; see kClosingCheck.
    [[nodiscard]] bool is_closed() const;

    /// Returns one of `columns`, or null.
    [[nodiscard]] const Column* find(std::string_view column) const;
    /// Returns one of `columns` or one of their parts, or null.
    [[nodiscard]] const Column* find_path(std::string_view path) const;
    /// Returns a column without a name and of any type if the path is not described.
    [[nodiscard]] const Column& column(std::string_view path) const;
    [[nodiscard]] const ColumnType& type_of(std::string_view path) const {
        return column(path).type;
    }
    /// Returns the table to which the path of a right leads through this column, or an empty text.
    [[nodiscard]] const std::string& find_target(std::string_view reference) const {
        return reference == "record" && !rights.certified.empty() ? rights.certified
                                                                  : type_of(reference).target;
    }
    /// Returns the names of `columns`, or of those with this origin.
    [[nodiscard]] std::vector<std::string> list_names(std::optional<Origin> origin = {}) const;
    [[nodiscard]] bool has_column_of(Origin origin) const;
    /// Returns `columns` and all their parts, in the order of their paths.
    [[nodiscard]] std::vector<const Column*> list_with_parts() const;

    /// Lists, totals and exports treat a derived column like a stored one.  So this returns a copy
    /// that has them among its `columns`.  Nothing that writes uses it.
    [[nodiscard]] Table with_derived() const;
    /// Returns a stored version with the columns of today, and their values in the present types
    /// where these can read them.
    [[nodiscard]] base::Json present_form(const base::Json& stored) const;

    /// Returns the lineage of the first of these versions of the table, with other `predecessors`:
    /// the names from which columns of this table have been converted since.  `versions` has all
    /// up to the present one, so the result is right for each generation of the compiler.
    [[nodiscard]] Lineage trace_conversions(
        const std::vector<std::shared_ptr<const Table>>& versions) const;
    /// Returns the current form of a record that was stored before these conversions.  A column
    /// without a value has that of its predecessor.
    [[nodiscard]] base::Json converted_form(const base::Json& stored,
                                            const Lineage& conversions) const;
};

/// Returns a value of an earlier type as the present one spells it: `12,5` becomes `12.50`. Returns
/// nullopt if the type is a number, a date or a truth value, and the value is not clearly one.
std::optional<base::Json> read_in_type(const base::Json& value, const ColumnType& type);

/// Returns the key of a record with these members, or nullopt if a key column is missing.
std::optional<std::string> make_record_key(const std::vector<std::string>& key_columns,
                                           const base::Json& members);

}  // namespace registers
