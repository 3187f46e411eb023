// SPDX-License-Identifier: Apache-2.0
// A contract declares a published view, and a person switches it on for this node and for one
// version of the contract.  The node keeps that decision beside its acceptances of reading rights.
#pragma once
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "engine/view.hpp"
#include "registers/published_view.hpp"

namespace published {

struct ViewName {
    std::string collection;
    std::string view;

    [[nodiscard]] std::string path() const;
};

/// `outdated` is off, because the view was switched on for another version or before a restore.
enum class State : std::uint8_t { off, outdated, on };

/// A published view in the present version of the contract that owns its collection.
struct Publication {
    std::shared_ptr<const base::Json> contract;  // its record
    registers::PublishedView view;

    static std::vector<Publication> list(const ledger::State& state);
    static std::optional<Publication> find(const ledger::State& state, const ViewName& name);

    [[nodiscard]] ViewName name() const { return {view.collection, view.name}; }
    [[nodiscard]] std::string token() const;
    [[nodiscard]] std::int64_t version() const;
    [[nodiscard]] State find_state(const engine::View& node) const;
    /// Says why this node cannot show the view.  The sentence is not for strangers.
    [[nodiscard]] std::optional<std::string> find_obstacle(const engine::View& node) const;
    /// Returns a PublishedView of openapi/schemas.json.
    [[nodiscard]] base::Json describe(const engine::View& node) const;
    /// Waits for the disk, and returns false if it fails.
    [[nodiscard]] bool save_switch(const engine::View& node, const std::string& wallet,
                                   bool is_on) const;
};

/// Whether the view was switched on for any version.  It reads no contract, so it is cheap, and
/// takes as long for a view that is off as for one that does not exist.
bool may_be_on(const engine::View& node, const ViewName& name);

/// Leaves the published views off until a manager decides again.  Call it before the API opens.
/// Throws std::system_error if the disk fails.
void suspend_views(const std::string& home);

}  // namespace published
