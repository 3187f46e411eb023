// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "tables/import.hpp"

namespace programs {

/// Prints the open questions with their choices to stderr.  Throws UsageError if there are any.
void require_answers(const std::vector<tables::Question>& questions);

/// Returns the value as one word for a shell.
std::string quote_option_value(const std::string& value);

/// Describes the current state of an import.
class ImportReport {
  public:
    ImportReport(const tables::ImportFile& file, const tables::Import& job)
        : file_{file}, job_{job} {}

    [[nodiscard]] std::int64_t count(tables::RowStatus status) const;
    /// Returns, for example, "477 new, 0 corrected, 0 unchanged, 3 faulty".
    [[nodiscard]] std::string describe_counts() const;
    void print_preview() const;
    /// Prints the first rows that have this status, with their notes.
    void print_rows(tables::RowStatus status) const;
    [[nodiscard]] base::Json to_json() const;
    /// Returns the result file: what became of each row, followed by its cells.
    [[nodiscard]] std::string write_result() const;

  private:
    void print_columns() const;
    void print_notes() const;
    void print_warnings() const;
    void print_public_texts() const;

    const tables::ImportFile& file_;
    const tables::Import& job_;
};

}  // namespace programs
