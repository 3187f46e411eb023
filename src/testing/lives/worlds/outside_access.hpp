// SPDX-License-Identifier: Apache-2.0
// Opens a world to strangers and to programs.  Neither may read more than kPartialUser, so the same
// hidden values test all three.
#pragma once
#include <string>

#include "lives/world.hpp"

namespace lives {

/// Switches on the view `shown`, which has the rows and some private columns of the inspector.  The
/// view `declared` has hidden values, and stays off.  The form `apply` asks for the key,
/// `person`, the maker of the tool, and a file.
void publish_views(const World& world);

struct AccountKeys {
    std::string cashier = {};  // has the roles of kPartialUser
    std::string clerk = {};    // reads as much, but may write all columns
};

/// This gives the node an organisation if it has none.
AccountKeys add_accounts(const World& world);

}  // namespace lives
