// SPDX-License-Identifier: Apache-2.0
#include "setup/new_network.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <utility>

#include "base/torrent.hpp"
#include "chain/default_params.hpp"
#include "chain/draft.hpp"
#include "chain/genesis.hpp"
#include "chain_store/block_records.hpp"
#include "client/client.hpp"
#include "client/clock.hpp"
#include "client/errors.hpp"
#include "client/organisations/staff.hpp"
#include "client/sealing.hpp"
#include "client/wallets/wallet_files.hpp"
#include "miner/miner.hpp"
#include "setup/param_changes.hpp"
#include "store/file_names.hpp"
#include "store/restore_mark.hpp"
#include "store/vote_store.hpp"

namespace setup {

using namespace client;
using base::Json;

namespace {

/// The difficulty of blocks 0 to 2, which takes any machine less than a millisecond.
constexpr std::int64_t kGenesisDifficulty = 256;
/// The default in ledger::Params is smaller, and the test vectors depend on it.
constexpr std::int64_t kNewNetworkKeyBits = 3'072;

/// Mines and signs a block on this thread.
chain::Block mine(chain::Draft draft, jose::Signer& signer) {
    const auto found =
        miner::find_nonce({0, chain::draft_protected_header(draft.miner),
                           chain::payload_before_nonce(draft.header), draft.header.difficulty});
    auto token = chain::parse_block_token(
        jose::sign_input(signer, chain::draft_signing_input(draft, found.nonce)));
    if (!token) throw RefusedError{token.error()};
    return {std::move(*token), std::move(draft.entries)};
}

/// The lowest difficulty of the network, which is also that of block 3.  By default one thread of
/// this machine needs a second for a block, so the first blocks do not come in a burst.
std::int64_t difficulty_min(const NewNetwork& options) {
    if (options.difficulty > 0) return options.difficulty;
    return std::max(kGenesisDifficulty, static_cast<std::int64_t>(miner::measure_hash_rate()));
}

void check_founder_key(const jose::PublicKey& key, const ledger::Params& params) {
    if (key.bits() <= params.key_bits_max) return;
    throw RefusedError{base::Refusal{
        base::Fault::weak_key,
        fmt::format(
            "the key of the founder has {0} bits, and the limit is {1}. Run the command with "
            "--set key_bits_max={0}",
            key.bits(), params.key_bits_max)}};
}

/// Creates blocks 0, 1 and 2.
class GenesisBuilder {
  public:
    GenesisBuilder(const NewNetwork& options, jose::Signer& signer)
        : report_{options.report_block}, signer_{signer}, is_closed_{options.is_closed} {
        chain::GenesisOptions genesis{options.name, options.founder,    signer_.key(),
                                      {},           kGenesisDifficulty, {now().seconds - 2}};
        genesis.witnesses = options.first_witnesses;
        genesis.version = options.protocol_version;
        genesis.is_closed = is_closed_;
        genesis.params = params_of(options);
        check_founder_key(signer_.key(), genesis.params);
        time_ = genesis.time;
        auto block = mine({{}, signer_.key().id(), chain::genesis_header(genesis), {}}, signer_);
        append(chain::validate_genesis(block, cache_), "network " + options.name);
    }
    /// Adds a block with a transaction for each action.
    void add_block(std::vector<Json> actions, const std::string& content) {
        time_.seconds += 1;
        std::vector<std::string> entries;
        entries.reserve(actions.size());
        for (auto& action : actions)
            entries.push_back(jose::sign_token(
                signer_, jose::Typ::transaction,
                ledger::tx_payload(
                    {tip_->network, ++seq_, time_, {time_.seconds + 600}, {std::move(action)}})));
        // draft_block leaves out invalid entries.  Here each of them is an error of the user.
        const auto valid = chain::execute(tip_, time_, entries, chain::OnFault::stop, cache_);
        if (!valid) throw RefusedError{valid.error()};
        auto draft = chain::draft_block(tip_, entries, time_, signer_.key().id(), cache_);
        if (draft.entries.size() < entries.size())
            throw RefusedError{"The " + content + " do not fit into one block. Begin with fewer, " +
                               "and register the others in the running network."};
        append(chain::validate_block(tip_, mine(std::move(draft), signer_), now(), cache_),
               content);
    }
    /// The blocks as text, for registration_blocks.txt.
    [[nodiscard]] const std::string& text() const { return text_; }
    /// The blocks that a closed network leaves out of that file, as records of the block log.
    [[nodiscard]] const std::string& log() const { return log_; }
    [[nodiscard]] const base::NetworkId& network() const { return tip_->network; }

  private:
    void append(base::RuleResult<chain::ValidBlockPtr> block, const std::string& content) {
        if (!block) throw RefusedError{block.error()};
        tip_ = std::move(*block);
        const auto lines = chain::block_text(tip_->content);
        if (is_closed_ && tip_->height().value > 0)
            log_ += chain_store::make_record_frame(lines) + lines;
        else
            text_ += lines;
        if (report_)
            report_("Generated Block with Nonce: " + tip_->header().nonce +
                    ", Hash: " + base::hex(tip_->content.token.work_hash) + "   block " +
                    std::to_string(tip_->height().value) + ", " + content);
    }

