// SPDX-License-Identifier: Apache-2.0
// Finds the code of an author that can write to a table.  It follows names without their scopes, so
// it can find too much, but never too little.
#pragma once
#include <map>
#include <set>
#include <string>
#include <vector>

#include "lang/lexer.hpp"
#include "lang/syntax.hpp"

namespace registers {

class WrittenCode {
  public:
    /// All that some tokens use, directly or through other declarations.
    struct Reach {
        /// The text of each function, constant and type, and of each collection that has only a
        /// type.
        std::set<std::string> declarations = {};
        std::set<std::string> names = {};
    };

    /// A source with a syntax error counts as empty.
    explicit WrittenCode(const std::string& source);

    [[nodiscard]] const lang::File& file() const { return file_; }
    [[nodiscard]] Reach follow(const std::vector<lang::Token>& tokens) const;
    /// Returns the actions that can write to the collection, with all that they use.  If the rules
    /// of a collection call a function that does so, any action can, and this is the whole source.
    [[nodiscard]] Reach find_writers(const std::string& collection) const;

  private:
    void add_tokens(const std::vector<lang::Token>& tokens, Reach& reach) const;
    [[nodiscard]] bool writes_to(const Reach& reach, const std::string& collection) const;

    lang::File file_;
    std::multimap<std::string, std::vector<lang::Token>> named_;  // what `Reach` can have
    std::vector<std::vector<lang::Token>> actions_;
    std::vector<std::vector<lang::Token>> tables_;  // the collections that have rules
};

}  // namespace registers
