// SPDX-License-Identifier: Apache-2.0
// The only reader of descriptions (SPEC, "Description of a contract"), for all generations of the
// compiler.  Each function accepts any JSON.  Registers of a state come from catalog.hpp, which
// parses each version once.
#pragma once
#include <map>
#include <string>

#include "base/json.hpp"
#include "registers/register.hpp"

namespace lang {
struct Contract;
}  // namespace lang

namespace registers {

/// `contract` is the payload of its token, its record, or an item of `GET /v1/contracts`.
SharedRegister parse_register(const base::Json& contract);
/// A source without `contract` gives a register without a name.
SharedRegister parse_register(const lang::Contract& compiled);

/// Returns the description of one collection, or null, for a caller that stores it unread.
base::Json extract_table(const base::Json& contract, const std::string& collection);
/// Takes such a description.  The table has no labels.
Table parse_table(std::string name, const base::Json& entry);

/// These two use the spelling of a description, which the API has too.
Conditions parse_conditions(const base::Json& where);
base::Json write_conditions(const Conditions& conditions);

/// Returns the labels by their subjects, which are spelt as in SPEC, but not escaped.  It is for
/// the verifier of statements; all others find a label at what it names.
std::map<std::string, Labels> parse_labels(const base::Json& contract);

}  // namespace registers
