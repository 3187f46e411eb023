// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <string>

#include "engine/event.hpp"
#include "store/data_dir.hpp"

namespace node {

/// Writes the pending transactions to `pending.txt`, in the order of their arrival.  The node has
/// accepted them, so they must not be lost when it stops.  Lost transactions that were never in a
/// block follow, each after the word `lost`, so that the node reports them again.
void save_pending(const store::DataDir& dir, const engine::View& view);

/// Empties `pending.txt`, and calls `on_transaction` for each transaction that it contained.
void load_pending(const store::DataDir& dir,
                  const std::function<void(engine::TransactionRestored)>& on_transaction);

}  // namespace node
