// SPDX-License-Identifier: Apache-2.0
// What a form for strangers may ask.  The rule reads the description of a collection, so that the
// compiler and the nodes share it.
#pragma once
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"
#include "lang/diagnostic.hpp"

namespace lang {

struct File;

inline constexpr std::size_t kFormColumnsMax = 32;
inline constexpr std::size_t kIntroductionCharactersMax = 2'000;

/// Says why no form can ask for this column.  `entry` describes its collection, and can be any
/// JSON.
std::optional<std::string_view> find_asking_obstacle(const base::Json& entry,
                                                     const std::string& column);

/// Says what is wrong with a form of this name and size.
std::optional<std::string_view> find_form_mistake(std::string_view name, std::size_t columns,
                                                  std::string_view introduction);

/// Returns the member `forms` of a description.  `collections` is the result of
/// `describe_collections`.
base::Json::Array describe_forms(const File& file, const base::Json& collections,
                                 std::vector<Diagnostic>& diagnostics);

}  // namespace lang
