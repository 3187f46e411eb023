// SPDX-License-Identifier: Apache-2.0
#include "sim/forger.hpp"

#include "base/base64url.hpp"
#include "base/torrent.hpp"
#include "engine/peers/answers.hpp"
#include "testnet/testnet.hpp"

namespace sim {

namespace {

constexpr std::int64_t kTokensPerMessage = 24;
constexpr std::int64_t kClaimedBlocks = 1'000;  // beyond the real chain

void damage_signature(std::string& token) {
    auto& character = token[token.size() - 10];
    character = character == 'A' ? 'B' : 'A';
}

}  // namespace

Forger::Forger(const SimNetwork& network, const Participants& participants, Node& miner,
               Node& witness, std::uint64_t seed)
    : network_{network}, miner_{miner}, random_{seed} {
    engine::LinkSigner link{miner.signer(), miner.view().genesis->id(), miner.swarm().tls_key()};
    identity_.token = *link.renew(miner.now());
    create_entries(participants);
    create_votes(witness.signer());
    create_questions();
}

const chain::Chain& Forger::best_chain() const {
    const Node* best = &miner_;
    for (std::size_t i = 0; i < network_.size(); ++i)
        if (const auto& node = network_.node(i);
            node.up() && node.view().tip->work() > best->view().tip->work())
            best = &node;
    return best->driver().engine().chain();
}

std::string Forger::with_unknown_key(const std::string& token, const std::string& typ) {
    const auto header = base::Json::object(
        {{"alg", "RS256"}, {"kid", base::text(base::KeyId{random_hash()})}, {"typ", typ}});
    return base::base64url(base::write_json(header)) + token.substr(token.find('.'));
}

void Forger::create_entries(const Participants& participants) {
    const auto& tip = *miner_.view().tip;
    const auto iat = tip.header().iat;
    const base::Time exp{iat.seconds + testnet::kTxSeconds};
    wire::Entries wrong_seq;
    wire::Entries unknown;
    for (std::int64_t i = 1; i <= kTokensPerMessage; ++i) {
        wrong_seq.tokens.push_back(testnet::sign_tx(
            miner_.signer(), {tip.network, 1'000 + i, iat, exp, participants.actions(0, i)}));
        unknown.tokens.push_back(with_unknown_key(wrong_seq.tokens.back(), "transaction+jwt"));
    }
    wire::Inv invented;
    while (invented.ids.size() < 256) invented.ids.push_back({random_hash()});
    const wire::Entries replayed{tip.block_at({2}).content.entries};
    entries_ = {wire::encode(wrong_seq), wire::encode(unknown), wire::encode(invented),
                wire::encode(replayed)};
    forged_.tokens = {wrong_seq.tokens.front()};
    damage_signature(forged_.tokens.front());
}

void Forger::create_votes(jose::Signer& witness) {
    const auto& genesis = *miner_.view().genesis;
    wire::Entries early;
    wire::Entries unknown;
    for (std::int64_t i = 0; i < kTokensPerMessage; ++i) {
        const base::Height target{(kClaimedBlocks + i) * genesis.params().checkpoint_interval};
        early.tokens.push_back(testnet::sign_vote(witness, genesis.id(), {{0}, genesis.id()},
                                                  {target, {random_hash()}}, random_hash()));
        unknown.tokens.push_back(with_unknown_key(early.tokens.back(), "vote+jwt"));
    }
    votes_ = {wire::encode(early), wire::encode(unknown)};
}

void Forger::create_questions() {
    wire::GetBlocks blocks;
    wire::Get entries;
    const auto& tip = *miner_.view().tip;
    const auto last = std::min(tip.height().value, std::int64_t{wire::kBlocksMax} - 1);
    for (auto height = last; height >= 0; --height) {
        const auto block = tip.block_at({height});
        blocks.ids.push_back(block.id());
        for (const auto& receipt : block.receipts) entries.ids.push_back(receipt.id);
    }
    questions_ = {wire::encode(blocks), wire::encode(entries), wire::encode(true_hello()),
                  wire::encode(wire::GetHeaders{{miner_.view().genesis->id()}})};
}

wire::Hello Forger::true_hello() const {
    const auto& chain = best_chain();
    const auto& tip = *chain.tip();
    wire::Hello hello{tip.network, tip.height(), tip.work(), tip.id(), {}, {}, {}};
    hello.justified = chain.justified()->height();
    hello.final = chain.final()->height();
    return hello;
}

wire::Hello Forger::false_hello() {
    auto hello = true_hello();
    hello.height.value += kClaimedBlocks;
    hello.work *= 100;
    hello.head = {random_hash()};
    if (random_.one_in(2)) hello.justified.value += kClaimedBlocks;
    return hello;
}

wire::Hello Forger::false_offer() {
    auto hello = true_hello();
    const base::Height last{hello.height.value + kClaimedBlocks};
    hello.files = {{std::string{base::kExportName}, {random_hash()}, {0}, last}};
    return hello;
}

wire::Blocks Forger::false_blocks(const wire::GetBlocks& question) const {
    auto blocks = engine::answer(question, best_chain());
    for (auto& line : blocks.lines)
        if (!jose::parse_jws(line, jose::Typ::block)) damage_signature(line);
    return blocks;
}

chain::Header Forger::next_header(const chain::ValidBlockPtr& parent) {
    const base::Time time{parent->header().iat.seconds + 1};
    return chain::draft_block(parent, {}, time, miner_.signer().key().id(), cache_).header;
}

std::string Forger::sign(const chain::Header& header, bool has_work) {
    return testnet::make_block_token(header, miner_.signer().key().id(), miner_.signer(), has_work);
}

std::string Forger::oversized_header(const chain::ValidBlockPtr& parent) {
    auto header = next_header(parent);
    header.entries_count = parent->params().block_entries_max;
    header.entries_root = random_hash();
    return sign(header);
}

wire::Headers Forger::low_work_headers(const chain::ValidBlockPtr& final) {
    if (random_.one_in(50)) return {{sign(next_header(final), false)}, true};
    const auto& parent = final->parent != nullptr && random_.one_in(4) ? final->parent : final;
    auto& token = branches_[parent->id()];
    if (token.empty()) token = sign(next_header(parent));
    return {{token}, random_.one_in(2)};
}

wire::Blocks Forger::low_work_blocks(const wire::GetBlocks& question) const {
    wire::Blocks blocks{question.ids.front(), question.from, {}};
    for (const auto& [parent, token] : branches_)
        if (base::sha256(token) == blocks.first.hash) blocks.lines.push_back(token);
    return blocks;
}

}  // namespace sim
