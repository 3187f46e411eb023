// SPDX-License-Identifier: Apache-2.0
// What the program knows about each type of member.  Each type has one file in this folder.
//
// The consensus rules (contract/formats.hpp) decide which values are valid, and the compiler has
// the syntax.  All other code asks a ValueType.  No schema that a function here gets need be valid.
#pragma once
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/json.hpp"
#include "contract/formats.hpp"

namespace registers {

struct SqlType {
    std::string name = "jsonb";  // in PostgreSQL
    std::string pattern = {};    // if it is not empty, only texts that match it can be cast
};

/// How a workbook has the values of a type that JSON has as texts.
struct CellFormat {
    std::string code;  // of the number format
    /// Returns nothing if a spreadsheet program would not keep the value.
    std::function<std::optional<std::string>(const std::string& text)> write_number;
};

struct ColumnType;

struct ValueType {
    /// The members `type` and `format` of its schemas.  Without a format, it takes all others.
    std::string_view json_type;
    std::optional<contract::Format::Kind> format = {};

    /// Returns, for example, `a whole number from 1 to 5`, and `int(1..5)`.
    std::string (*describe)(const base::Json& schema) = nullptr;
    std::string (*write_source)(const base::Json& schema) = nullptr;
    /// Returns a small value.  It is null for lists and objects, which consist of other values.
    base::Json (*make_example)(const base::Json& schema) = nullptr;
    /// Returns the value that a user means with a text, or the text itself if it has none.
    base::Json (*read)(const std::string& text, const ColumnType& type) = nullptr;

    /// Whether a list can compare a member with this text.  Otherwise it shows the two others.
    bool (*is_comparable)(const std::string& text) = nullptr;
    const char* noun = "";
    const char* advice = "";
    /// For a text that is not ordered as one.  read_model/terms.hpp describes the first byte.
    /// Returns nothing if the text is no value of the type.
    std::optional<std::string> (*make_sort_key)(const std::string& text) = nullptr;

    SqlType (*make_sql_type)(const ColumnType& type) = nullptr;  // null: jsonb
    CellFormat (*make_cell_format)(const ColumnType& type) = nullptr;
    const char* library_alias = nullptr;  // which library_types.cpp declares
};

extern const ValueType kAnyType;  // `value`
extern const ValueType kBooleanType;
extern const ValueType kDateType;
extern const ValueType kDecimalType;
extern const ValueType kInstantType;  // `time`
extern const ValueType kIntegerType;
extern const ValueType kListType;
extern const ValueType kObjectType;
extern const ValueType kOrganisationType;
extern const ValueType kTextType;  // also a key, a reference or a choice
extern const ValueType kWalletType;

/// A kind of text that the consensus rules do not know, so clients check it.
struct TextPattern {
    const char* name;  // in a source, as the `title` of its schema, and as the input mode of HTML
    const char* noun;
    const char* example;
    bool (*matches)(std::string_view text);
    /// Whether a text that matches is probably mistyped.
    bool (*is_mistyped)(std::string_view text);
};

extern const TextPattern kEmailPattern;

/// For a private member, this is the type of its plain value.
struct ColumnType {
    const ValueType* kind = &kAnyType;
    int decimals = 0;
    bool is_private = false;
    std::vector<std::string> choices = {};  // of a text; empty: any text
    std::string target = {};                // the collection to which it or its items refer
    const TextPattern* pattern = nullptr;   // of a text; null: any text

    [[nodiscard]] bool is(const ValueType& type) const { return kind == &type; }
    bool operator==(const ColumnType&) const = default;
};

/// The schema of a private value counts as a list.
ColumnType read_column_type(const base::Json& schema);

/// Returns the limits of a number in units of its last digit, or of the length of a text or a list.
std::pair<std::int64_t, std::int64_t> read_limits(const base::Json& schema);
/// Returns `(1..32)`, or an empty text if there is no upper limit.
std::string write_limits(const base::Json& schema);
/// Returns, for example, ` of 1 to 32 characters`.  `keyword` is `Length` or `Items`.
std::string describe_size(const base::Json& schema, const std::string& keyword,
                          const std::string& unit);

/// These two also know files and choices.
std::string describe_type(const base::Json& schema);
std::string write_type_source(const base::Json& schema);

/// Whole numbers and decimals have one order.  `fraction` has no zeros at its end.
std::string make_number_sort_key(std::int64_t floor, const std::string& fraction = {});

}  // namespace registers
