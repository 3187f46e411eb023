// SPDX-License-Identifier: Apache-2.0
// The edit that gives a collection a certificate, and the edits that a certificate forbids.  All
// throw tables::ImportError.
#pragma once
#include <string>

#include "design/edit.hpp"
#include "design/edited_collection.hpp"

namespace design {

/// Adds the certificate, or replaces it.
void apply_change(EditedCollection& edited, const SetCertificate& change);
/// Refuses if a certificate of any collection shows or tests this member.
void require_no_certified_use(const EditedCollection& edited, const std::string& member);
void require_no_certificate(const EditedCollection& edited);

}  // namespace design
