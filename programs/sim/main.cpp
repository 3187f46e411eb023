// SPDX-License-Identifier: Apache-2.0
// jotchain-sim simulates networks with failures and attacks in virtual time.
#include <fmt/core.h>

#include <algorithm>
#include <charconv>
#include <cstdio>
#include <exception>
#include <expected>
#include <filesystem>
#include <fstream>
#include <map>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "contract/disclosure.hpp"
#include "contracts.hpp"
#include "ledger/protocol_version.hpp"
#include "print_faults.hpp"
#include "sim/attack_run.hpp"
#include "sim/leader_scenarios.hpp"
#include "sim/scenario.hpp"
#include "sim/simulation.hpp"
#include "sim/twins/setup.hpp"
#include "sim_keys.hpp"
#include "twins.hpp"
#include "wallet/private_key.hpp"

namespace {

using base::Json;
using programs::print_faults;

constexpr std::int64_t kNodesMax = 8;  // in a simulation with random failures

constexpr const char* kUsage =
    R"(Simulates networks with random failures, or a failure or attack that finality must survive.
The same seed always gives the same result.

jotchain-sim [--seed N] [--seeds COUNT] [--nodes N] [--hours N] [--partitions N]
             [--closed-ports N] [--deep-at-least PERCENT] [--write DIR]
jotchain-sim --scenario NAME[,NAME...]|all [--seed N] [--seeds COUNT]
jotchain-sim --attack NAME|all [--seed N] [--seeds COUNT]
jotchain-sim --twins [--seed N] [--seeds COUNT] [--forks-at-least COUNT]

  --seed N                 first seed (default: 1)
  --seeds COUNT            number of simulations, each with the next seed (default: 1)
  --protocol-version N     version of the protocol (default: 3)
  --nodes N                number of nodes (default: 5)
  --hours N                virtual time (default: 2)
  --partitions N           how often the network splits (default: 2)
  --closed-ports N         this many nodes are behind NAT, and one of them lacks its votes; the
                           idle network must then make few blocks (default: 0)
  --deep-at-least PERCENT  fail unless this share of the simulations has a reorganisation of 2 or
                           more blocks (default: 0)
  --interval SECONDS       `interval_seconds` of the network in a scenario
  --checkpoint BLOCKS      `checkpoint_interval` of the network in a scenario
  --witnesses N            number of nodes in the scenario `lone_writes`, up to 64 (default: 4)
  --write DIR              write the chains to DIR/seed-N.txt, for `jotchain verify`
  --scenario NAME          run this scenario; for several or `all`, print a table of the results
  --attack NAME            simulate each seed with and without this attack of strangers, and print
                           a table of the results; `all` takes the attacks in turn
  --twins                  let some wallets run twice while partitions, witnesses and miners change;
                           print the story of a single seed, and of each seed with a fault
  --forks-at-least COUNT   with --twins: fail unless this many runs without a twin find the known
                           fork after `finality_timeout_blocks` (default: 0)

Example: jotchain-sim --seed 7 --nodes 5 --hours 2)";

/// Returns an action of one of the built-in contracts.  Some are refused, such as a second vote for
/// a proposal.  Two nodes never create the same record, so the transactions of one node do not make
/// those of another node invalid.
std::vector<Json> actions(int node, std::int64_t number) {
    const auto tag = [node](std::int64_t of) {
        return std::to_string(node) + '-' + std::to_string(of);
    };
    const auto action = [](const char* name, const char* member, Json argument) {
        return std::vector<Json>(1,
                                 Json::object({{"action", name}, {member, std::move(argument)}}));
    };
    const auto item = [](std::string id, Json name) {
        return Json::object(
            {{"department", "Computer Science"}, {"id", std::move(id)}, {"name", std::move(name)}});
    };
    // The consensus rules see only the digest of a private value.
    const Json digest = contract::sealed_value(contract::digest_of(tag(number)));
    switch (number % 5) {
        case 0:
            return action("vote_proposal", "proposal",
                          Json::object({{"description", "Research"},
                                        {"id", 'P' + std::to_string(number / 10)}}));
        case 1: return action("register_student", "student", item('S' + tag(number), digest));
        // The contract accepts the same correction twice.  So when the simulation submits an old
        // one again, only the rule for `seq` refuses it.
        case 2: return action("update_student", "student", item('S' + tag(number - 1), digest));
        case 3: return action("add_course", "course", item('C' + tag(number), "Ledgers"));
        default:
            return action(
                "generate_nft", "nft",
                Json::object({{"id", 'N' + tag(number)},
                              {"metadata", Json::object({{"artist", "Alice"},
                                                         {"creation_date", "2024-11-23"},
                                                         {"description", "A rare piece"}})},
                              {"name", "RareArt"}}));
    }
}

