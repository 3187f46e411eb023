// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

namespace client {

/// Where the files of a wallet and its passphrase are.
struct WalletLocation {
    std::string home;                  // the data directory
    std::string wallet = {};           // name of a key file in `home` without .jwe; empty: "wallet"
    std::string passphrase_file = {};  // empty: $JOTCHAIN_PASSPHRASE, or a prompt
};

}  // namespace client
