// SPDX-License-Identifier: Apache-2.0
// What a contract says about one of its actions.  The function has the schema and the roles.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"
#include "registers/column.hpp"
#include "registers/labels.hpp"
#include "registers/rights.hpp"

namespace registers {

/// The arguments of a generated `create` and `update`.
inline constexpr const char* kRecordArgument = "record";
inline constexpr const char* kRevisionArgument = "revision";

/// What a generated action does to a record.
enum class Verb : std::uint8_t { written, create, update, remove, erase, recompute, sign, unsign };

/// These two use the words of the language, which calls Verb::remove `delete`.  An unknown word
/// gives `written`.
std::string_view name_verb(Verb verb);
Verb parse_verb(std::string_view name);

enum class Reason : std::uint8_t { none, optional, required };

/// An argument that has a label or a comment.
struct Argument {
    std::string path;
    Labels labels = {};
    Labels comments = {};
    std::vector<Choice> choices = {};
    /// `TABLE.COLUMN`, or empty.  People then choose one of the rows of that table that refer to
    /// the record of the call, and the argument gets its value.  So a private argument can name a
    /// row.
    std::string offered_column = {};
};

struct Action {
    std::string name = {};
    Verb verb = Verb::written;
    std::string collection = {};  // empty for a written action
    std::string sign_off = {};    // that it gives or withdraws
    std::string condition = {};   // the source text
    Reason reason = Reason::none;
    bool needs_own_key = false;
    bool is_for_any_owner = false;          // it may change the records of all organisations
    std::vector<std::string> parties = {};  // the columns that must name the caller's organisation
    std::vector<std::string> order = {};    // the paths of the arguments of a written action
    Labels labels = {};
    Labels comments = {};
    std::vector<Argument> arguments = {};
    Prominence prominence = Prominence::usual;
    base::Json spelling = {};  // see Table::spelling

    /// Whether it creates or updates the record in kRecordArgument.
    [[nodiscard]] bool takes_record() const { return verb == Verb::create || verb == Verb::update; }
    /// Returns an argument without labels if the contract says nothing about it.
    [[nodiscard]] const Argument& argument(std::string_view path) const;
    /// Returns the right to call it.  `function` is its record, or the payload of its token.
    [[nodiscard]] ColumnRight make_right(const base::Json& function) const;
};

}  // namespace registers
