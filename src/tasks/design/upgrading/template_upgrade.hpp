// SPDX-License-Identifier: Apache-2.0
// Gives a register the next version of its template.
//
// The source is compared with the earlier version, statement by statement.  What the web
// application can have added goes into the new version: tables, columns, choices, checks, rights,
// views, forms, certificates and labels.  Any other difference stops the upgrade, because only its
// author knows what it means in the new version.
#pragma once
#include <string>

namespace design {

/// Returns the new source, with the version of the old one.  Throws tables::ImportError.
std::string upgrade_template(const std::string& source);

}  // namespace design
