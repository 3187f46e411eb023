// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <filesystem>

#include "base/torrent.hpp"
#include "chain/draft.hpp"
#include "chain/genesis.hpp"
#include "contracts.hpp"
#include "ledger/witnesses.hpp"
#include "miner/miner.hpp"
#include "node/restore_mark.hpp"
#include "node/vote_store.hpp"
#include "programs/jotchain/errors.hpp"
#include "programs/jotchain/io.hpp"
#include "programs/jotchain/sealing.hpp"
#include "programs/jotchain/wallet_files.hpp"

namespace programs {

using base::Json;

namespace {

struct NetworkCreateOptions {
    CommonOptions common;
    std::string name;
    std::string founder;               // empty: the name from `wallet new`, or "founder"
    std::vector<std::string> wallets;  // FILE[=ROLE,…]
    bool single_admin = false;
    std::int64_t difficulty = 0;  // 0: measure it
    std::int64_t interval_seconds = ledger::Params{}.interval_seconds;
    std::int64_t miner_spacing = 1;
    std::int64_t private_keep_seconds = ledger::Params{}.private_keep_seconds;
    std::int64_t segment_blocks = ledger::Params{}.segment_blocks_max;
    std::vector<base::KeyId> first_witnesses;  // besides the founder
};

/// The difficulty of blocks 0 to 2, which takes any machine less than a millisecond.
constexpr std::int64_t kGenesisDifficulty = 256;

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
std::int64_t difficulty_min(const NetworkCreateOptions& options) {
    if (options.difficulty > 0) return options.difficulty;
    return std::max(kGenesisDifficulty, static_cast<std::int64_t>(miner::measure_hash_rate()));
}

/// Creates blocks 0, 1 and 2.
class GenesisBuilder {
  public:
    GenesisBuilder(const NetworkCreateOptions& options, jose::Signer& signer)
        : json_{options.common.json}, signer_{signer} {
        chain::GenesisOptions genesis{options.name, options.founder,    signer_.key(),
                                      {},           kGenesisDifficulty, {now().seconds - 2}};
        genesis.witnesses = options.first_witnesses;
        genesis.params.interval_seconds = options.interval_seconds;
        genesis.params.miner_spacing = options.miner_spacing;
        genesis.params.private_keep_seconds = options.private_keep_seconds;
        genesis.params.segment_blocks_max = options.segment_blocks;
        genesis.params.difficulty_min = difficulty_min(options);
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
        append(chain::validate_block(tip_, mine(std::move(draft), signer_), now(), cache_),
               content);
    }
    /// The blocks as text, for registration_blocks.txt.
    [[nodiscard]] const std::string& text() const { return text_; }
    [[nodiscard]] const base::NetworkId& network() const { return tip_->network; }

  private:
    void append(base::RuleResult<chain::ValidBlockPtr> block, const std::string& content) {
        if (!block) throw RefusedError{block.error()};
        tip_ = std::move(*block);
        text_ += chain::block_text(tip_->content);
        if (!json_)
            print("Generated Block with Nonce: " + tip_->header().nonce +
                  ", Hash: " + base::hex(tip_->content.token.work_hash) + "   block " +
                  std::to_string(tip_->height().value) + ", " + content);
    }

