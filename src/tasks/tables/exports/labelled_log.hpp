// SPDX-License-Identifier: Apache-2.0
// The change log for clerks, with labels, titles and names in place of the identifiers.
//
// The client sends the words that it shows on the screen.  So the translations of the web
// application, and the labels that it derives for actions and templates, exist only there.
#pragma once
#include <memory>

#include "base/json.hpp"
#include "client/node.hpp"
#include "tables/exports/log_sheet.hpp"

namespace tables {

/// `wording` is a `LogWording` of the API.  Throws UsageError if it is not valid, and otherwise as
/// the requests of the node do.
std::unique_ptr<LogWording> make_labelled_wording(const client::Node& node,
                                                  const base::Json& wording);

}  // namespace tables
