// SPDX-License-Identifier: Apache-2.0
// Makes labels and names of what people call their sheets and columns.
#pragma once
#include <cstddef>
#include <set>
#include <string>
#include <string_view>

namespace design {

inline constexpr std::size_t kLabelCharactersMax = 80;

/// Returns one short line without control characters, and without marks that change the direction
/// of the text around it.
std::string make_label(std::string_view written);

/// Gives out different names that the language accepts for contracts, collections and members.
class Names {
  public:
    void reserve(std::string name) { used_.insert(std::move(name)); }
    /// `context` is a name.  It begins the result if the label alone gives none, or a reserved one.
    std::string add(std::string_view label, const std::string& context);

  private:
    std::set<std::string> used_;
};

/// Returns the names that no collection of this contract can have.
Names reserve_collection_names(const std::string& contract);

}  // namespace design
