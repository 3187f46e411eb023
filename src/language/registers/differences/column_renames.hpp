// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <span>
#include <string>

#include "lang/lexer.hpp"
#include "registers/register.hpp"

namespace registers {

/// Gives the columns of one version of a contract the names that they have in another.  A rename
/// counts only if the new name reads the stored values of the old one, and no others.
class ColumnRenames {
  public:
    /// Both must outlive this.
    ColumnRenames(const Register& before, const Register& after) : before_{before}, after_{after} {}

    /// The path can follow references.  A name that is no column stays.
    [[nodiscard]] std::string rename(std::string collection, const std::string& path) const;
    [[nodiscard]] PublishedView rename(PublishedView view) const;
    /// Returns the text of a condition or a formula about the collection.
    [[nodiscard]] std::string respell(const std::string& collection,
                                      std::span<const lang::Token> tokens) const;

  private:
    const Register& before_;
    const Register& after_;
};

}  // namespace registers
