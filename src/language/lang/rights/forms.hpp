// SPDX-License-Identifier: Apache-2.0
// What a form for strangers may ask.  The rule reads the description of a collection, so that the
// compiler and the nodes share it.
#pragma once
#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"
#include "lang/diagnostic.hpp"

namespace lang {

struct File;
struct Form;

inline constexpr std::size_t kFormColumnsMax = 32;
inline constexpr std::size_t kIntroductionCharactersMax = 2'000;
inline constexpr std::size_t kOfficeCharactersMax = 200;
inline constexpr std::size_t kDeclarationCharactersMax = 1'000;
inline constexpr std::size_t kFormFilesMax = 3;
/// The media types of the files that a form can take.
inline constexpr std::array<std::string_view, 3> kFormFileTypes{"application/pdf", "image/jpeg",
                                                                "image/png"};

/// Says why no form can ask for this column.  `entry` describes its collection, and can be any
/// JSON.
std::optional<std::string_view> find_asking_obstacle(const base::Json& entry,
                                                     const std::string& column);

/// Says what is wrong with an item of the member `forms` of a description, apart from its columns.
std::optional<std::string_view> find_form_mistake(const base::Json& form);

struct ColumnMistake {
    std::size_t place = 0;  // in the columns of the form
    std::string obstacle;
};
/// Finds the first column for which such a form cannot ask.  `collections` describes those of its
/// contract.  Both can be any JSON.
std::optional<ColumnMistake> find_column_mistake(const base::Json& form,
                                                 const base::Json& collections);

/// Returns an item of the member `forms` of a description, without checking it.
base::Json write_form_entry(const Form& form);

/// Returns the member `forms` of a description.  `collections` is the result of
/// `describe_collections`.
base::Json::Array describe_forms(const File& file, const base::Json& collections,
                                 std::vector<Diagnostic>& diagnostics);

}  // namespace lang