sim::Participants create_participants(std::int64_t count) {
    // Reading a key tests its primes, which takes as long as 200 signatures.
    static std::vector<std::string> keys;
    sim::Participants participants;
    for (std::size_t i = 0; std::cmp_less(i, count); ++i) {
        if (i == keys.size()) keys.push_back(*wallet::private_der_from_pem(kSimKeys.at(i)));
        participants.keys.push_back(std::move(*jose::signer_from_der(keys[i])));
    }
    participants.functions = programs::contract_payloads();
    participants.actions = actions;
    return participants;
}

struct Options {
    std::map<std::string_view, std::int64_t> numbers{
        {"--seed", 1},           {"--seeds", 1},
        {"--nodes", 5},          {"--hours", 2},
        {"--partitions", 2},     {"--deep-at-least", 0},
        {"--interval", 0},       {"--checkpoint", 0},
        {"--witnesses", 0},      {"--protocol-version", ledger::highest_protocol_version()},
        {"--forks-at-least", 0}, {"--closed-ports", 0}};
    std::map<std::string_view, std::string> texts{
        {"--attack", ""}, {"--scenario", ""}, {"--write", ""}};
    bool has_twins = false;
};

/// Returns the options, or what is wrong with them.
std::expected<Options, std::string> read_options(int argc, char** argv) {
    std::vector<std::string_view> words(argv + 1, argv + argc);
    Options options;
    options.has_twins = std::erase(words, std::string_view{"--twins"}) > 0;
    for (std::size_t i = 0; i < words.size(); i += 2) {
        const std::string name{words[i]};
        const auto text = options.texts.find(name);
        const auto number = options.numbers.find(name);
        if (text == options.texts.end() && number == options.numbers.end())
            return std::unexpected{"There is no option " + name + '.'};
        if (options.has_twins && std::ranges::count(programs::kTwinsOptions, name) == 0)
            return std::unexpected{"--twins cannot be combined with " + name + '.'};
        const std::string_view value = i + 1 < words.size() ? words[i + 1] : "";
        if (value.empty()) return std::unexpected{name + " needs a value."};
        if (text != options.texts.end()) {
            text->second = value;
            continue;
        }
        const auto [end, error] = std::from_chars(value.begin(), value.end(), number->second);
        const int lowest = options.has_twins && name == "--seeds" ? 1 : 0;
        if (error != std::errc{} || end != value.end() || number->second < lowest)
            return std::unexpected{fmt::format("{} takes a whole number from {}.", name, lowest)};
    }
    return options;
}

void write_chain(const std::string& folder, std::uint64_t seed, const std::string& chain) {
    const auto path = folder + "/seed-" + std::to_string(seed) + ".txt";
    std::ofstream file{path, std::ios::binary};
    file << chain;
    file.close();
    if (!file) throw std::runtime_error{"Cannot write " + path};
}

int run_simulations(Options& options) {
    auto& numbers = options.numbers;
    const auto& folder = options.texts["--write"];
    if (!folder.empty()) std::filesystem::create_directories(folder);
    const auto participants = create_participants(numbers["--nodes"]);
    std::int64_t deep = 0;
    std::int64_t with_faults = 0;
    for (std::int64_t i = 0; i < numbers["--seeds"]; ++i) {
        const sim::SimOptions one{static_cast<std::uint64_t>(numbers["--seed"] + i),
                                  numbers["--hours"],
                                  static_cast<int>(numbers["--partitions"]),
                                  true,
                                  numbers["--protocol-version"],
                                  numbers["--closed-ports"]};
        const auto result = sim::simulate(one, participants);
        fmt::print("{}\n", sim::result_text(one, result));
        print_faults(result.faults,
                     fmt::format("jotchain-sim --seed {} --nodes {} --hours {} "
                                 "--partitions {} --protocol-version {} --closed-ports {}",
                                 one.seed, numbers["--nodes"], one.hours, one.partitions,
                                 one.version, one.closed_ports));
        std::fflush(stdout);
        if (!folder.empty()) write_chain(folder, one.seed, result.chain);
        deep += result.deepest >= 2 ? 1 : 0;
        with_faults += result.faults.empty() ? 0 : 1;
    }
    fmt::print("{} simulations, {} with faults, {} with a reorganisation of 2 or more blocks\n",
               numbers["--seeds"], with_faults, deep);
    const bool too_few = deep * 100 < numbers["--deep-at-least"] * numbers["--seeds"];
    if (too_few)
        fmt::print("Too few simulations had a reorganisation of 2 or more blocks: {} % are "
                   "required.\n",
                   numbers["--deep-at-least"]);
    return with_faults > 0 || too_few ? 1 : 0;
}

