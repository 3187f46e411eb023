// SPDX-License-Identifier: Apache-2.0
// One change of a register, as the user has chosen it in a form.
#pragma once
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "design/choices.hpp"
#include "design/member.hpp"
#include "design/retiring/retired_names.hpp"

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
    std::vector<std::string> published = {};
};

/// A formula is a text, or has two operands that are each a member or a number.
struct Calculation {
    std::string left = {};
    std::string sign = {};  // + - * / or months
    std::string right = {};
    std::optional<std::string> text = {};
    std::optional<std::size_t> decimals = {};  // of the result of `text`
};

/// A right, or a step of `Edit::member`, whose label is that of the button.
struct RightChoices {
    std::string verb = {};  // create, create_any, update, delete, erase or read
    std::vector<std::string> roles = {};
    std::vector<std::string> columns = {};  // empty for all
    // Only a step has these.
    std::string from = {};
    std::string to = {};
    bool needs_reason = false;
};

struct Edit {
    enum class Verb : std::uint8_t {
        rename,
        add,
        remove,
        correct,          // changes nothing
        add_choice,       // `member.choices`
        compute,          // adds a computed member, or replaces the formula of `member.name`
        convert,          // see conversion.hpp
        add_check,        // `conditions`, with `value` as the message
        remove_check,     // `value` is its condition, as the description has it
        add_sign_off,     // `sign_off`
        set_certificate,  // see rights/certificate_edits.hpp
        add_view,         // `value` is its name
        remove_view,      // the same
        add_collection,   // `value` is its label.  It gets `member` and the roles of `collection`.
        rename_choice,    // `value` is the stored choice, and `member.label` what users read
        retire_choice,    // `value` is the stored choice
        set_length,       // `characters`
        give_right,       // `right`, and `conditions` for reading
        take_right,       // `right`
        set_step,         // `right`
        remove_step,      // `right`
        set_first_state,  // `value` is the stored choice
        publish_view,     // `value` is its name.  Without `view.published`, it is unpublished.
        add_form,         // `value` is its name; it has `view.columns` and `introduction`
        change_form,      // the same
        remove_form,      // `value` is its name
        require,
        make_optional,
        colour_choice,      // `value` is the stored choice, and `member.label` its colour or empty
        close_collection,   // see retiring/table_edits.hpp
        close_contract,     // the same
        remove_collection,  // the same
        set_time_zone,      // `value` is its name, or empty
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
    /// The greatest length of a text, for `set_length`, `add` and `convert`.
    std::optional<std::int64_t> characters = {};
    RightChoices right = {};
    RetiredNames retired = {};  // for `add_collection`
    std::string introduction = {};
};

inline constexpr std::array<std::string_view, 33> kEditVerbNames{
    "rename",          "add",
    "remove",          "correct",
    "add_choice",      "compute",
    "convert",         "add_check",
    "remove_check",    "add_sign_off",
    "set_certificate", "add_view",
    "remove_view",     "add_collection",
    "rename_choice",   "retire_choice",
    "set_length",      "give_right",
    "take_right",      "set_step",
    "remove_step",     "set_first_state",
    "publish_view",    "add_form",
    "change_form",     "remove_form",
    "require",         "make_optional",
    "colour_choice",   "close_collection",
    "close_contract",  "remove_collection",
    "set_time_zone"};

}  // namespace design
