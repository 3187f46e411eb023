// SPDX-License-Identifier: Apache-2.0
#include "node/auth/access_tokens.hpp"

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "base/no_space.hpp"
#include "chain/valid_block.hpp"
#include "jose/secret.hpp"
#include "os/whole_file.hpp"
#include "store/small_file.hpp"
#include "wallet/private_key.hpp"

namespace node {

using base::Json;
using ledger::AccessClaims;

namespace {

constexpr std::size_t kAccessFileBytesMax = 8 << 20;
/// A token ends if it was not used for more blocks, because other logins wait while they are read.
/// A leader cannot add that many in the lifetime of a token, even if it also uses the times of the
/// ten idle minutes before, and dates its blocks as far ahead as any network allows.
constexpr std::int64_t kUncheckedBlocksMax =
    chain::kBlocksPerSecondMax * (ledger::kLoginSecondsMax + 600 + 300);

/// Returns an empty text if the file cannot be read.
std::string read_access_file(const std::string& path) {
    try {
        return os::read_file(path, kAccessFileBytesMax).value_or("");
    } catch (const std::system_error&) {
        return {};
    }
}

bool can_sign(const AccessClaims& claims, const contract::RecordView& state,
              ledger::WalletCache& wallets) {
    const auto owner = wallets.find_by_key(state, claims.key);
    return owner != nullptr && !owner->revoked && owner->id == claims.wallet;
}

/// Returns whether the key could sign for the wallet in the tip and in all blocks above `checked`.
/// The earlier blocks count, so that restoring a revoked wallet does not restore its tokens.
bool has_stayed_active(const AccessClaims& claims, const chain::ValidBlock& tip,
                       base::Height checked, WalletChanges& changes) {
    ledger::WalletCache wallets;
    if (!can_sign(claims, tip.state, wallets) || checked < tip.first_height()) return false;
    if (tip.height().value - checked.value > kUncheckedBlocksMax) return false;
    if (checked >= tip.height()) return true;
    for (const auto height : changes.list_heights(claims.wallet, checked, tip)) {
        // Without the state of the block, its changes show whether it has ended the token.
        const auto state = tip.state_at(height);
        ledger::Overlay records{state ? &*state : &tip.state};
        if (!state) records.apply(tip.block_at(height).body->protocol_changes);
        if (!can_sign(claims, records, wallets)) return false;
    }
    return true;
}

}  // namespace

AccessTokens::AccessTokens(const std::string& home)
    : key_path_{home + "/sessions.key"}, list_path_{home + "/sessions.json"} {
    load();
}

/// Generating an RSA key takes longer than the rest of a start, and many nodes never need one.
jose::Signer& AccessTokens::signer() {
    if (signer_ != nullptr) return *signer_;
    const jose::Secret saved{read_access_file(key_path_)};
    if (auto key = jose::signer_from_der(saved.bytes)) return *(signer_ = std::move(*key));
    const jose::Secret created{wallet::generate_private_der(2'048)};
    // If the write fails, only this request fails.  The next one must not generate a key again.
    signer_ = jose::signer_from_der(created.bytes).value();
    base::write_if_space([&] { os::write_file(key_path_, created.bytes, 0600); });
    return *signer_;
}

void AccessTokens::make_space_for(const AccessClaims& claims) {
    std::erase_if(entries_, [&](const auto& entry) {
        return entry.second.claims.grant.exp <= claims.grant.iat;
    });
    std::vector<const AccessClaims*> own;
    for (const auto& [id, entry] : entries_)
        if (entry.claims.wallet == claims.wallet) own.push_back(&entry.claims);
    if (own.size() < kPerWalletMax) return;
    // A script that logs in for each request must not sign out its owner's browser.
    const auto* oldest = std::ranges::min(own, {}, [](const AccessClaims* token) {
        const auto& grant = token->grant;
        return std::pair{grant.has_scope("browser") || grant.has_scope("page"), grant.exp};
    });
    entries_.erase(entries_.find(oldest->id));
}

std::optional<std::string> AccessTokens::issue(const AccessClaims& claims, base::Height height) {
    auto token = jose::sign_token(signer(), jose::Typ::access,
                                  base::write_json(ledger::access_payload(claims)));
    if (entries_.contains(claims.id)) return token;
    make_space_for(claims);
    const auto reserved = claims.grant.has_scope("sign") ? kReservedForWallets : 0;
    if (entries_.size() + reserved >= kTotalMax) return std::nullopt;
    entries_.emplace(claims.id, Entry{claims, height});
    save();
    return token;
}

std::expected<AccessClaims, std::string> AccessTokens::verify(std::string_view token,
                                                              const ledger::LoginContext& context,
                                                              const chain::ValidBlock& tip) {
    using Reason = std::unexpected<std::string>;
    const auto parsed = ledger::parse_access_token(token, context);
    if (!parsed && parsed.fault() == base::Fault::token_expired)
        return Reason{"The access token has expired."};
    if (!parsed && parsed.fault() == base::Fault::wrong_network)
        return Reason{"The access token was issued for another address."};
    if (!parsed)
        return Reason{"This is neither an access token nor the current api.key, which changes at "
                      "each start of the node."};
    const auto& claims = parsed->claims;
    const auto entry = entries_.find(claims.id);
    if (entry == entries_.end() || entry->second.claims != claims ||
        !verifier_.verify(parsed->jws, public_key()))
        return Reason{"The access token was revoked, or this node has not issued it."};
    if (!has_stayed_active(claims, tip, entry->second.checked, wallet_changes_)) {
        entries_.erase(entry);
        save();
        return Reason{"The access token has ended, because its wallet was revoked or has a new "
                      "key, or because the node has caught up with many blocks."};
    }
    entry->second.checked = tip.height();
    wallet_changes_.forget_up_to({tip.height().value - kUncheckedBlocksMax});
    return claims;
}

std::size_t AccessTokens::revoke(const Filter& filter) {
    const auto count =
        std::erase_if(entries_, [&](const auto& entry) { return filter(entry.second.claims); });
    if (count > 0) save();
    return count;
}

const AccessClaims* AccessTokens::find(const std::string& id, base::Time now) const {
    const auto entry = entries_.find(id);
    if (entry == entries_.end() || entry->second.claims.grant.exp <= now) return nullptr;
    return &entry->second.claims;
}

std::vector<AccessClaims> AccessTokens::list(base::Time now) const {
    std::vector<AccessClaims> all;
    for (const auto& [id, entry] : entries_)
        if (now < entry.claims.grant.exp) all.push_back(entry.claims);
    return all;
}

void AccessTokens::load() {
    const auto saved = base::parse_json(read_access_file(list_path_));
    if (!saved || saved->array() == nullptr) return;
    for (const Json& item : *saved->array()) {
        if (!base::has_members(item, {"height", "payload"})) continue;
        const auto claims = ledger::read_access_payload(*item.find("payload"));
        const auto* height = item.find("height")->integer();
        if (claims && height != nullptr) entries_.emplace(claims->id, Entry{*claims, {*height}});
    }
}

void AccessTokens::save() const {
    Json::Array items;
    for (const auto& [id, entry] : entries_)
        if (!entry.claims.grant.has_scope("page"))  // a browser session ends with the node
            items.push_back(Json::object({{"height", entry.checked.value},
                                          {"payload", ledger::access_payload(entry.claims)}}));
    try {
        store::write_small_file(list_path_, base::write_json(std::move(items)) + '\n');
    } catch (const std::system_error&) {
        // The old list must not remain, because it may have revoked tokens.
        std::filesystem::remove(list_path_);
    }
}

}  // namespace node
