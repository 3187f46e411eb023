// SPDX-License-Identifier: Apache-2.0
// Does to a real node what the users of the register do.  readings.hpp has what they see.
#pragma once
#include <cstdint>
#include <exception>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "design/edit.hpp"
#include "lives/model.hpp"
#include "test_node/test_node.hpp"

namespace lives {

/// The message with which the product has refused a step, if it has.
using Refusal = std::optional<std::string>;

/// Each of these users is a clerk, a reviewer and an officer.  The node belongs to `alpha`, and so
/// do all records of a table that is not owned.
std::vector<std::string> list_staff(const std::string& organisation);

/// This user of `alpha` is a cashier, a trainee and an inspector, and lacks `reads_items`.
inline constexpr const char* kPartialUser = "frank";
/// This one may only take steps, and reads no private value.
inline constexpr const char* kJudge = "grace";

/// Returns the text that the node gets for a private value of the record with this key.  The column
/// of a reason has no id.
using Disguise = std::function<std::string(const std::string& key, const Column& column,
                                           const std::string& text)>;

class Product {
  public:
    /// `declared` must outlive it.  It tells the present names and types of the columns.
    explicit Product(const Register& declared, Disguise disguise = {});
    /// The node then has other private values than the model.
    [[nodiscard]] bool has_disguise() const { return disguise_ != nullptr; }

    /// Returns the admin, who may read all values.
    [[nodiscard]] const test_node::User& admin() const { return node_.user("founder"); }
    [[nodiscard]] const test_node::TestNode& node() const { return node_; }
    [[nodiscard]] std::int64_t request_height() const;
    [[nodiscard]] std::string request_source() const;
    void wait(int days);

    Refusal create(const Act& act, const Values& values) const;
    /// Sends the changes with the other public values, as a form does.  It clears the private
    /// member `cleared`, as the conversion of a type does.
    Refusal update(const Act& act, const Values& changes, const std::string& cleared = {}) const;
    Refusal import_row(const Act& act, const Values& values) const;
    /// `verb` is `sign` or `unsign`.
    Refusal sign(const Act& act, const std::string& verb, const std::string& sign_off) const;
    Refusal skip_numbers(const Act& act, int next) const;
    Refusal certify(const Act& act) const;
    Refusal change_tool(const Act& act, const std::string& serial) const;
    [[nodiscard]] Refusal retire() const;
    /// Calls an action that takes the key as `id`.
    Refusal call(const Act& act, const std::string& action,
                 base::Json arguments = base::Json::object()) const;

    /// Switches the published `views` or `forms` on that are off.
    void publish_views(const char* list = "views") const;

    // These register the next version, and throw if that is refused.  A refusal that has changed
    // the ledger is no refusal at a limit.

    void edit(const design::Change& change) const;
    void edit_together(const std::vector<design::Change>& changes) const;
    /// The designer cannot do this, so it edits the source as a developer would.
    void change_default(const Column& column, const std::string& value) const;
    /// The designer derives a formula whose input can be empty, so this edits the source too.
    void store_formula(const std::string& column, const std::string& formula, bool is_new) const;
    /// Returns the name of the new member.  `next` still has the old one.
    [[nodiscard]] std::string begin_conversion(const Column& next) const;

  private:
    Refusal submit(const Act& act, const std::string& action, base::Json arguments) const;
    [[nodiscard]] base::Json request_record(const std::string& collection,
                                            const std::string& key) const;
    void set_values(base::Json& record, const std::string& key, const Values& values) const;
    [[nodiscard]] std::string write_value(const std::string& key, const Column& column,
                                          const std::string& text) const;
    [[nodiscard]] std::string write_reason(const Act& act) const;
    [[nodiscard]] base::Json make_scan(const std::string& key) const;
    void create_tools() const;
    void register_source(const std::string& source) const;

    const Register& declared_;
    Disguise disguise_;
    test_node::TestNode node_;
};

/// Returns true if the product has refused a register, because an action or the source is larger
/// than docs/LIMITS.md allows, and has said what helps.
bool is_refusal_at_limit(const std::exception& error);

/// Returns what a user enters in the designer for such a column.
design::NewType make_new_type(const Column& column);

}  // namespace lives
