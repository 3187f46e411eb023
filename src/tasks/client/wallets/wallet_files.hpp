// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include "base/id.hpp"
#include "client/clock.hpp"
#include "client/wallets/wallet_location.hpp"
#include "jose/jws.hpp"
#include "store/data_dir.hpp"

namespace client {

// The encrypted key files in a data directory.

/// `DIR/wallet.jwe`, or `DIR/NAME.jwe` if the location names a wallet.
std::string wallet_path(const WalletLocation& location);

/// Returns the name that `wallet new --name` gave the wallet, or an empty string.  A file beside
/// the key file contains it.
std::string wallet_name(const WalletLocation& location);
void save_wallet_name(const WalletLocation& location, const std::string& name);

/// What shows that the user agrees to a signature.
enum class Consent {
    unlocked_wallet,  // an earlier `jotchain wallet unlock` is enough
    passphrase,       // the user must give the passphrase or the PIN to this command
};

/// Returns a signer for the wallet at `wallet_path`.  It uses the agent of an unlocked wallet if
/// `consent` allows that.  Otherwise, it needs the passphrase or the PIN, may ask on the terminal,
/// and takes half a second.  `sign` does the same if the agent has ended or refuses the text
/// (wallet/agent/signing_policy.hpp).  Both throw UsageError and RefusedError.
std::unique_ptr<jose::Signer> open_wallet(const WalletLocation& location,
                                          Consent consent = Consent::unlocked_wallet);
/// Returns the wallet files that may have an agent: that of --wallet, or else those of the data
/// directory.  Throws UsageError if the wallet or the directory does not exist.
std::vector<std::filesystem::path> list_wallets_with_agent(const WalletLocation& location);

/// Writes to votes.json that this new key, which is in wallet.jwe, has never voted.
///
/// A witness whose last vote is not known waits for a final block before it votes.  If all first
/// witnesses of a network did that, no block would ever become final.
void save_unused_key(const std::string& home, const base::KeyId& key);
/// Does the same for a caller that has locked the data directory.
void save_unused_key(const store::DataDir& dir, const base::KeyId& key);
/// Returns true after `save_unused_key`, until the key has voted.
bool is_unused_key(const std::string& home, const base::KeyId& key);

/// Throws UsageError if no wallet and no network can have this name.
void check_name(const std::string& name);

/// {"id", "jwk", "pem"} of a public key, for --json.
base::Json key_document(const jose::PublicKey& key);

/// Returns a wallet token: with it, an admin can register the key in the network under this name.
/// A token without a network is valid only in block 2, so only `network create` takes it.  A token
/// with `new_key_of` can only replace the key of that wallet.
std::string sign_wallet_token(jose::Signer& signer, const std::string& name,
                              const base::NetworkId* network,
                              const base::WalletId* new_key_of = nullptr, base::Time time = now());
/// Returns the payload of such a token.
std::string make_wallet_payload(const jose::PublicKey& key, const std::string& name,
                                const base::NetworkId* network,
                                const base::WalletId* new_key_of = nullptr,
                                base::Time time = now());
/// Throws UsageError if the text is not the id of a wallet.
base::WalletId parse_wallet_id(const std::string& text);
/// Reads a wallet token from a file.  Throws UsageError if the file does not contain a token.
std::string read_wallet_token(const std::string& file);

}  // namespace client
