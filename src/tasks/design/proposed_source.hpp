// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "design/names.hpp"
#include "design/proposal.hpp"

namespace design {

/// Texts of the file appear only as string literals, never in a comment.
std::string write_source(const Proposal& proposal, const Choices& choices);
/// Appends the tables of the proposal to a source, and notes it if the user has declined a history.
std::string append_tables(std::string source, const Proposal& proposal, const Choices& choices);
std::string write_collection(const ProposedSheet& sheet, const Choices& choices);

/// These throw tables::ImportError if a source cannot have the choice.
void check_role(const std::string& role);
void check_roles(const Choices& choices);
void check_sign_off(const SignOffChoices& sign_off);

std::string name_sign_off(const SignOffChoices& sign_off, Names& names);
/// Returns the declaration with its `;`.
std::string write_sign_off(const std::string& name, const SignOffChoices& sign_off);

}  // namespace design
