// SPDX-License-Identifier: Apache-2.0
// Finds the values that a retirement or a new version of a contract would leave behind.
#pragma once
#include "api/admission/doubts.hpp"
#include "engine/view.hpp"

namespace api {

/// Whether the actions make, propose or approve such a change.  They need not be valid.
bool changes_contract(const base::Json::Array& actions, const engine::View& view);

/// It can read whole tables, so the loop must not call it.
Doubts find_contract_doubts(const base::Json::Array& actions, const engine::View& view);

}  // namespace api
