// SPDX-License-Identifier: Apache-2.0
#include "private_data/readers.hpp"

#include <algorithm>

#include "jose/value_jwe.hpp"

namespace private_data {

using base::Json;

namespace {

constexpr std::int64_t kHour = 60 * 60;
constexpr std::size_t kReaderTokenBytesMax = 1'536;
static_assert(wire::kPrivateItemsMax * (kReaderTokenBytesMax + 8) <= wire::kLinesBytesMax);

}  // namespace

std::string reader_payload(const base::NetworkId& network, const Json& jwk, base::Time now) {
    const auto iat = now.seconds - kHour;  // the clocks of peers may be behind
    return base::write_json(Json::object(
        {{"aud", network.hex()}, {"exp", iat + kReaderLifetimeMax}, {"iat", iat}, {"jwk", jwk}}));
}

wire::ReaderId reader_id(const base::KeyId& signer, const Json& jwk) {
    return {base::sha256_of({base::view(signer.hash), base::write_json(jwk)})};
}

std::optional<Readers::Token> Readers::parse(const std::string& text) {
    if (text.size() > kReaderTokenBytesMax) return std::nullopt;
    auto jws = jose::parse_jws(text, jose::Typ::reader);
    if (!jws) return std::nullopt;
    const auto payload = base::parse_json(jws->payload);
    if (!payload || !base::has_members(*payload, {"aud", "exp", "iat", "jwk"})) return std::nullopt;
    const auto* iat = payload->find("iat")->integer();
    const auto* exp = payload->find("exp")->integer();
    if (!iat || !exp || *exp - *iat > kReaderLifetimeMax ||
        !jose::is_agreement_jwk(*payload->find("jwk")))
        return std::nullopt;
    return Token{std::move(*jws), *payload, *iat, *exp};
}

Readers::Readers(Store& store) : store_{store} {
    for (const auto& item : store.items().find_group(token_key({})))
        if (auto token = parse(store.read(item).value_or(""))) put(std::move(*token));
}

void Readers::add(const std::string& text, const Situation& situation) {
    auto token = parse(text);
    const auto now = situation.now.seconds;
    if (!token || token->iat > now || token->exp < now ||
        *token->payload.find("aud") != Json{situation.tip->network.hex()})
        return;
    const auto* replaced = find_replaced(*token);
    if (replaced && token->iat < replaced->iat + kHour) return;
    const auto wallet = situation.cache.wallets.find_by_key(situation.tip->state, token->jws.kid);
    if (!wallet || wallet->revoked || !situation.cache.verifier.verify(token->jws, wallet->key))
        return;
    if (replaced) {
        if (const auto item = store_.items().find(token_key(replaced->id()))) store_.erase(*item);
        tokens_.erase(replaced->id());
    }
    store_.add(Content::of_token(token->id(), text));
    put(std::move(*token));
}

const Readers::Token* Readers::find_replaced(const Token& token) const {
    if (const auto same = tokens_.find(token.id()); same != tokens_.end()) return &same->second;
    const Token* oldest = nullptr;
    const Token* oldest_own = nullptr;
    int own = 0;
    for (const auto& [id, other] : tokens_) {
        if (!oldest || other.iat < oldest->iat) oldest = &other;
        if (other.jws.kid != token.jws.kid) continue;
        if (++own == 1 || other.iat < oldest_own->iat) oldest_own = &other;
    }
    if (own >= kReadersPerWallet) return oldest_own;
    return tokens_.size() >= kReadersMax ? oldest : nullptr;
}

void Readers::put(Token token) {
    token.revision = ++revision_;
    const auto id = token.id();
    tokens_.insert_or_assign(id, std::move(token));
}

std::optional<Readers::Reader> Readers::find(const wire::ReaderId& id,
                                             const Situation& situation) const {
    const auto found = tokens_.find(id);
    if (found == tokens_.end() || found->second.exp < situation.now.seconds) return std::nullopt;
    auto wallet = situation.cache.wallets.find_by_key(situation.tip->state, found->second.jws.kid);
    if (!wallet || wallet->revoked) return std::nullopt;
    return Reader{
        id, *found->second.payload.find("jwk"), std::move(wallet), {found->second.iat + kHour}};
}

std::vector<Readers::Reader> Readers::all(const Situation& situation) const {
    std::multimap<std::int64_t, wire::ReaderId> by_age;
    for (const auto& [id, token] : tokens_) by_age.emplace(-token.iat, id);
    std::vector<Reader> readers;
    for (const auto& [age, id] : by_age)
        if (auto reader = find(id, situation)) readers.push_back(std::move(*reader));
    return readers;
}

bool Readers::has_other_node_than(const wire::ReaderId& id) const {
    const auto own = tokens_.find(id);
    if (own == tokens_.end()) return false;
    return std::ranges::any_of(tokens_, [&](const auto& other) {
        return *other.second.payload.find("jwk") != *own->second.payload.find("jwk");
    });
}

std::vector<std::string> Readers::take_newer(std::uint64_t& revision) const {
    if (revision == revision_) return {};
    std::map<std::uint64_t, const Token*> newer;
    for (const auto& [id, token] : tokens_)
        if (token.revision > revision) newer.emplace(token.revision, &token);
    std::vector<std::string> texts;
    for (const auto& [number, token] : newer) {
        if (texts.size() == wire::kPrivateItemsMax) break;
        texts.push_back(token->jws.token);
        revision = number;
    }
    return texts;
}

}  // namespace private_data
