// SPDX-License-Identifier: Apache-2.0
// Finds what an erasure would publish or destroy by the way.  These guards read private values, so
// the loop must not call them.
#pragma once
#include <functional>
#include <optional>

#include "api/admission/doubts.hpp"
#include "api/records/queries.hpp"
#include "api/request.hpp"
#include "engine/view.hpp"

namespace api {

/// Waits for the answer of the read model.
using AskReadModel = std::function<Response(const Caller&, Query)>;

/// Whose rights decide which values a guard may compare.
struct GuardReader {
    Caller caller;
    std::optional<base::WalletId> person;  // see ReadRights
    AskReadModel ask;
};

/// If this returns false, `find_erasure_doubts` finds none.
bool may_have_erasure_doubts(const base::Json::Array& actions);

/// `receipt` is that of the actions after the tip.  Without `reader`, no value is compared.
Doubts find_erasure_doubts(const base::Json::Array& actions, const ledger::Receipt& receipt,
                           const engine::View& view, const std::optional<GuardReader>& reader);

}  // namespace api
