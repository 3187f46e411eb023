// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "base/json.hpp"
#include "client/node.hpp"
#include "tables/import_row.hpp"

namespace tables {

/// Returns the transaction when it is final.  Throws as client::wait_until_final does.
base::Json wait_for_final_transaction(const client::Node& node, const std::string& id, int seconds);

/// Waits until each of the rows that has a receipt is final, and corrects its height.  If it throws
/// because a transaction has failed after all, the rows that are not final lose their receipts.
void wait_for_final_rows(const client::Node& node, const RowList& rows, int seconds);

}  // namespace tables
