// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "ledger/apply.hpp"
#include "ledger/tokens/link_token.hpp"
#include "wire/swarm.hpp"

namespace engine {

/// Which peers are members.  A member has sent a link token that is valid now, and was signed with
/// the current key of a wallet that is not revoked.  All other peers are strangers.
///
/// An unknown key and a wrong time are no faults: the registration may be in a block that this node
/// lacks, and clocks differ.  So the token is kept, and `update` looks at it again.
class PeerWallets {
  public:
    /// In a closed network, a member whose key is replaced keeps its connection for this time.  Its
    /// node would otherwise never see the block with the new key.
    static constexpr std::int64_t kReplacedKeySeconds = 20;
    void close() { is_closed_ = true; }

    void add_peer(wire::PeerId peer, const base::Hash& tls_key) { peers_[peer] = {tls_key}; }
    void remove_peer(wire::PeerId peer) { peers_.erase(peer); }

    /// Refuses a token that no honest peer sends.  Call `update` afterwards.
    base::RuleResult<void> receive(wire::PeerId peer, std::string_view token,
                                   const base::NetworkId& network);
    /// Returns true if the result of `wallet_of` has changed.  Refuses with `bad_signature`.
    base::Result<bool> update(wire::PeerId peer, const ledger::State& state, base::Time now,
                              ledger::ValidationCache& cache);
    /// Returns nullopt for a stranger.
    [[nodiscard]] std::optional<base::WalletId> wallet_of(wire::PeerId peer) const {
        return peers_.at(peer).wallet;
    }
    /// Returns true if the token of the peer names the key of a revoked wallet.
    [[nodiscard]] bool is_revoked(wire::PeerId peer) const { return peers_.at(peer).is_revoked; }
    /// Makes the peer a stranger at the next `update`.
    void remove_token(wire::PeerId peer) { peers_.at(peer).token.reset(); }
    /// The key with which a member has proved its wallet.
    [[nodiscard]] const base::KeyId& key_of(wire::PeerId peer) const {
        return peers_.at(peer).token->jws.kid;
    }
    /// The latest time at which a member has signed its token, by its own clock.
    [[nodiscard]] base::Time attested() const { return attested_; }

  private:
    struct Peer {
        base::Hash tls_key{};
        std::optional<ledger::LinkToken> token = {};
        bool is_verified = false;
        std::optional<base::WalletId> wallet = {};
        bool is_revoked = false;
        std::optional<base::Time> replaced_at = {};
    };
    std::map<wire::PeerId, Peer> peers_;
    base::Time attested_;
    bool is_closed_ = false;
};

/// Signs the link tokens of this node.
class LinkSigner {
  public:
    LinkSigner(jose::Signer& key, const base::NetworkId& network, const base::Hash& tls_key)
        : key_{key}, network_{network}, tls_key_{tls_key} {}

    /// Returns a new token every ten minutes, and if the clock was set back.  Peers learn from it
    /// what our clock shows (ClockGuard).
    std::optional<std::string> renew(base::Time now);

  private:
    jose::Signer& key_;
    base::NetworkId network_;
    base::Hash tls_key_;
    std::optional<base::Time> iat_;  // of the last token
};

}  // namespace engine
