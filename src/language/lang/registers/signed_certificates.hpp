// SPDX-License-Identifier: Apache-2.0
// Lets a sign-off cover what the certificate of its record shows, from generation 4 on.
//
// A lock cannot protect the members of another record.  So `sign` notes a hash of each value that
// the certificate shows through a `ref`, in the index under the SHA-256 of COLLECTION.SIGN_OFF?KEY.
// `certify` refuses other values.  It cannot read the hash `shows` that its caller gives, so it
// also stores those of the public values as `signed`, which verifiers compare with the certificate.
#pragma once
#include <string>

#include "lang/registers/source_writer.hpp"

namespace lang {

// The statements use the record `_stored`.  There are none if the collection needs none.

/// Writes the statements for `sign`.
void write_signed_values_note(const Collection& collection, const SignOff& sign_off,
                              const File& file, SourceWriter& out);
/// Returns the statements for `certify`, which follow the write of the certificate's record.
std::string write_signed_values_check(const Collection& collection, const File& file);

}  // namespace lang
