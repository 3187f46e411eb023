// SPDX-License-Identifier: Apache-2.0
// The time zone in a source.  registers/time_zone.hpp describes its declaration.
#pragma once
#include <string>

#include "lang/syntax.hpp"

namespace design {

/// Returns the declaration for a new contract with this table, with a blank line before it.  It is
/// empty unless the user's zone is that of a place: servers and some browsers only claim UTC.
std::string propose_time_zone(const std::string& table, const std::string& own_zone);

/// Returns an empty text if the source declares none.
std::string read_declared_zone(const lang::File& file);
/// Returns the source with this zone, or with none if it is empty.  Throws tables::ImportError.
std::string declare_time_zone(const std::string& source, const std::string& zone);

}  // namespace design
