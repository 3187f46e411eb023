// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

namespace client {

/// Options that many commands share.
struct CommonOptions {
    std::string home;             // data directory of the node
    std::string wallet;           // name of a key file in `home` without .jwe; empty: "wallet"
    std::string passphrase_file;  // empty: $JOTCHAIN_PASSPHRASE, or a prompt
    std::string node_url;         // empty: $JOTCHAIN_NODE, or the node of `home`
    bool json = false;            // print JSON instead of text
    bool force = false;           // submit actions although the network may stop after them
};

}  // namespace client
