// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "client/node.hpp"
#include "jose/jws.hpp"

namespace programs {

/// Signs in to the web page of the node.  Then shows each transaction or certificate
/// of the page, and signs it if the user agrees.  Returns when the session ends, stdin is closed,
/// or the user presses Control-C.  Writes a temporary file to `home` if it opens a browser.
void run_browser_login(jose::Signer& signer, const client::Node& node, const std::string& home,
                       bool opens_browser);

}  // namespace programs
