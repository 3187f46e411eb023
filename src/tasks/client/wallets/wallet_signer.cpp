// SPDX-License-Identifier: Apache-2.0
#include "client/wallets/wallet_signer.hpp"

#include <optional>
#include <utility>

#include "client/errors.hpp"
#include "client/wallets/key_files.hpp"
#include "log/notes.hpp"
#include "wallet/agent/agent_client.hpp"

namespace client {

WalletSigner::WalletSigner(WalletLocation location, Consent consent)
    : location_{std::move(location)}, signer_{open(consent)}, key_{signer_->key()} {}

std::unique_ptr<jose::Signer> WalletSigner::open(Consent consent) {
    const auto path = find_wallet_file(location_);
    auto unlocked =
        consent == Consent::unlocked_wallet ? wallet::find_unlocked_wallet(path) : std::nullopt;
    has_unused_passphrase_ = !unlocked;
    if (!unlocked) return unlock_key(location_, path).signer;
    return wallet::make_agent_signer(std::move(*unlocked), [this, path](const auto& reason) {
        logging::write_note("note: " + reason);
        return unlock_key(location_, path).signer;
    });
}

std::string WalletSigner::sign(std::string_view text) {
    if (!signer_) {
        auto opened = open(Consent::passphrase);
        if (opened->key() != key_)
            throw RefusedError{wallet_path(location_) +
                               " was replaced while this command was running. Run it again."};
        signer_ = std::move(opened);
    }
    has_unused_passphrase_ = false;
    return signer_->sign(text);
}

void WalletSigner::require_passphrase() {
    // An HSM checks no PIN while the process has another session.
    if (!has_unused_passphrase_) signer_.reset();
}

}  // namespace client
