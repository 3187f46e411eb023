// SPDX-License-Identifier: Apache-2.0
// How commands use the agent of a wallet.  These functions throw std::system_error.
#pragma once
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "base/hash.hpp"
#include "jose/jws.hpp"

namespace wallet {

/// A wallet whose agent has answered.
struct UnlockedWallet {
    std::filesystem::path file;
    base::Hash file_hash;
    jose::PublicKey key;
    std::int64_t pid;
    std::chrono::seconds time_left;
};

/// Returns nullopt unless an agent of this user has the key that the file contains now.
std::optional<UnlockedWallet> find_unlocked_wallet(const std::filesystem::path& wallet_file);

/// Opens the wallet with its passphrase or PIN.  `reason` is a sentence for the user.
using OpenWithoutAgent = std::function<std::unique_ptr<jose::Signer>(const std::string& reason)>;

/// Returns a signer that asks the agent.  When the agent refuses a text or has ended, the signer
/// calls `open`, and uses its result from then on.  So a long command can outlast the agent.  Its
/// `sign` throws Error if the wallet then has another key.
std::unique_ptr<jose::Signer> make_agent_signer(UnlockedWallet wallet, OpenWithoutAgent open);

/// Removes the socket, and waits until the agent has dropped the key.  Returns false if no agent
/// was running.
bool lock_wallet(const std::filesystem::path& wallet_file);

}  // namespace wallet
