// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <span>
#include <string>

#include "base/json.hpp"
#include "lang/lexer.hpp"
#include "registers/published_view.hpp"
#include "registers/table.hpp"

namespace registers {

/// Gives the columns of one version of a contract the names that they have in another.  A rename
/// counts only if the new name reads the stored values of the old one, and no others.
class ColumnRenames {
  public:
    /// Each is the token or the record of a version.
    ColumnRenames(const base::Json& before, const base::Json& after);

    /// The path can follow references.  A name that is no column stays.
    [[nodiscard]] std::string rename(std::string collection, const std::string& path) const;
    [[nodiscard]] PublishedView rename(PublishedView view) const;
    /// Returns the text of a condition or a formula about the collection.
    [[nodiscard]] std::string respell(const std::string& collection,
                                      std::span<const lang::Token> tokens) const;

  private:
    struct Versions {
        Table before;
        Table after;
    };
    std::map<std::string, Versions> tables_;
};

}  // namespace registers
