// SPDX-License-Identifier: Apache-2.0
// The link with which a network invites organisations, or an organisation a further server.  It has
// no secret and gives no rights.
#pragma once
#include <string>

#include "base/id.hpp"

namespace setup {

struct Invitation {
    std::string url;  // of a node; it has a path if a proxy serves the node under one
    base::NetworkId network;
    std::string organisation = {};  // that gets a further server; empty for a new organisation
};

/// Returns URL/#welcome/organisation/NETWORK, and then /ORGANISATION if there is one.
std::string write_invitation(const Invitation& invitation);
/// Reads a link as a mail program has left it.  Throws UsageError.
Invitation parse_invitation(const std::string& text);

/// Says why the link to the page of `jotchain setup` is a secret.  `invitation` may be empty.
std::string warn_of_setup_link(const std::string& invitation);

/// What a node tells those who are not members yet.
struct Welcome {
    std::string name;               // of the network
    int key_bits = 0;               // the size for a new key
    std::string peer_address = {};  // HOST:PORT; may be empty
};

/// Throws RefusedError if the node belongs to another one, and
/// http::ConnectionError if it does not answer.
Welcome request_welcome(const Invitation& invitation);

/// Like `request_welcome`, but also tries whether this machine could connect as a peer.  Throws
/// RefusedError, which says what the firewall must allow.
Welcome try_invitation(const Invitation& invitation);

}  // namespace setup
