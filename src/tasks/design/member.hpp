// SPDX-License-Identifier: Apache-2.0
// A member of a collection, and its text in a source.
#pragma once
#include <cstddef>
#include <string>
#include <vector>

#include "registers/types/kind.hpp"

namespace design {

using registers::Kind;

struct Member {
    std::string name = {};
    std::string label = {};
    Kind kind = Kind::string;
    std::size_t characters = 200;  // of a string, at most
    std::size_t decimals = 2;
    std::vector<std::string> choices = {};
    std::string target = {};  // the collection of a ref
    bool is_key = false;
    bool is_optional = false;
    bool is_private = false;
    bool is_for_owner = false;  // `ref(owner)`
    std::string readers = {};   // of a private member, such as `(owner, buyer)`
    std::string default_literal = {};
    std::string pattern = {};  // of a number
    // Only a computed member has these.
    std::string formula = {};
    Kind result = Kind::integer;
    bool declares_result = false;  // its formula alone would give it other decimals
    bool is_derived = false;
};

/// Returns the type without `private`.
std::string write_member_type(const Member& member);
/// Returns a value, which is spelt as in the ledger, as a literal of the type of the member.
/// Throws tables::ImportError if it has another type.
std::string write_literal(const Member& member, const std::string& value);
/// Returns the declaration of a computed member up to the end of its formula.
std::string write_computed(const Member& member);
/// Returns the declaration with its `;`.
std::string write_member(const Member& member);
/// Returns `Due date` for `due_date`.
std::string write_plain_label(std::string name);
/// Returns ` label "…"`, or nothing if the name says the same.
std::string write_label(const std::string& name, const std::string& label);

}  // namespace design
