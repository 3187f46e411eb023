// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"
#include "registers/labels.hpp"
#include "registers/types/value_type.hpp"

namespace registers {

/// Which records must have a value in a column.
enum class Presence : std::uint8_t {
    optional,
    required_in_new_records,  // a check demands it only in the first revision
    /// A check refuses each write without it.  Older records can lack it, and during a change of
    /// type the check spares those that are not converted.
    required,
    always_stored,  // the schema demands it
};

/// Where the values of a column come from.
enum class Origin : std::uint8_t {
    entered,
    initial,    // only written actions change it
    numbered,   // the contract gives a running number if the caller gives none
    automatic,  // `revision`, and the `owner` of an owned table
    sign_off,
    computed,  // each write stores the result of its formula
    derived,   // a node evaluates its formula when it is read
};

enum class ClockDefault : std::uint8_t { none, today, now };

struct Choice {
    std::string value;
    Labels labels = {};
    std::string colour = {};
    bool is_retired = false;  // forms do not offer it, but records keep it
};

/// Returns the value itself if it has no label.
std::string label_choice(const std::vector<Choice>& choices, const std::string& value,
                         const std::string& language);

/// A column of a table, or a part of a column that has objects.
struct Column {
    std::string name;
    std::string path = name;  // such as `readings.nominal`; lists do not show in it
    ColumnType type = {};
    base::Json schema = {};  // of the stored value or of the result; null for a part
    Presence presence = Presence::optional;
    Origin origin = Origin::entered;
    std::string formula = {};                     // the source text, if it is computed or derived
    std::string after = {};                       // the column that a derived one follows
    std::vector<std::string> linked_tables = {};  // whose records a derived column reads
    bool is_key = false;
    bool is_unique = false;
    bool is_askable = false;  // a form can ask for it
    /// What a new record gets, or null.  Lineage::defaults has what stored records show.
    base::Json default_value = {};
    ClockDefault clock_default = ClockDefault::none;
    Labels labels = {};
    std::string comment = {};  // as the source has it
    Labels comments = {};
    /// Those of `type.choices`, and then other values that have a label.
    std::vector<Choice> choices = {};
    std::vector<Column> parts = {};
    Prominence prominence = Prominence::usual;
    /// Only a number of the office has it.  See Table::number_pattern.
    std::optional<std::string> number_pattern = {};

    /// Whether a new record needs a value, which can be a default.
    [[nodiscard]] bool is_required() const { return presence != Presence::optional; }
    [[nodiscard]] bool may_be_emptied() const {
        return presence == Presence::optional || presence == Presence::required_in_new_records;
    }
    [[nodiscard]] bool has_default() const {
        return !default_value.is_null() || clock_default != ClockDefault::none;
    }
    /// Whether the column or one of its parts is private.
    [[nodiscard]] bool has_private_part() const;
    /// Returns the schema of the value that a person enters, also for a private column.
    [[nodiscard]] base::Json plain_schema() const;
};

/// Returns the column or the part with this path, or null.
const Column* find_path(const std::vector<Column>& columns, std::string_view path);

}  // namespace registers
