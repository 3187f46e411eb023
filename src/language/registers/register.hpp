// SPDX-License-Identifier: Apache-2.0
// A register is one version of a contract with all that its description says.
//
// No consensus rule checks a description, so it can be any JSON.  Only the files in parser/ read
// one.  A part that they cannot read opens nothing and publishes nothing.  Approvers and nodes use
// the same result, so a node does nothing that the approvers were not told.  catalog.hpp has the
// registers of a state.
#pragma once
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"
#include "lang/utc_offset.hpp"
#include "registers/action.hpp"
#include "registers/derived/evaluator.hpp"
#include "registers/published_view.hpp"
#include "registers/table.hpp"
#include "registers/view.hpp"

namespace registers {

struct Register {
    /// The contracts that one workbook has made.
    struct Group {
        std::string name;                 // of the first contract
        std::vector<std::string> tables;  // in the order in which they are shown
    };

    // The protocol has checked these, unless the version is a draft.
    std::string name = {};  // empty if there is no such contract
    std::int64_t version = 0;
    std::int64_t height = 0;  // 0 unless it is registered
    bool is_retired = false;
    bool has_parts = false;
    std::string source_id = {};
    std::string token = {};                   // only the record in the state has it
    std::vector<std::string> functions = {};  // their names; their ids unless it is registered
    std::vector<std::string> powerful_roles = {};

    bool is_described = false;  // a contract token has made it, and not a single function
    int generation = 1;         // of the compiler
    lang::UtcOffset utc_offset = {};
    std::string time_zone = {};  // see time_zone.hpp; it can be empty
    std::optional<Group> group = {};
    std::vector<Table> tables = {};    // in the order of their names
    std::vector<Action> actions = {};  // in the order of their names
    std::vector<View> views = {};
    /// A retired contract has neither of these two.  They have different names.
    std::vector<PublishedView> published_views = {};
    std::vector<Form> forms = {};
    DerivedColumns formulas;
    std::map<std::string, Labels> messages = {};  // by the text with which an action refuses
    base::Json label_spelling = {};               // see Table::spelling; without the time zone

    /// Returns null if the contract does not describe this collection.
    [[nodiscard]] const Table* find_table(std::string_view collection) const;
    /// Returns an empty table in that case.
    [[nodiscard]] const Table& table(std::string_view collection) const;
    /// Returns a written action without a name if the description lacks this one.
    [[nodiscard]] const Action& action(std::string_view function) const;
    /// Returns the generated action of a table, or null.
    [[nodiscard]] const Action* find_action(std::string_view collection, Verb verb) const;
    /// Returns null if the table has no such view.
    [[nodiscard]] const View* find_view(std::string_view collection, std::string_view view) const;
    /// These two take a column of a table, or a path such as `holder.name`.  The first one returns
    /// where the path ends.  The second one takes former names too, and returns the present ones.
    [[nodiscard]] TableColumn follow_path(const std::string& collection,
                                          const std::string& path) const;
    [[nodiscard]] std::string find_present_path(const std::string& collection,
                                                const std::string& path) const;
    /// Returns the name of the collection with the counts behind `unique` and `ref`.  No other one
    /// can be hidden.
    [[nodiscard]] std::string name_index() const { return name + "_index"; }
    /// Returns the roles of all `read` rights.
    [[nodiscard]] std::set<std::string> list_reading_roles() const;
};

/// A parsed register never changes, so threads can share it.
using SharedRegister = std::shared_ptr<const Register>;
using SharedTable = std::shared_ptr<const Table>;
using Registers = std::vector<SharedRegister>;

/// Returns `owner->table(collection)`, which keeps its register alive.
SharedTable share_table(const SharedRegister& owner, std::string_view collection);

/// Returns the register that describes a collection: the one that is not retired, or else the last
/// one.  Returns an empty register if none does.
SharedRegister find_describing(const Registers& all, std::string_view collection);

}  // namespace registers
