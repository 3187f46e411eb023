// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "client/argument_fields.hpp"

namespace tables {

enum class NamePart : std::uint8_t { none, given, middle, family };

/// Knows the names that people give to the columns for the fields of an action.
class ColumnNames {
  public:
    /// A name with this rank or a higher one is the field's own, or a usual English one.  A lower
    /// rank is a translation, or has a hint such as `(YYYY-MM-DD)`.
    static constexpr int kPlainRank = 3;
    /// A longer name matches no field.
    static constexpr std::size_t kNameBytesMax = 200;
    struct Meaning {
        int rank = 0;
        std::vector<std::string> paths = {};  // of the fields that the name fits best
    };

    explicit ColumnNames(const client::ArgumentFields& fields);

    [[nodiscard]] Meaning find(std::string_view name) const;
    /// Returns the path of the field for the name of a person, if the action has exactly one.
    [[nodiscard]] const std::string& name_path() const { return name_path_; }

  private:
    void add_field(const client::ArgumentField& field, const std::vector<std::string>& singulars);
    void add(const std::string& folded, int rank, const std::string& path);

    std::map<std::string, Meaning, std::less<>> meanings_;  // by folded name, and by path
    std::string name_path_;
};

/// Whether the heading is a misspelt name of the field, or has its name at one end, as `Phone no.`
/// has.
bool resembles_field(std::string_view heading, const client::ArgumentField& field);

/// Recognises `First name`, `Surname` and the like.
NamePart find_name_part(std::string_view name);

}  // namespace tables
