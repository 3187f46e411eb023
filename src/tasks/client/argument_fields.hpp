// SPDX-License-Identifier: Apache-2.0
// The arguments of a function as people write them: `course.id=C002`, or a column of a table.
// All errors are sentences that name the field.  They never contain a value, which may be private.
#pragma once
#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "client/node.hpp"
#include "contract/formats.hpp"
#include "contract/schema.hpp"
#include "registers/action_description.hpp"
#include "registers/read_value.hpp"

namespace client {

/// The argument that says why an action is called.
inline constexpr const char* kReasonArgument = "reason";

/// It follows the name of a field.
inline constexpr const char* kEarlyYearAdvice =
    "has a year before 1000. Write the whole year, such as 1985.";

/// An argument, or a member of one, that the user gives as one text.
struct ArgumentField {
    std::string path;                // course.id
    std::vector<std::string> steps;  // course, id
    base::Json schema;               // of the plain value
    bool is_required = false;
    bool is_private = false;
    registers::FieldDescription about = {};

    /// Returns the path without `record.`, if the action is generated.  Users can write both.
    [[nodiscard]] std::string short_path() const;
    [[nodiscard]] bool has_format(contract::Format::Kind kind) const;
    /// Whether the field takes a day without a time, as YYYY-MM-DD.
    [[nodiscard]] bool is_date() const;
    /// Returns, for example, "text of 1 to 32 characters".
    [[nodiscard]] std::string describe() const;
    /// Words the result of `registers::read_value`.  A list is JSON, and the label of a choice
    /// becomes its value.
    [[nodiscard]] std::expected<base::Json, std::string> parse(
        std::string_view text,
        const registers::Locale& locale = registers::make_program_locale()) const;
    /// Returns null if the action lacks the field.
    [[nodiscard]] const base::Json* find_in(const base::Json& action) const;
    /// Sets the field in an action, without checking the value.
    void set_in(base::Json& action, base::Json value) const;
};

/// All fields of one function.
class ArgumentFields {
  public:
    using Texts = std::vector<std::pair<std::string, std::string>>;  // path and text

    /// Throws RefusedError if `params` is not a valid schema.
    ArgumentFields(std::string action, const base::Json& params,
                   registers::ActionDescription description = {});
    /// Requests the current version.  Throws RefusedError if the function is unknown or retired.
    static ArgumentFields request(const Node& node, const std::string& action);

    [[nodiscard]] const std::string& action() const { return action_; }
    [[nodiscard]] const contract::Schema& schema() const { return schema_; }
    [[nodiscard]] const registers::ActionDescription& description() const { return description_; }
    /// Returns the name of the generated `update` of the same table, or an empty text.
    [[nodiscard]] std::string find_update() const;
    /// They have the order of the source, if the function belongs to a contract.
    [[nodiscard]] const std::vector<ArgumentField>& fields() const { return fields_; }
    /// Returns null if there is no field with this path or short path.
    [[nodiscard]] const ArgumentField* find(std::string_view path) const;

    /// Returns a checked action, with its member `action` and with private values in plain.
    [[nodiscard]] std::expected<base::Json, std::string> make_action(const Texts& texts) const;
    /// Describes the first mistake in an action.  Private values may be sealed or in plain.
    [[nodiscard]] std::optional<std::string> find_mistake(const base::Json& action) const;
    /// Returns `ACTION FIELD=VALUE …`, quoted so that a shell executes nothing in it.
    [[nodiscard]] std::string write_for_shell(const base::Json& arguments) const;

  private:
    void add_fields(const ArgumentField& parent);
    [[nodiscard]] bool fits_plain_schema(const base::Json& action) const;
    [[nodiscard]] std::expected<base::Json, std::string> join_fields(const Texts& texts,
                                                                     bool checks_limits) const;

    std::string action_;
    registers::ActionDescription description_;
    contract::Schema schema_;
    std::optional<contract::Schema> plain_schema_;  // for private values that are all in plain
    std::vector<ArgumentField> fields_;
};

}  // namespace client
