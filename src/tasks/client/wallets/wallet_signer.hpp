// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <memory>
#include <string>
#include <string_view>

#include "client/wallets/wallet_files.hpp"
#include "client/wallets/wallet_location.hpp"
#include "jose/jws.hpp"

namespace client {

/// What `open_wallet` returns.  It knows its file, so it can ask for the passphrase later.
class WalletSigner final : public jose::Signer {
  public:
    WalletSigner(WalletLocation location, Consent consent);

    [[nodiscard]] const jose::PublicKey& key() const override { return key_; }
    std::string sign(std::string_view text) override;

    /// The next signature needs the passphrase or the PIN, unless the user has given it since the
    /// last one.
    void require_passphrase();

  private:
    std::unique_ptr<jose::Signer> open(Consent consent);

    WalletLocation location_;
    bool has_unused_passphrase_ = false;
    std::unique_ptr<jose::Signer> signer_;  // null: the next signature opens the wallet again
    jose::PublicKey key_;
};

}  // namespace client
