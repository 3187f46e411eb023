// SPDX-License-Identifier: Apache-2.0
// What the header of a column says about the things that its cells identify.
#pragma once
#include <string>

namespace design {

/// Returns the header as a name, without the words that mean an id.  That is `licence` for
/// `Licence no.` and `LicenceID`, and nothing for `No.`.
std::string find_header_subject(const std::string& header);
/// Whether `find_header_subject` removes a word.
bool has_id_word(const std::string& header);
/// Returns true for `Licence no.` and `Dog licences`, and for `Lizenz-Nr.` and `Lizenzen`.  Returns
/// false for `Licence fee`.  `table` is a label or a name.
bool names_table(const std::string& header, const std::string& table);

}  // namespace design
