// SPDX-License-Identifier: Apache-2.0
// A source as a flat list, so that two sources can be compared whatever their layout and order.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "design/source_text.hpp"

namespace design {

struct Statement {
    enum class Kind : std::uint8_t {
        declaration,  // one without items that are listed, such as a view or an action
        head,         // of a collection or a certificate, up to its brace
        item,         // in one of these
        label,
    };
    Kind kind = Kind::declaration;
    /// Such as `collection students` or `labels "de"`.  It is empty for a `declaration`.
    std::string block = {};
    TokenRange tokens = {};
    TokenRange declaration = {};  // the whole one in which it stands
    std::vector<std::string> words = {};

    [[nodiscard]] bool says_the_same(const Statement& other) const {
        return block == other.block && words == other.words;
    }
    /// Whether this is the other statement with further words.
    [[nodiscard]] bool extends(const Statement& other) const;
    /// Whether both are labels for the same thing in the same language.
    [[nodiscard]] bool labels_the_same(const Statement& other) const;
};

using Statements = std::vector<Statement>;

/// Leaves out `contract NAME version N;`.
Statements list_statements(const SourceText& text);

}  // namespace design