    bool json_;
    jose::Signer& signer_;
    ledger::ValidationCache cache_;
    chain::ValidBlockPtr tip_;
    base::Time time_;
    std::int64_t seq_ = 0;
    std::string text_;
};

/// Reads FILE[=ROLE,…].
Json wallet_action(const std::string& option) {
    const auto equals = option.rfind('=');
    const auto token = read_wallet_token(option.substr(0, equals));
    const auto roles = split_list(equals == std::string::npos ? "" : option.substr(equals + 1));
    return ledger::register_wallet_action(token, {roles.begin(), roles.end()});
}

bool has_role(const Json& action, const char* role) {
    const auto& roles = *action.find("roles")->array();
    return std::ranges::find(roles, Json{role}) != roles.end();
}

std::size_t count_with_role(const std::vector<Json>& wallets, const char* role) {
    return static_cast<std::size_t>(std::ranges::count_if(
        wallets, [role](const Json& action) { return has_role(action, role); }));
}

/// How many witnesses may fail while finality still works.
///
/// Two thirds must vote, so the others may be offline.  A malicious witness can vote for two
/// chains. No two chains become final if any two groups of two thirds have an honest witness in
/// common.  It can also stay offline.
struct FaultTolerance {
    std::size_t offline = 0;
    std::size_t malicious = 0;
};
FaultTolerance fault_tolerance(std::size_t witnesses) {
    std::size_t needed = witnesses;
    while (needed > 1 && ledger::two_thirds(needed - 1, witnesses)) --needed;
    const auto offline = witnesses - needed;
    const auto in_common = 2 * needed - witnesses;
    return {offline, std::min(offline, in_common - 1)};
}

std::string describe(std::size_t witnesses, const FaultTolerance& tolerance) {
    const auto count = std::to_string(witnesses) + (witnesses == 1 ? " witness" : " witnesses");
    if (tolerance.offline == 0)
        return count + ": finality requires that " + (witnesses == 1 ? "it is" : "all are") +
               " online and honest. With 4 witnesses, 1 may be offline or malicious.";
    const auto offline = std::to_string(tolerance.offline);
    if (tolerance.malicious == 0)
        return count + ": finality survives " + offline +
               " that is offline, but none that is malicious. With 4 witnesses, 1 may be "
               "malicious.";
    return count + ": " + offline + " may be offline, or " + std::to_string(tolerance.malicious) +
           " may be malicious, and blocks still become final.";
}

void create_network(NetworkCreateOptions options) {
    const auto& common = options.common;
    const std::string path = common.home + "/registration_blocks.txt";
    if (std::filesystem::exists(path))
        throw UsageError{common.home + " already belongs to a network. Use another directory."};
    std::vector<Json> wallets;
    for (const auto& wallet : options.wallets) wallets.push_back(wallet_action(wallet));
    if (count_with_role(wallets, "admin") == 0 && !options.single_admin)
        throw UsageError{
            "The network would have only one admin. If the key of the only admin is lost, nobody "
            "can register or revoke wallets any more. Anyone who steals it can take over the "
            "network. Pass two more admins with --wallet FILE=admin, of whom any two can approve "
            "important changes. Or accept the risk with --single-admin."};
    if (options.founder.empty()) options.founder = wallet_name(common);
    if (options.founder.empty()) options.founder = "founder";
    check_name(options.name);
    check_name(options.founder);
    const auto signer = open_wallet(common);

    for (const Json& wallet : wallets)
        if (has_role(wallet, "witness"))
            options.first_witnesses.push_back(
                jose::parse_jws(*wallet.find("token")->string(), jose::Typ::wallet)->kid);
    const auto admins = count_with_role(wallets, "admin") + 1;  // and the founder
    GenesisBuilder genesis{options, *signer};
    std::vector<Json> functions;
    for (const auto& payload : contract_payloads()) {
        auto json = *base::parse_json(payload);
        json.set("iat", now().seconds);
        functions.push_back(ledger::register_function_action(
            jose::sign_token(*signer, jose::Typ::function, base::write_json(json))));
    }
    genesis.add_block(std::move(functions), "functions");
    const auto witnesses = count_with_role(wallets, "witness") + 1;  // and the founder
    if (const auto roles = find_bundled_reader_roles(); !roles.empty())
        wallets.push_back(give_roles_action(base::text(signer->key().id()), roles));
    genesis.add_block(std::move(wallets), "wallets");

    const std::string name = "registration_blocks.txt";
    const auto torrent = base::torrent_v2(name, genesis.text());
    write_text(path, genesis.text());
    // An empty file says that this witness has not voted yet, so it may vote at once.
    const store::DataDir dir{common.home};
    node::VoteStore{dir, genesis.network(), signer->key().id()}.write({});
    // A wallet from a backup has no earlier votes in a new network.
    std::filesystem::remove(common.home + '/' + node::kRestoreMarkFile);
    write_text(common.home + "/registration_blocks.torrent", torrent.text);
    write_text(common.home + "/registration_blocks.v1.torrent",
               base::torrent_v1(name, genesis.text()).text);

    const auto id = genesis.network().hex();
    const auto tolerance = fault_tolerance(witnesses);
    if (common.json)
        return print_json(
            Json::object({{"id", id},
                          {"malicious_tolerated", static_cast<std::int64_t>(tolerance.malicious)},
                          {"name", options.name},
                          {"offline_tolerated", static_cast<std::int64_t>(tolerance.offline)},
                          {"torrent", torrent.id.hex()},
                          {"witnesses", static_cast<std::int64_t>(witnesses)}}));
    print("Created the network " + options.name + ". Its id is " + id + ".");
    print(describe(witnesses, tolerance));
    if (admins == 2)
        print(
            "2 admins: both must approve important changes, so neither can be replaced against its "
            "will. Use 3, then 2 suffice.");
    print("Start the node with: jotchain node --mine --home " + common.home);
}

}  // namespace

void add_network_create(CommandLine& line) {
    auto& command = line.add(
        {.name = "network create",
         .summary = "Create a network.",
         .details = "Your wallet becomes its first admin, miner and witness, and may read private "
                    "values. The command writes the "
                    "first three blocks, which define the network. `jotchain node` starts it.",
         .example = "jotchain network create --name registry --wallet bob.token=admin,miner"});
    auto& options = command.make_options<NetworkCreateOptions>();
    command.add_text("--name NAME", options.name, "name of the network").required();
    command.add_list(
        "--wallet FILE[=ROLE,…]", options.wallets,
        "register the wallet of this wallet token, with these roles. Repeat the option "
        "for each wallet.");
    command.add_flag("--single-admin", options.single_admin,
                     "allow a network with only one admin. If the admin's key is lost, nobody can "
                     "register or revoke wallets any more.");
    command.add_text("--founder NAME", options.founder,
                     "name of your wallet in the network (default: the name from `jotchain wallet "
                     "new`)");
    command.add_number("--interval SECONDS", options.interval_seconds, {1, 3600},
                       "intended time between two blocks");
    command.add_number("--difficulty NUMBER", options.difficulty, {0, std::int64_t{1} << 52},
                       "lowest difficulty, with which the network starts: the expected number of "
                       "attempts to mine a block (default: what one thread of this machine does in "
                       "a second)");
    command.add_number("--miner-spacing NUMBER", options.miner_spacing, {1, 64},
                       "of this many consecutive blocks, a miner may mine only one");
    command.add_number(
        "--private-keep-seconds SECONDS", options.private_keep_seconds, {0, 31'536'000},
        "how long nodes keep a private value after a contract has cleared or replaced it");
    command.add_number("--segment-blocks NUMBER", options.segment_blocks, {1, 1'000'000},
                       "maximum number of blocks in a segment file");
    add_common_options(command, options.common, {.passphrase = true});
    command.set_action([&options] { create_network(options); });
}

}  // namespace programs
