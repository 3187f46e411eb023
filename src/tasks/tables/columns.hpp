// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "client/argument_fields.hpp"
#include "sheets/rows.hpp"
#include "tables/column_names.hpp"
#include "tables/import_choices.hpp"
#include "tables/import_row.hpp"

namespace tables {

/// Whether a heading is the name or a label of the column.
bool names_column(const registers::Column& column, const std::string& header);

/// Knows which columns of a file have which field of an action.
class ImportColumns {
  public:
    /// Applies the maps and joins of `choices`, and matches the other columns by their names.
    /// `rows` must outlive the object.  Throws ImportError if a choice is invalid.
    ImportColumns(client::ArgumentFields fields, const sheets::Rows& rows, std::size_t header_index,
                  const ImportChoices& choices);

    /// Copies the values of public fields without a column from a record into an action, so that a
    /// correction does not remove them.  Also copies an empty text, for which an export has an
    /// empty cell.  Returns false if there are none.
    bool keep_other_values(const base::Json& record, base::Json& action) const;

    /// Returns the paths of the fields that the values of an option name.  Throws ImportError.
    [[nodiscard]] std::set<std::string> find_fields(const std::string& option,
                                                    const std::vector<std::string>& values) const;

    /// Returns the COLUMN that `ImportChoices::find_by` has for this field, or an empty text.
    [[nodiscard]] std::string find_chosen_meaning(const std::string& path) const;

    /// Returns true if the file comes from an export of a declared collection.
    [[nodiscard]] bool is_export() const;
    /// Returns true if no required field lacks a column, and each heading names a column of the
    /// table.  That can also be one which no file can fill, such as a derived one.
    [[nodiscard]] bool fits() const;
    /// Returns the first field of a unique column that the file has, if the action is a generated
    /// `update` and the file lacks its key.  Otherwise it returns null.
    [[nodiscard]] const client::ArgumentField* find_identifying_field() const;
    [[nodiscard]] const client::ArgumentFields& fields() const { return fields_; }
    [[nodiscard]] const ColumnNames& names() const { return names_; }
    /// Returns the names of the columns, without the empty ones at the end.
    [[nodiscard]] const std::vector<std::string>& header() const { return header_; }
    /// Returns the path of the field of each column.  It is empty if the column is ignored.
    [[nodiscard]] const std::vector<std::string>& paths() const { return paths_; }
    /// Returns the columns of a field, in the order in which they are joined.
    [[nodiscard]] std::vector<std::size_t> columns_of(const std::string& path) const;
    [[nodiscard]] const std::vector<Question>& questions() const { return questions_; }
    /// Whether an option has assigned the column.
    [[nodiscard]] bool is_chosen(std::size_t column) const { return chosen_.contains(column); }
    /// Asks whether the column is to be saved in this field.  `why` follows its heading.
    [[nodiscard]] Question ask_about_column(const char* code, std::size_t column,
                                            const std::string& path, const std::string& why) const;

  private:
    [[nodiscard]] std::optional<std::size_t> find_column(const std::string& name) const;
    void apply_choice(const std::string& option, const std::string& value);
    void choose_meaning(const std::string& value);
    void assign(const std::vector<std::size_t>& columns, const std::string& path, bool is_join);
    [[nodiscard]] ColumnNames::Meaning find_meaning(std::size_t column) const;
    void match_names();
    void propose_join(const std::string& path);
    void ask_about_unnamed_column(std::size_t name_column, const std::string& path);
    [[nodiscard]] Question make_join_question(const std::vector<std::size_t>& columns,
                                              const std::vector<std::size_t>& matched,
                                              const std::string& path) const;
    /// Says whether the names lack the part, or nothing if the rows do not show it.
    [[nodiscard]] std::optional<bool> are_half_names(std::size_t name_column,
                                                     std::size_t part_column) const;
    [[nodiscard]] Question::Choice make_choice(const std::vector<std::size_t>& columns,
                                               const std::string& path) const;
    void check_matches();
    void ask_about_similar_headings();

    client::ArgumentFields fields_;
    ColumnNames names_;
    const sheets::Rows& rows_;
    std::size_t header_index_;
    std::vector<std::string> header_;
    std::vector<std::string> paths_;
    std::set<std::size_t> chosen_;  // the columns that the user has assigned
    std::map<std::string, std::vector<std::size_t>> joins_;  // by path
    std::map<std::string, std::string> meanings_;            // by path
    std::vector<Question> questions_;
};

}  // namespace tables
