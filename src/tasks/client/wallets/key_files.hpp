// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "client/wallets/passphrases.hpp"
#include "client/wallets/wallet_location.hpp"
#include "jose/data_keys.hpp"
#include "jose/jws.hpp"

namespace client {

// For the node and the commands that manage keys.  Other commands need only `open_wallet`.

inline constexpr const char* kDataKeysFile = "private.jwe";
inline constexpr const char* kPreviousKeyFile = "previous.jwe";
inline constexpr std::string_view kRecoverySuffix = ".recovery.jwe";

/// Returns the file in which a recovery code finds the passphrase of this key file.
std::filesystem::path recovery_path(const std::filesystem::path& key_file);

/// Returns `wallet_path`.  Throws UsageError if the wallet does not exist.
std::string find_wallet_file(const WalletLocation& location);
/// Creates the data directory and returns `wallet_path`.  Throws UsageError if the wallet exists.
std::string prepare_wallet_file(const WalletLocation& location);

struct UnlockedKey {
    std::unique_ptr<jose::Signer> signer;
    Passphrase passphrase;  // null if the key is in an HSM
};

/// A command fails if its HSM does not work.  A node starts all the same, and connects later.
enum class KeyUser { command, node };

/// Opens a wallet file, with its passphrase or with the PIN of its HSM.  Throws RefusedError.
/// It never uses an agent.  `known` is the passphrase if the user has entered it before.
UnlockedKey unlock_key(const WalletLocation& location, const std::string& path,
                       KeyUser user = KeyUser::command, const Passphrase& known = nullptr);

/// Creates the wallet for a key in an HSM.  With `bits`, it first creates the key there.
std::unique_ptr<jose::Signer> create_hsm_wallet(const WalletLocation& location,
                                                const std::string& uri, std::optional<int> bits);

struct NodeKeys {
    std::unique_ptr<jose::Signer> signer;
    std::unique_ptr<jose::Signer> previous_signer;  // may be null
    std::shared_ptr<const jose::DataKeys> data_keys;
    Passphrase passphrase = {};  // of private.jwe; a node must not keep it
};

/// Opens wallet.jwe and private.jwe, and also previous.jwe if the node `votes`.  Creates
/// private.jwe at the first start.  If this file still has the passphrase of a wallet that was
/// replaced, it gets that of the new wallet.  `known` may be null.
NodeKeys open_node_keys(const WalletLocation& location, const std::string& previous_passphrase_file,
                        bool votes, const Passphrase& known);

}  // namespace client
