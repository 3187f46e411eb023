// SPDX-License-Identifier: Apache-2.0
// What the page of `jotchain setup` may choose, and what it has chosen.
#pragma once
#include <string>
#include <utility>
#include <vector>

#include "base/json.hpp"
#include "setup/network_template.hpp"
#include "setup/new_network.hpp"

namespace setup {

/// The templates that the page offers, with their names.  The first is the default.
using TemplateOffers = std::vector<std::pair<std::string, NetworkTemplate>>;

/// With a name, the only offer is the template of the network.
TemplateOffers list_template_offers(const NewNetwork& network, const std::string& template_name);

/// Returns the name that an organisation's node gets if its wallet has none.
std::string name_node_of(const std::string& organisation);

/// Returns the answer to GET /setup.
base::Json describe_setup_choices(const NewNetwork& network, const TemplateOffers& offers);

/// Adds what the page has sent: {"name": NAME OF THE NETWORK, "token": WALLET TOKEN OF THE ADMIN},
/// "template": NAME unless there is only one offer, and optionally "closed": false and
/// "organisation": {"id", "name"}.  With the last, the token must be for its staff.  Throws
/// UsageError.
NewNetwork read_setup_request(NewNetwork network, const TemplateOffers& offers,
                              const std::string& body);

}  // namespace setup
