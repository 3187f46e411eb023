// SPDX-License-Identifier: Apache-2.0
// The declarations of a random register.  Its table is `items`, which can refer to `tools`.
#pragma once
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "lives/dice.hpp"

namespace lives {

enum class Type : std::uint8_t {
    string,
    text,
    choice,
    integer,
    decimal,
    date,
    time,
    boolean,
    reference,
    organisation
};

/// A check keeps an integer at or below this, and a date at or after today.
inline constexpr int kCheckedMax = 500;
/// All drawn decimals are in this range, which those with `has_range` declare.
inline constexpr const char* kDecimalRange = "0.50..99999999.75";
inline constexpr int kForeverDays = 1'000'000;

/// Which `read` right names a column.  That of an inspector holds where `district` is "passed".
enum class Opening : std::uint8_t { none, trainee, inspector };

/// The nearest decimals that a column with a range refuses.
inline constexpr const char* kBelowRange = "0.49";
inline constexpr const char* kAboveRange = "99999999.76";

/// A column as its users think of it: it stays the same when its name or its type changes.
struct Column {
    std::string id;  // its first name
    Type type = Type::string;
    bool is_private = false;
    bool is_required = false;
    bool is_pinned = false;  // another declaration uses it, so it must keep its type
    bool is_checked = false;
    bool is_removed = false;
    std::string default_value = {};
    std::string input = {};  // a computed column is the column with this id, times `factor`
    int factor = 0;
    std::string name = id;
    std::vector<std::string> former_names = {};
    bool has_view = false;     // it calls for attention, and its name is the id of the column
    bool views_empty = false;  // its view has the records without a value
    std::vector<std::string> choices = {"passed", "failed"};
    Opening opening = Opening::none;
    bool is_for_cashier = false;
    bool has_steps =
        false;  // they lead from each choice to the next, and only the last needs a reason
    std::set<std::string> published = {};  // the ids of the columns that its view publishes
    bool has_range = false;
    std::set<std::string> forms = {};  // the names of those that ask for it

    [[nodiscard]] bool is_computed() const { return !input.empty(); }
    [[nodiscard]] bool is_number() const { return type == Type::integer || type == Type::decimal; }
};

struct SignOff {
    std::string name;
    bool excludes_authors = false;
    bool locks = false;
};

enum class Readers : std::uint8_t { all, owner, owner_and_buyer };

struct Register {
    std::vector<Column> columns;
    std::vector<SignOff> sign_offs;
    int history_days = 0;
    Readers readers = Readers::all;
    bool is_owned = false;
    bool is_numbered = false;
    bool has_private = false;
    bool declares_erase = false;
    bool needs_reasons = false;
    bool has_tools = false;
    bool has_move = false;  // an action moves the value of `phone` to `spare`
    bool has_certificate = false;
    bool has_labels = false;
    bool has_derived = false;  // from `price` and `result`; checks/derived.cpp has their meaning
    bool has_read_rights = false;
    /// The inspector also reads the items of a tool with the serial 1, or with extras of one in the
    /// North.  Without extras, the cashier can change `tool`, but keeps off the serial 2.
    bool has_paths = false;
    bool opens_whole_rows = false;  // the right of the inspector names no columns
    bool hides_history = false;     // the rights of the inspector open only present values
    bool has_search = false;        // with extras, the inspector reads the tools that he visits
    /// Items have a private file, and tools a private title.  The model knows neither, so only the
    /// test of two worlds asks for them.
    bool has_extras = false;
    bool is_whole = false;  // its network has protocol version 3
    /// The names of all that was drawn.  The shrinker omits one after the other.
    std::vector<std::string> features;

    [[nodiscard]] bool limits_cashier() const { return has_paths && !has_extras; }
    /// Returns those that are not removed.
    [[nodiscard]] std::vector<Column> list_columns() const;
    [[nodiscard]] Column& column(const std::string& id);
    [[nodiscard]] const Column& column(const std::string& id) const;
};

/// It has the features in `needed` whatever the dice say.
Register draw_register(const Dice& dice, const std::set<std::string>& omitted,
                       const std::set<std::string>& needed = {});
Column draw_column(const Dice& dice, const std::string& id, bool may_be_private);
/// Returns a value as the ledger spells it, which passes a check on this day.  A string has only
/// digits, so that it can become a number.
std::string draw_value(const Dice& dice, const Column& column, int day);
/// Day 0 is that of the first block.
std::string write_day(int day);

std::string write_type(const Column& column);
std::string write_literal(Type type, const std::string& value);
/// Returns the first version.  The designer writes the later ones.
std::string write_source(const Register& declared);

}  // namespace lives
