// SPDX-License-Identifier: Apache-2.0
#include "engine/peers/peer_wallets.hpp"

#include <algorithm>
#include <utility>

#include "engine/consensus/clock_guard.hpp"

namespace engine {

namespace {

/// A peer whose clock is wrong by less than this accepts our token at all times.
constexpr std::int64_t kClockMarginSeconds = 90 * 60;
constexpr std::int64_t kRenewSeconds = 10 * 60;
static_assert(kRenewSeconds < kJumpSecondsMax);

}  // namespace

base::RuleResult<void> PeerWallets::receive(wire::PeerId id, std::string_view token,
                                            const base::NetworkId& network) {
    auto& peer = peers_.at(id);
    auto parsed = ledger::parse_link_token(token, network, peer.tls_key);
    if (!parsed) return parsed.error();
    peer.token = std::move(*parsed);
    peer.is_verified = false;
    return {};
}

base::Result<bool> PeerWallets::update(wire::PeerId id, const ledger::State& state, base::Time now,
                                       ledger::ValidationCache& cache) {
    auto& peer = peers_.at(id);
    if (!peer.token) return std::exchange(peer.wallet, std::nullopt).has_value();
    const auto signer = cache.wallets.find_by_key(state, peer.token->jws.kid);
    peer.is_revoked = signer != nullptr && signer->revoked;
    std::optional<base::WalletId> wallet;
    if (signer != nullptr && !signer->revoked && peer.token->is_valid_at(now)) {
        if (!peer.is_verified && !cache.verifier.verify(peer.token->jws, signer->key))
            return base::Fault::bad_signature;
        peer.is_verified = true;
        wallet = signer->id;
        attested_ = std::max(attested_, {peer.token->iat.seconds + kClockMarginSeconds});
    }
    if (is_closed_ && signer == nullptr && peer.wallet && peer.is_verified) {
        peer.replaced_at = peer.replaced_at.value_or(now);
        const auto owner = ledger::find_wallet(state, *peer.wallet);
        if (owner && !owner->revoked &&
            now.seconds < peer.replaced_at->seconds + kReplacedKeySeconds)
            wallet = peer.wallet;
    } else {
        peer.replaced_at.reset();
    }
    return std::exchange(peer.wallet, wallet) != wallet;
}

std::optional<std::string> LinkSigner::renew(base::Time now) {
    if (iat_) {
        const auto age = now.seconds - iat_->seconds;
        if (age >= kClockMarginSeconds && age < kClockMarginSeconds + kRenewSeconds)
            return std::nullopt;
    }
    iat_ = {now.seconds - kClockMarginSeconds};
    const base::Time exp{iat_->seconds + ledger::kLinkLifetimeMax};
    return jose::sign_token(key_, jose::Typ::link,
                            ledger::link_payload(network_, tls_key_, *iat_, exp));
}

}  // namespace engine
