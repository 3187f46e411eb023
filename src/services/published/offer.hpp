// SPDX-License-Identifier: Apache-2.0
// An *offer* is a view or a form that a contract declares for strangers.  A person switches it on
// for this node.  The node keeps that decision beside its acceptances of reading rights.
#pragma once
#include <cstdint>
#include <optional>
#include <string>

#include "base/json.hpp"
#include "engine/view.hpp"
#include "private_data/acceptances.hpp"
#include "registers/register.hpp"

namespace published {

struct ViewName {
    std::string collection;
    std::string view;

    [[nodiscard]] std::string path() const;
};

/// Returns the name of its switch in private_data::Acceptances.
std::string name_decision(const ViewName& name);

/// A restore gives each decision this token, which no version of a contract has.
inline constexpr const char* kRestoredToken = "restored";

/// Returns the decision that has switched the view on.  That of an admin ends when the node joins
/// another organisation than the admin's.
std::optional<private_data::Acceptance> find_decision(const engine::View& node,
                                                      const ViewName& name);

/// `outdated` is off, because the offer was switched on before a related change or a restore.
enum class State : std::uint8_t { off, outdated, on };

struct Offer {
    /// The present version of the contract that owns the collection.
    registers::SharedRegister contract;
    ViewName name;

    [[nodiscard]] State find_state(const engine::View& node) const;
    /// Returns the members that views and forms have in common in the API.
    [[nodiscard]] base::Json describe_switch(const engine::View& node) const;
    /// Waits for the disk, and returns false if it fails.
    [[nodiscard]] bool save_switch(const engine::View& node, const std::string& wallet,
                                   bool is_on) const;
};

/// Says why this node can serve no offer at all.  The sentence is not for strangers.
std::optional<std::string> find_node_obstacle(const engine::View& node);

/// Whether the view was switched on for any version.  It reads no contract, so it is cheap, and
/// takes as long for a view that is off as for one that does not exist.
bool may_be_on(const engine::View& node, const ViewName& name);

/// Leaves the published views and the check page off until a manager decides again.  Call it before
/// the API opens. Throws std::system_error if the disk fails.
void suspend_views(const std::string& home);

}  // namespace published
