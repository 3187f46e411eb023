// SPDX-License-Identifier: Apache-2.0
// Lets the erasure of a person reach the saved filters that have the person's values.
//
// The value of a filter is a copy.  Its *original* is a private value of a record that equals it.
// The copy stays while the register keeps the original, also in a history, and the owner of the
// view may read it.  After that, it needs another original, or it is forgotten.  The name of the
// view goes with it, because people name a view after what it looks for.
//
// A choice, a truth value and zero are no secret, and a limit that no record has is nobody's value.
// These have no original.
#pragma once
#include <vector>

#include "api/records/queries.hpp"
#include "engine/view.hpp"
#include "own_views/saved_view.hpp"

namespace own_views {

/// Gives the values of a new view their originals.  `earlier` are those of the view that it
/// replaces.
void find_originals(SavedView& view, const std::vector<FilterValue>& earlier, api::Queries& queries,
                    const engine::View& node);

/// Says whether `follow_erasures` would change anything without an asker.  It needs no read model.
bool has_lost_originals(const SavedViews& views, const engine::View& node);
/// Replaces lost originals, or forgets their copies.  Removes the views of revoked wallets.
/// If a query throws, each view is either done or unchanged.
/// Which records a `read` right opens can change with each block and each day, so that is checked
/// only for the views of `asker`, before she sees them.
void follow_erasures(SavedViews& views, api::Queries& queries, const engine::View& node,
                     const std::optional<base::WalletId>& asker);

}  // namespace own_views
