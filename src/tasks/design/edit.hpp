// SPDX-License-Identifier: Apache-2.0
// One change of a register, as the user has chosen it in a form.
#pragma once
#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "design/choices.hpp"
#include "design/member.hpp"

namespace design {

/// Compares a member with `values`, with `variable`, or with the member `other`.
struct Comparison {
    std::string member = {};
    std::string relation = {};  // eq, ne, lt, le, gt, ge, in, empty or not_empty
    std::vector<std::string> values = {};
    std::string variable = {};  // today, caller or organisation
    std::int64_t days = 0;      // after today
    std::string other = {};
};

struct ViewChoices {
    bool needs_attention = false;
    std::string sort = {};   // MEMBER or -MEMBER
    std::string group = {};  // MEMBER, month:MEMBER or year:MEMBER
    std::vector<std::string> columns = {};
};

/// Each operand is a member or a number.
struct Calculation {
    std::string left = {};
    std::string sign = {};  // + - * / or months
    std::string right = {};
};

struct Edit {
    enum class Verb : std::uint8_t {
        rename,
        add,
        remove,
        correct,         // changes nothing
        add_choice,      // `member.choices`
        compute,         // adds a computed member, or replaces the formula of `member.name`
        convert,         // see conversion.hpp
        add_check,       // `conditions`, with `value` as the message
        remove_check,    // `value` is its condition, as the description has it
        add_sign_off,    // `sign_off`
        add_view,        // `value` is its name
        remove_view,     // the same
        add_collection,  // `value` is its label.  It gets `member`, and the roles of `collection`.
    };
    Verb verb = Verb::rename;
    std::string collection = {};
    /// `rename` and `remove` use its `name`.  `rename` and `add` make the new name of its `label`.
    Member member = {};
    /// For `add`: what old records get, as the ledger spells it.  Without it, the member is
    /// optional.
    std::string value = {};
    /// For `rename`: the label in this language changes too.
    std::string language = {};
    std::vector<Comparison> conditions = {};
    ViewChoices view = {};
    Calculation calculation = {};
    SignOffChoices sign_off = {};
    std::string number_label = "No.";  // of the key of a new collection
};

inline constexpr std::array<std::string_view, 13> kEditVerbNames{
    "rename",   "add",         "remove",        "correct",      "add_choice",
    "compute",  "convert",     "add_check",     "remove_check", "add_sign_off",
    "add_view", "remove_view", "add_collection"};

}  // namespace design