    std::function<void(std::string_view)> report_;
    jose::Signer& signer_;
    bool is_closed_;
    ledger::ValidationCache cache_;
    chain::ValidBlockPtr tip_;
    base::Time time_;
    std::int64_t seq_ = 0;
    std::string text_;
    std::string log_;
};

Json to_role_list(const std::set<std::string>& roles) {
    return Json::Array(roles.begin(), roles.end());
}

/// Returns `organisation.create`, with the founder as the first manager.
Json found_organisation(const NewNetwork& options, jose::Signer& signer,
                        const base::NetworkId& network) {
    const auto& id = options.organisation.id;
    auto roles = options.contracts.all_roles();
    roles.insert(options.founder_roles.begin(), options.founder_roles.end());
    return Json::object({{"action", "organisation.create"},
                         {"id", id},
                         {"name", options.organisation.name},
                         {"roles", to_role_list(roles)},
                         {"token", sign_staff_token(signer, options.founder, network, id,
                                                    ledger::Post::first_manager)}});
}

void hand_organisation_over(const NewNetwork& options, const std::string& founder,
                            std::vector<Json>& actions) {
    const auto& token = options.organisation.admin_token;
    const auto jws = jose::parse_jws(token, jose::Typ::wallet);
    if (!jws) throw RefusedError{base::Refusal{jws.fault(), "wallet token"}};
    const auto admin = base::text(jws->kid);
    actions.push_back(
        Json::object({{"action", "staff.add"},
                      {"roles", to_role_list(options.contracts.list_personal_roles())},
                      {"token", token}}));
    actions.push_back(give_roles_action(admin, {"admin"}));
    for (const auto& wallet : {admin, founder})
        actions.push_back(Json::object(
            {{"action", "staff.set_manager"}, {"manager", wallet == admin}, {"wallet", wallet}}));
}

/// Adds blocks 1 and 2.
void add_first_actions(NewNetwork options, jose::Signer& signer, GenesisBuilder& genesis) {
    const auto founder = base::text(signer.key().id());
    const auto& contracts = options.contracts;
    const auto& needed =
        options.founder_remains_admin ? contracts.admin_roles() : contracts.reader_roles();
    options.founder_roles.insert(needed.begin(), needed.end());
    auto roles = give_roles_action(founder, options.founder_roles);
    auto first = contracts.sign_registration(signer);
    if (!options.organisation.id.empty()) {
        // The admins cannot give these roles to staff, and a manager can act from the next block
        // on.
        first.push_back(std::exchange(roles, give_roles_action(founder, {})));
        first.push_back(found_organisation(options, signer, genesis.network()));
    }
    genesis.add_block(std::move(first), "functions");
    if (!options.organisation.admin_token.empty())
        hand_organisation_over(options, founder, options.wallets);
    if (!options.founder_remains_admin) roles.set("take", Json::Array{Json{"admin"}});
    options.wallets.push_back(std::move(roles));
    genesis.add_block(std::move(options.wallets), "wallets");
}

}  // namespace

void require_present_version(std::int64_t protocol_version) {
    if (protocol_version < kOldestNewVersion)
        throw UsageError{fmt::format(
            "A new network needs protocol version {} or later. Leave out --protocol-version.",
            kOldestNewVersion)};
}

ledger::Params params_of(const NewNetwork& options) {
    options.contracts.check_version(options.protocol_version);
    if (const auto& organisation = options.organisation; !organisation.id.empty()) {
        if (options.protocol_version < 2)
            throw UsageError{
                "An organisation needs protocol version 2. Leave out --protocol-version 1."};
        check_organisation_id(organisation.id);
        check_name(organisation.name);
    }
    if (options.is_closed && options.protocol_version < 2)
        throw UsageError{"A closed network needs protocol version 2. Pass --open."};
    ledger::Params params;
    params.checkpoint_interval = chain::default_checkpoint_interval(options.protocol_version);
    params.interval_seconds = options.interval_seconds;
    params.key_bits_max = kNewNetworkKeyBits;
    params.miner_spacing = options.miner_spacing;
    params.private_keep_seconds = options.private_keep_seconds;
    params.segment_blocks_max = options.segment_blocks;
    params.difficulty_min = difficulty_min(options);
    if (options.changes.empty()) return params;
    auto json = ledger::to_json(params);
    const auto changes = parse_param_changes(options.changes, json);
    for (const auto& [name, value] : members_of(changes)) json.set(name, value);
    const auto changed = ledger::params_from_json(json);
    if (!changed) throw UsageError{changed.error().detail + '.'};
    return *changed;
}

int choose_key_bits(NewNetwork options) {
    options.difficulty = kGenesisDifficulty;  // this saves measuring the hash rate
    return static_cast<int>(params_of(options).key_bits_max);
}

void refuse_existing_network(const std::string& home) {
    for (const char* file : {store::kGenesisFile, "blocks.log"})
        if (std::filesystem::exists(home + '/' + file))
            throw UsageError{home + " already belongs to a network. Start its node with `jotchain "
                                    "node`, or use another directory."};
}

GenesisIds write_genesis_file(NewNetwork options, jose::Signer& signer, const std::string& home,
                              const store::DataDir& dir) {
    refuse_existing_network(home);
    GenesisBuilder genesis{options, signer};
    add_first_actions(options, signer, genesis);

    // An empty file says that this witness has not voted yet, so it may vote at once.
    store::VoteStore{dir, genesis.network(), signer.key().id()}.write({});
    // A wallet from a backup has no earlier votes in a new network.
    std::filesystem::remove(home + '/' + store::kRestoreMarkFile);
    const auto torrent = base::torrent_v2(store::kGenesisFile, genesis.text());
    dir.write_file("registration_blocks.torrent", torrent.text, 0644);
    dir.write_file("registration_blocks.v1.torrent",
                   base::torrent_v1(store::kGenesisFile, genesis.text()).text, 0644);
    dir.remove_file(store::kFirstLogFile);  // of an attempt that was interrupted
    if (options.is_closed) dir.write_file(store::kFirstLogFile, genesis.log(), 0600);
    dir.write_file(store::kGenesisFile, genesis.text(), 0644);  // the network exists from here on
    store::adopt_first_log(home);
    return {genesis.network(), torrent.id};
}

}  // namespace setup