/// Returns false if a simulation had a fault.
bool run_seeds(const sim::Scenario& scenario, std::int64_t first, std::int64_t seeds,
               bool in_table) {
    const auto wallets = std::ranges::max(scenario.wallets) + 1 + scenario.spare_keys;
    const auto participants = create_participants(static_cast<std::int64_t>(wallets));
    const auto genesis = sim::create_network(participants, sim::kStart, scenario.genesis);
    std::vector<sim::Measurements> runs;
    bool successful = true;
    for (std::int64_t i = 0; i < seeds; ++i) {
        const auto seed = static_cast<std::uint64_t>(first + i);
        runs.push_back(sim::run_scenario(scenario, participants, genesis, seed));
        const auto& run = runs.back();
        if (!in_table) fmt::print("{}\n", sim::run_text(scenario, seed, run));
        print_faults(
            run.faults,
            fmt::format(
                "jotchain-sim --scenario {} --seed {} --protocol-version {} --checkpoint {}",
                scenario.name, seed, scenario.genesis.version,
                scenario.genesis.params.checkpoint_interval));
        successful = successful && run.faults.empty();
        std::fflush(stdout);
    }
    if (in_table)
        fmt::print("{}\n", sim::table_row(scenario, runs));
    else if (seeds > 1)
        fmt::print("{}\n{}\n", sim::summary_text(scenario, runs), sim::timing_text(runs));
    std::fflush(stdout);
    return successful;
}

/// Prints a line for each seed of one scenario, or a table of several scenarios.
int run_scenarios(Options& options) {
    const auto wanted = ',' + options.texts["--scenario"] + ',';
    const bool all = wanted == ",all,";
    std::vector<const sim::Scenario*> selected;
    for (const auto& scenario : sim::scenarios())
        if (all || wanted.find(',' + scenario.name + ',') != std::string::npos)
            selected.push_back(&scenario);
    const auto names = std::ranges::count(wanted, ',') - 1;
    if (!all && static_cast<std::ptrdiff_t>(selected.size()) != names) {
        fmt::print(stderr,
                   "Unknown scenario: {}. Choose all or from:", options.texts["--scenario"]);
        for (const auto& scenario : sim::scenarios()) fmt::print(stderr, " {}", scenario.name);
        fmt::print(stderr, "\n");
        return 2;
    }
    const bool in_table = selected.size() > 1;
    if (in_table) fmt::print("{}\n", sim::table_header());
    bool successful = true;
    for (const auto* scenario : selected) {
        auto changed = *scenario;
        if (const auto count = options.numbers["--witnesses"];
            count > 0 && changed.name == "lone_writes")
            changed = sim::scenario_of_witnesses(static_cast<std::size_t>(count));
        if (!changed.keeps_version)
            changed.genesis =
                sim::with_version(changed.genesis, options.numbers["--protocol-version"]);
        auto& params = changed.genesis.params;
        if (options.numbers["--interval"] > 0)
            params.interval_seconds = options.numbers["--interval"];
        if (options.numbers["--checkpoint"] > 0)
            params.checkpoint_interval = options.numbers["--checkpoint"];
        successful =
            run_seeds(changed, options.numbers["--seed"], options.numbers["--seeds"], in_table) &&
            successful;
    }
    return successful ? 0 : 1;
}

void print_attack_row(std::string_view name, const sim::AttackResult& result) {
    fmt::print("| {} | {} | {} | {} | {} | {} | {} | {} | {} |\n", name,
               result.times_to_block.size(), result.percentile_95(), result.connect_time,
               result.catch_up_time, result.stranger_messages, result.stranger_microseconds / 1'000,
               result.waiting_bytes / 1'024, result.download_bytes / 1'024);
}

