// SPDX-License-Identifier: Apache-2.0
// Writes the source that declarations generate.
#pragma once
#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "lang/syntax.hpp"

namespace lang {

/// Collects lines of source, and remembers the declaration from which each comes.  Errors and
/// failures then point at that declaration.
class SourceWriter {
  public:
    /// Thrown above 1 MiB.  A short source could otherwise generate gigabytes.
    struct TooLong {
        Position position;
    };
    /// Gets an expression, its path such as `.readings.nominal`, and its type.
    using Visitor = std::function<void(const std::string&, const std::string&, const Type&)>;

    void set_origin(Position position) { origin_ = position; }
    void add(const std::string& line);
    /// Adds each line of a text.
    void add_lines(std::string_view text);
    /// Adds a whole function that writes directly to the collection.  Leaves out blank lines.
    void add_function(std::string_view text, const std::string& collection);
    /// Adds `HEAD {`.
    void open(const std::string& head);
    void add_else();
    void close();
    /// Opens an action or a function.  See Function for the other two arguments.
    void open_function(const std::string& head, const std::string& collection,
                       bool writes_directly = false);
    /// Writes the conditions and loops that reach each public part of a value whose type
    /// `is_wanted`, and calls `visit` within them.
    void walk(const std::string& value, const std::string& path, const Field& field,
              bool (*is_wanted)(const Type&), const Visitor& visit);

    /// A number that differs for each line, for the names of variables.
    [[nodiscard]] std::size_t line_count() const { return origins_.size(); }
    [[nodiscard]] const std::string& text() const { return text_; }
    [[nodiscard]] std::vector<Function> parse(std::vector<Diagnostic>& diagnostics) const;

  private:
    std::string text_;
    std::vector<Position> origins_;                        // by line
    std::vector<std::pair<std::string, bool>> functions_;  // the arguments of open_function
    Position origin_;
    std::size_t depth_ = 0;
};

/// Returns the indexes of the tokens that name a member of the collection.
std::vector<std::size_t> find_member_uses(const Condition& condition, const Collection& collection);
/// Returns the optional members that a condition uses without testing whether they exist.
std::set<std::string> list_needed_optionals(const Condition& condition,
                                            const Collection& collection);
/// Returns a condition as an expression about the variable `record`.
std::string write_condition(const Condition& condition, const Collection& collection,
                            const std::string& record);
/// Returns the expression for the key of a record.  `prefix` comes before the name of each member.
std::string write_key(const Collection& collection, const std::string& prefix);

}  // namespace lang
