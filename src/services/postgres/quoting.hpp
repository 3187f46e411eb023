// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>

namespace postgres {

// Names and values come from contracts and their callers, who may be hostile.  They reach
// PostgreSQL only through these functions.  Requires: all texts are UTF-8 without U+0000, as all
// texts of the ledger are.

/// Returns a string constant.  It does not depend on the setting `standard_conforming_strings`.
std::string quote_literal(std::string_view text);

/// Returns the name with at most 63 bytes.  PostgreSQL would cut a longer one, and two names could
/// become the same.  So its end is replaced by `~` and a hash.  Requires: the name is ASCII.
std::string shorten_name(std::string_view name);
/// Returns the shortened name in double quotes.
std::string quote_name(std::string_view name);

/// Appends a column in the text format of COPY, without a separator.
void append_copy_text(std::string& rows, std::string_view text);

/// Builds a constant of the type text[].
class TextArray {
  public:
    void add(std::string_view text);
    [[nodiscard]] bool is_empty() const { return items_.empty(); }
    [[nodiscard]] std::string sql() const;

  private:
    std::string items_;
};

}  // namespace postgres