/// Fails if a simulation has a fault, or if strangers more than double the time to a block.
int run_attacks(Options& options) {
    const auto& name = options.texts["--attack"];
    const auto named = std::ranges::find(sim::attacks(), name, &sim::Attack::name);
    if (name != "all" && named == sim::attacks().end()) {
        fmt::print(stderr, "Unknown attack: {}. Choose all or one of:", name);
        for (const auto& attack : sim::attacks()) fmt::print(stderr, " {}", attack.name);
        fmt::print(stderr, "\n");
        return 2;
    }
    const auto participants = create_participants(sim::kAttackWallets);
    const auto version = options.numbers["--protocol-version"];
    const auto genesis = sim::create_network(
        participants, sim::kStart, sim::with_version(sim::attack_genesis_options(), version));
    std::map<std::string, sim::AttackResult> by_attack;
    sim::AttackResult with;
    sim::AttackResult without;
    for (std::int64_t i = 0; i < options.numbers["--seeds"]; ++i) {
        const auto seed = static_cast<std::uint64_t>(options.numbers["--seed"] + i);
        const auto& attack = name == "all" ? sim::attack_of(seed) : *named;
        const auto command = fmt::format("jotchain-sim --attack {} --seed {} --protocol-version {}",
                                         attack.name, seed, version);
        const auto baseline = sim::run_attack(nullptr, participants, genesis, seed);
        print_faults(baseline.faults, command + " (the run without strangers)");
        without.merge(baseline);
        const auto result = sim::run_attack(&attack, participants, genesis, seed);
        print_faults(result.faults, command);
        with.merge(result);
        by_attack[attack.name].merge(result);
        std::fflush(stdout);
    }
    fmt::print(
        "| attack | transactions | time to a block (ms) | connecting (ms) | catching up (ms) "
        "| messages | processor (ms) | waiting (KiB) | downloads (KiB) |\n"
        "|---|---|---|---|---|---|---|---|---|\n");
    for (const auto& attack : sim::attacks())
        if (by_attack.contains(attack.name)) print_attack_row(attack.name, by_attack[attack.name]);
    print_attack_row("**with strangers**", with);
    print_attack_row("**without strangers**", without);
    const bool is_slow = with.percentile_95() > 2 * without.percentile_95();
    if (is_slow) fmt::print("Strangers more than doubled the time to a block.\n");
    return is_slow || !with.faults.empty() || !without.faults.empty() ? 1 : 0;
}

}  // namespace

int main(int argc, char** argv) {
    if (argc == 2 && std::string_view{argv[1]} == "--help") {
        fmt::print("{}\n", kUsage);
        return 0;
    }
    auto options = read_options(argc, argv);
    if (!options) {
        fmt::print(stderr, "{}\n\nerror: {}\n", kUsage, options.error());
        return 2;
    }
    auto& numbers = options->numbers;
    if (numbers["--nodes"] < 2 || numbers["--nodes"] > kNodesMax || numbers["--hours"] < 1 ||
        numbers["--partitions"] > 10 || numbers["--closed-ports"] >= numbers["--nodes"]) {
        fmt::print(stderr,
                   "--nodes must be 2 to {}, --hours at least 1, --partitions at most 10, and "
                   "--closed-ports less than --nodes.\n",
                   kNodesMax);
        return 2;
    }
    if (!ledger::supports_protocol(numbers["--protocol-version"]) ||
        numbers["--witnesses"] > std::ssize(kSimKeys)) {
        fmt::print(stderr, "--protocol-version must be 1 to {}, and --witnesses at most {}.\n",
                   ledger::highest_protocol_version(), kSimKeys.size());
        return 2;
    }
    try {
        if (options->has_twins)
            return programs::run_twins(create_participants(sim::kTwinsWallets),
                                       {.first_seed = static_cast<std::uint64_t>(numbers["--seed"]),
                                        .seeds = numbers["--seeds"],
                                        .version = numbers["--protocol-version"],
                                        .forks_min = numbers["--forks-at-least"]});
        if (!options->texts["--attack"].empty()) return run_attacks(*options);
        return options->texts["--scenario"].empty() ? run_simulations(*options)
                                                    : run_scenarios(*options);
    } catch (const std::exception& error) {
        fmt::print(stderr, "{}\n", error.what());
        return 3;
    }
}
