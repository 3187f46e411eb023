// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>

#include "base/json.hpp"
#include "engine/view.hpp"
#include "published/offer.hpp"
#include "registers/published_view.hpp"

namespace published {

/// A published view in the present version of the contract that owns its collection.
struct Publication : Offer {
    registers::PublishedView view;

    static std::optional<Publication> find(const ledger::State& state, const ViewName& wanted);

    /// Returns the stored or derived column of a step of `view`.
    [[nodiscard]] const registers::Column& find_column(const registers::TableColumn& step) const;
    /// Says why this node cannot show the view.  The sentence is not for strangers.
    [[nodiscard]] std::optional<std::string> find_obstacle(const engine::View& node) const;
    /// Returns a PublishedView of openapi/schemas.json.
    [[nodiscard]] base::Json describe(const engine::View& node) const;
};

}  // namespace published
