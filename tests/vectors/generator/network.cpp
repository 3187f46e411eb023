// SPDX-License-Identifier: Apache-2.0
#include "network.hpp"

#include <charconv>
#include <stdexcept>

#include "chain/genesis.hpp"
#include "chain/test_network.hpp"
#include "testnet/testnet.hpp"

namespace vectors {

using chain::Header;
using chain::ValidBlock;
using ledger::TxFields;

namespace {

constexpr std::int64_t kLatest = base::kJsonIntegerMax;  // no block is later than this

std::string make_token(const Header& header, const Network::BlockOptions& options) {
    const auto& signed_by = options.signed_by.empty() ? options.miner : options.signed_by;
    return testnet::make_block_token(header, key(options.miner).id(), signer(signed_by),
                                     options.work, options.follows_up);
}

chain::Block parse_block(std::string_view text) {
    auto block = chain::read_next_block(text);
    if (!block || !text.empty()) throw std::runtime_error{"not one block"};
    return std::move(*block);
}

/// Returns the index of the entry that the detail of a refusal names.
std::optional<std::int64_t> entry_in(const std::string& detail) {
    constexpr std::string_view kWord = "entry ";
    const auto at = detail.rfind(kWord);
    if (at == std::string::npos) return std::nullopt;
    std::int64_t index = -1;
    std::from_chars(detail.data() + at + kWord.size(), detail.data() + detail.size(), index);
    return index < 0 ? std::nullopt : std::optional{index};
}

}  // namespace

ledger::ValidationCache& cache() {
    static ledger::ValidationCache shared;
    return shared;
}

namespace {

chain::GenesisOptions genesis_options(const ledger::Params& params, std::int64_t start,
                                      const std::vector<base::KeyId>& witnesses = {},
                                      std::int64_t version = 1) {
    return {"vectors", "founder", key("founder"), params, 256, {start}, witnesses, version};
}

}  // namespace

Network::Network(const ledger::Params& params, std::int64_t start,
                 const std::vector<base::KeyId>& witnesses, std::int64_t version, bool is_closed) {
    auto options = genesis_options(params, start, witnesses, version);
    options.is_closed = is_closed;
    tip_ = testnet::make_genesis(options, signer("founder"), cache());
    text_ = chain::block_text(tip_->content);
}

Network Network::back_to(std::int64_t height) const {
    auto copy = *this;
    while (copy.height() > height) {
        const auto lines = chain::block_text(copy.tip_->content);
        copy.text_.resize(copy.text_.size() - lines.size());
        copy.tip_ = copy.tip_->parent;
    }
    return copy;
}

std::string Network::block(const std::vector<std::string>& entries,
                           const BlockOptions& options) const {
    const base::Time time{tip_->header().iat.seconds + options.after};
    auto done = chain::execute(tip_, time, entries, chain::OnFault::stop, cache());
    if (!done) done = chain::execute(tip_, time, {}, chain::OnFault::stop, cache());
    std::vector<std::string> receipts;
    for (const auto& receipt : done->receipts) receipts.push_back(ledger::receipt_line(receipt));
    Header header;
    header.height = tip_->height().next();
    header.prev = tip_->id();
    header.iat = time;
    header.difficulty = chain::next_difficulty(chain::header_parent(*tip_), tip_->params());
    header.work =
        tip_->work() + static_cast<std::uint64_t>(options.follows_up ? 1 : header.difficulty);
    header.entries_count = static_cast<std::int64_t>(entries.size());
    header.entries_root = chain::merkle_root(entries);
    header.receipts_root = chain::merkle_root(receipts);
    header.state_root = done->state.state_root();
    header.ledger_root = done->state.ledger_root();
    header.history_root = tip_->history.root();
    if (const auto due = chain::due_segment(*tip_)) header.segment = due->id;
    if (options.change) options.change(header);
    auto text = make_token(header, options) + '\n';
    for (const auto& entry : entries) text += entry + '\n';
    return text;
}

void Network::mine(const std::vector<std::string>& entries, const std::string& miner,
                   std::int64_t after) {
    add(block(entries, {.miner = miner, .after = after}));
}

void Network::add(const std::string& lines) {
    auto block = chain::validate_block(tip_, parse_block(lines), {kLatest}, cache());
    if (!block)
        throw std::runtime_error{std::string{base::rule(block.fault()).number} + ' ' +
                                 block.error().detail};
    tip_ = *block;
    text_ += lines;
}

void Network::mine_to(std::int64_t wanted) {
    while (height() < wanted) mine();
}

Network::BlockOptions Network::follow_up() const {
    const auto earliest = chain::earliest_time(tip_->height().next(), tip_->header().iat, true);
    return {.after = earliest.seconds - time(), .follows_up = true};
}

void Network::follow_to(std::int64_t wanted) {
    while (height() < wanted) follow();
}

TxFields Network::next_fields(const std::string& who, std::vector<Json> actions) const {
    const auto last = seqs_.find(who);
    const auto iat = tip_->header().iat;
    return {id(),
            last == seqs_.end() ? 1 : last->second + 1,
            iat,
            {iat.seconds + testnet::kTxSeconds},
            std::move(actions)};
}

std::string Network::tx(const std::string& who, std::vector<Json> actions) {
    const auto next = next_fields(who, std::move(actions));
    ++seqs_[who];
    return tx(who, next);
}

std::string Network::tx(const std::string& who, const TxFields& fields) const {
    return testnet::sign_tx(signer(who), fields);
}

std::string Network::wallet_token(const std::string& who, bool has_aud) const {
    const auto network = id();
    const auto start = at(0).header().iat;
    return testnet::sign_wallet(signer(who), who, has_aud ? &network : nullptr, start,
                                {start.seconds + 30 * kDay});
}

Json Network::admit(const std::string& who, const std::set<std::string>& roles) const {
    return ledger::register_wallet_action(wallet_token(who), roles);
}

ledger::Checkpoint Network::checkpoint(std::int64_t height) const {
    return {{height}, at(height).id()};
}

std::string Network::vote(const std::string& who, std::int64_t target) const {
    return testnet::sign_vote(signer(who), at(target));
}

std::string Network::vote(const std::string& who, const ledger::Checkpoint& source,
                          const ledger::Checkpoint& target) const {
    const auto* block = tip_->ancestor(target.height);
    const bool is_known = block != nullptr && block->id() == target.id;
    return testnet::sign_vote(signer(who), id(), source, target,
                              is_known ? ledger::finality_hash(block->state) : base::Hash{});
}

void Network::vote_on(const std::vector<std::string>& voters) {
    const auto interval = tip_->params().checkpoint_interval;
    const auto target = (height() / interval + 1) * interval;
    mine_to(target);
    std::vector<std::string> votes;
    for (const auto& who : voters) votes.push_back(vote(who, target));
    mine(votes);
}

Network led_by_founder(const ledger::Params& params) {
    Network net{params, kStart, {}, 2};
    net.mine(
        {net.tx("founder", {register_function(note_payload()), net.admit("alice", {"miner"})})});
    net.mine_to(3);
    return net;
}

ledger::Params with_checkpoints(std::int64_t interval) {
    ledger::Params params;
    params.checkpoint_interval = interval;
    return params;
}

std::string wallet_id(const std::string& who) { return base::text(key(who).id()); }

Json wallet_action(const char* action, const std::string& who, Json more) {
    more.set("action", action);
    more.set("wallet", wallet_id(who));
    return more;
}

Json set_roles(const std::string& who, Json::Array give, Json::Array take) {
    return wallet_action(
        "set_roles", who,
        Json::object({{"give", Json(std::move(give))}, {"take", Json(std::move(take))}}));
}

Json set_key(const Network& net, const std::string& who, const std::string& new_key) {
    return testnet::set_key({key(who).id().hash}, signer(new_key), net.id(),
                            net.at(0).header().iat);
}

Json register_function(const Json& payload, const std::string& author) {
    return testnet::register_function(signer(author), payload);
}

Json note(const std::string& text) { return chain::note(text); }

Json note_payload(std::int64_t version, bool denies) {
    return chain::TestNetwork::note_payload(version, denies);
}

Json set_params(Json changes, std::int64_t after) {
    return Json::object(
        {{"action", "set_params"}, {"after", after}, {"changes", std::move(changes)}});
}

Json propose(Json::Array actions) {
    return Json::object({{"action", "propose_change"}, {"actions", Json(std::move(actions))}});
}

Json on_change(const char* action, const std::string& proposal) {
    return Json::object({{"action", action}, {"change", base::hex(base::sha256(proposal))}});
}

Json evidence(const std::string& vote, const std::string& other) {
    return Json::object({{"action", "evidence"}, {"votes", Json::Array{vote, other}}});
}

FileResult validate_file(std::string_view text, std::optional<std::int64_t> now) {
    ledger::ValidationCache cache;
    FileResult result;
    const auto refuse = [&](const base::Refusal& why, bool entries) {
        result.rule = base::rule(why.fault).number;
        result.detail = why.detail;
        if (entries) result.entry = entry_in(why.detail);
    };
    for (; !text.empty(); ++result.height) {
        auto block = chain::read_next_block(text);
        if (!block) return refuse(block.error(), false), result;
        auto added = result.tip == nullptr ? chain::validate_genesis(*block, cache)
                                           : chain::validate_block(result.tip, std::move(*block),
                                                                   {now.value_or(kLatest)}, cache);
        if (!added) return refuse(added.error(), true), result;
        result.tip = *added;
    }
    --result.height;
    return result;
}

void add_valid_chain(VectorFiles& out, const std::string& name, const Network& net,
                     std::optional<std::int64_t> now) {
    const auto result = validate_file(net.text(), now);
    out.expect(name, kValid, result.rule);
    if (!result.rule.empty()) return;
    const chain::ValidBlock& tip = *result.tip;
    const auto [file, size] = out.chain_prefix(name, net.text());
    auto vector = Json::object({{"file", file},
                                {"final", tip.finality.final.value},
                                {"head", tip.id().hex()},
                                {"height", tip.height().value},
                                {"history_root", base::hex(tip.history.root())},
                                {"justified", tip.finality.justified.value},
                                {"ledger_root", base::hex(tip.state.ledger_root())},
                                {"network", tip.network.hex()},
                                {"state_root", base::hex(tip.state.state_root())}});
    if (size < net.text().size()) vector.set("lines", net.text().substr(size));
    if (now) vector.set("now", *now);
    out.add("chains.json", name, kValid, std::move(vector));
}

void add_refused_block(VectorFiles& out, const std::string& name, Rule rule, const Network& net,
                       const std::string& block, const Position& position) {
    const auto text = net.text() + block;
    const auto result = validate_file(text, position.now);
    out.expect(name, rule, result.rule);
    if (result.height != position.height || result.entry != position.entry)
        out.report_error(name + ": refused at another position, " + std::to_string(result.height) +
                         ' ' + result.detail);
    const auto [file, size] = out.chain_prefix("before " + name, net.text());
    auto vector = Json::object({{"file", file},
                                {"height", position.height},
                                {"lines", text.substr(size)},
                                {"network", net.id().hex()}});
    if (position.entry) vector.set("entry", *position.entry);
    if (position.now) vector.set("now", *position.now);
    out.add("chains.json", name, rule, std::move(vector));
}

void add_next_block(VectorFiles& out, const std::string& name, Rule rule, const Network& net,
                    const Network::BlockOptions& options, const std::vector<std::string>& entries) {
    const auto block = net.block(entries, options);
    if (rule != kValid) {
        Position position{net.height() + 1};
        if (!entries.empty()) position.entry = std::ssize(entries) - 1;
        return add_refused_block(out, name, rule, net, block, position);
    }
    out.chain_prefix("before " + name, net.text());  // further next blocks can share this file
    auto longer = net;
    longer.add(block);
    add_valid_chain(out, name, longer);
}

void add_refused_genesis(VectorFiles& out, const std::string& name, Rule rule,
                         const std::function<void(Header&)>& change,
                         const Network::BlockOptions& options) {
    auto header = chain::genesis_header(genesis_options({}, kStart));
    change(header);
    const auto token = make_token(header, options);
    const auto text = token + '\n';
    out.expect(name, rule, validate_file(text).rule);
    out.add("chains.json", name, rule,
            Json::object({{"file", out.chain_file(name, text)},
                          {"height", 0},
                          {"network", base::hex(base::sha256(token))}}));
}

void add_refused_entry(VectorFiles& out, const std::string& name, Rule rule, const Network& net,
                       const std::string& entry) {
    add_refused_block(out, name, rule, net, net.block({entry}), {net.height() + 1, 0});
}

}  // namespace vectors
