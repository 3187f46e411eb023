// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <expected>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "ledger/tokens/login_token.hpp"
#include "node/auth/wallet_changes.hpp"

namespace chain {
struct ValidBlock;
}

namespace node {

/// Issues, verifies and revokes the access tokens of a node.
///
/// `sessions.json` lists the payloads of the tokens that are valid, not of those that are revoked.
/// So if the file is lost or damaged, everyone must log in again, and no revoked token returns.
/// Each change is on the disk when its function returns.  Not thread-safe.
class AccessTokens {
  public:
    static constexpr std::size_t kPerWalletMax = 32;
    static constexpr std::size_t kTotalMax = 8'192;
    /// Single sign-on cannot use these, so managers and admins can always log in.
    static constexpr std::size_t kReservedForWallets = 512;
    using Filter = std::function<bool(const ledger::AccessClaims&)>;

    explicit AccessTokens(const std::string& home);

    /// Returns the signed token, or nullopt if there are kTotalMax tokens.  If the wallet has
    /// kPerWalletMax, its oldest token ends.  `height` is that of the tip.  The same claims give
    /// the same token.
    std::optional<std::string> issue(const ledger::AccessClaims& claims, base::Height height);
    /// Returns the payload of a valid token, or a sentence that says why it is not valid.
    std::expected<ledger::AccessClaims, std::string> verify(std::string_view token,
                                                            const ledger::LoginContext& context,
                                                            const chain::ValidBlock& tip);
    /// Returns the number of tokens that it has revoked.
    std::size_t revoke(const Filter& filter);

    /// Returns null if the token is expired or revoked.
    [[nodiscard]] const ledger::AccessClaims* find(const std::string& id, base::Time now) const;
    [[nodiscard]] std::vector<ledger::AccessClaims> list(base::Time now) const;
    const jose::PublicKey& public_key() { return signer().key(); }

  private:
    struct Entry {
        ledger::AccessClaims claims;
        base::Height checked;  // up to this block, the ledger has not ended the token
    };

    jose::Signer& signer();
    void make_space_for(const ledger::AccessClaims& claims);
    void load();
    void save() const;

    std::string key_path_;
    std::string list_path_;
    std::unique_ptr<jose::Signer> signer_;  // null until it is needed
    jose::Verifier verifier_;
    WalletChanges wallet_changes_;
    std::map<std::string, Entry> entries_;  // by `jti`
};

}  // namespace node
