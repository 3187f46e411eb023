// SPDX-License-Identifier: Apache-2.0
// Renames, adds and removes members in a source.  Its comments and its layout stay as they are.
#pragma once
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

#include "design/member.hpp"

namespace design {

inline constexpr std::size_t kEditsMax = 64;

struct Edit {
    enum class Verb : std::uint8_t { rename, add, remove, correct };  // `correct` changes nothing
    Verb verb = Verb::rename;
    std::string collection = {};
    /// `rename` and `remove` use its `name`.  `rename` and `add` make the new name of its `label`.
    Member member = {};
    /// For `add`: what old records get, as the ledger spells it.  Without it, the member is
    /// optional.
    std::string value = {};
    /// For `rename`: the label in this language changes too.
    std::string language = {};
};

/// Returns the source after one edit, with the same version.  Throws tables::ImportError.
std::string apply_edit(const std::string& source, const Edit& edit);

/// Returns the next version of a source that declares a `contract`.  It may not compile, for
/// example if a check uses a removed member.  Throws tables::ImportError.
std::string edit_source(std::string source, std::span<const Edit> edits);

}  // namespace design
