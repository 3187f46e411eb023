// SPDX-License-Identifier: Apache-2.0
// The credential of a declared certificate: an SD-JWT VC that contains a proof of the ledger.
//
// All of its claims follow from the proof, so the ledger need not store it, and a site can sign it
// again.  clients/js/src/record_credential.js writes the claims again and compares them.
#pragma once
#include <string>

#include "certificates/publication.hpp"

namespace certificates {

std::string name_status_list(const Site& site);
/// Returns the first second after the last day of a certificate's record, if it has such a day.
std::optional<std::int64_t> find_expiry(const base::Json& issued,
                                        const registers::Register& declaring);

/// Returns whether one request for a proof can name all sources.  clients/js/src/linked_rows.js
/// applies the same limits before a certificate is issued.
bool fits_one_proof(const ShownContent& content, bool has_parts);

/// Signs with the wallet of the publication.  `content` is what `issued` shows of `records`.
/// Throws RefusedError if a record is not final, or if the node has no proof.
std::string sign_record_credential(const Publication& publication, const Site& site,
                                   const client::ListedRecord& issued, const ShownContent& content,
                                   const SourceRecords& records);

/// Returns whether a credential has the present address and name of its site, and one of these
/// keys.
bool is_current_credential(const std::string& credential, const Site& site,
                           const std::set<std::string>& signers);

}  // namespace certificates
