// SPDX-License-Identifier: Apache-2.0
// jotchain-bench-create compares a generated `create` with an action by hand that takes the same
// arguments, keeps the same rules, and writes the same record and event.  The exit code is 1 if a
// whole transaction costs more than 1.25 times as much.
#include <fmt/core.h>

#include <algorithm>
#include <array>
#include <ctime>

#include "chain/test_network.hpp"
#include "lang/compiler.hpp"
#include "ledger/functions.hpp"

namespace {

using base::Json;

constexpr int kTransactions = 100;  // in the block
constexpr int kRounds = 151;
constexpr double kRatioMax = 1.25;

struct Case {
    const char* name;
    const char* generated;
    const char* by_hand;
};

constexpr const char* kCommon = R"(contract lab;
collection makers: { name: string; };
action add_maker() { makers["kern"] = { name: "Kern" }; }
)";

// The types of the collections by hand have no limits, because the arguments were checked.
constexpr std::array kCases{Case{"types and a default", R"(
collection instruments {
    key id: string(1..32);
    maker: string(1..60);
    serial: string(1..60);
    location: string(1..60) default "unknown";
    bought: date;
    price: decimal(2);
    create by clerk;
})",
                                 R"(
collection instruments: value;
action create_instrument(record: { id: key(1..32); maker: string(1..60); serial: string(1..60);
                                   location?: string(1..60); bought: date; price: decimal(2) }) by clerk {
    let id = record.id;
    require(!exists(instruments[id]), "instrument " + id + " exists already");
    if (!exists(record.location)) { record.location = "unknown"; }
    instruments[id] = record with { revision: 1 };
    emit("Created instrument", { key: id });
})"},
                            Case{"also owned, unique, ref and check", R"(
collection instruments owned {
    key id: string(1..32);
    maker: ref makers;
    serial: string(1..60) unique;
    location: string(1..60) default "unknown";
    bought: date;
    price: decimal(2);
    check price >= 0;
    create by clerk;
})",
                                 R"(
collection instruments: value;
collection serials: bool;
collection uses: int;
action create_instrument(record: { id: key(1..32); maker: key; serial: string(1..60);
                                   location?: string(1..60); bought: date; price: decimal(2) }) by clerk {
    let id = record.id;
    let maker = record.maker;
    require(organisation != "", "only the staff of an organisation can do this");
    require(!exists(instruments[id]), "instrument " + id + " exists already");
    require(exists(makers[maker]), "there is no such maker");
    require(record.price >= 0, "the price is negative");
    let serial = key(organisation, record.serial);
    require(!exists(serials[serial]), "the serial is already used");
    serials[serial] = true;
    if (exists(uses[maker])) { uses[maker] = uses[maker] + 1; } else { uses[maker] = 1; }
    if (!exists(record.location)) { record.location = "unknown"; }
    instruments[id] = record with { revision: 1, owner: organisation };
    emit("Created instrument", { key: id });
})"}};

Json make_action(int number) {
    const auto record = Json::object({{"bought", "2027-03-01"},
                                      {"id", fmt::format("A{:05}", number)},
                                      {"maker", "kern"},
                                      {"price", "1250.00"},
                                      {"serial", fmt::format("WX-{:08}", number)}});
    return Json::object({{"action", "create_instrument"}, {"record", record}});
}

/// Returns the processor time in microseconds for each transaction.
double time_each(const auto& work) {
    const auto start = std::clock();
    work();
    return 1e6 * static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC / kTransactions;
}

constexpr std::array kMeasures{"transaction, gas", "transaction, us",
                               "  with a known signature, us", "contract call alone, gas",
                               "contract call alone, us"};
constexpr std::size_t kMeasuresWithTarget = 2;
using Costs = std::array<double, kMeasures.size()>;

/// A network with one contract, and a next block in which a clerk calls `create_instrument`.
class Subject {
  public:
    explicit Subject(const std::string& source) {
        register_contract(source);
        const auto consent = [&](const char* who, ledger::Post post) {
            return testnet::sign_staff(net_.signer(who), who, "alpha", net_.network(),
                                       {testnet::kStart}, post);
        };
        const Json roles{Json::Array(1, Json{"clerk"})};
        apply("founder", Json::object({{"action", "organisation.create"},
                                       {"id", "alpha"},
                                       {"name", "Alpha"},
                                       {"roles", roles},
                                       {"token", consent("carol", ledger::Post::first_manager)}}));
        apply("carol", Json::object({{"action", "staff.add"},
                                     {"roles", roles},
                                     {"token", consent("dave", ledger::Post::staff)}}));
        apply("dave", Json::object({{"action", "add_maker"}}));
        apply("dave", make_action(kTransactions));  // so that the count of the maker exists
        std::vector<std::string> entries;
        for (int i = 0; i < kTransactions; ++i) {
            actions_.push_back(make_action(i));
            entries.push_back(net_.tx("dave", next_seq("dave") + i, {actions_.back()}));
        }
        block_ = net_.block_on(net_.chain->tip(), entries);
    }

    Costs measure() {
        ledger::ValidationCache cache;
        cache.functions = net_.cache.functions;
        std::int64_t gas = 0;
        const auto validate = [&] {
            const auto valid =
                chain::validate_block(net_.chain->tip(), block_, net_.next_time(), cache);
            JOT_ASSERT(valid && (*valid)->receipts.size() == kTransactions);
            JOT_ASSERT((*valid)->receipts.back().status == contract::Status::applied);
            gas = (*valid)->receipts.front().gas;
        };
        const auto first = time_each(validate);
        const auto again = time_each(validate);
        std::int64_t call_gas = 0;
        const auto alone = time_each([&] { call_gas = call_all(); });
        return {static_cast<double>(gas), first, again, static_cast<double>(call_gas), alone};
    }

  private:
    std::int64_t next_seq(const std::string& who) {
        return ledger::last_seq(net_.chain->tip()->state, {net_.key(who).id().hash}).seq + 1;
    }

    void apply(const std::string& who, const Json& action) {
        const auto block = net_.mine({net_.tx(who, next_seq(who), {action})});
        JOT_ASSERT(block && (*block)->receipts.at(0).status == contract::Status::applied);
    }

    void register_contract(const std::string& source) {
        const auto contract = lang::compile(source);
        if (!contract)
            fmt::print(stderr, "{}", format_diagnostic(contract.error().at(0), source, "source"));
        JOT_ASSERT(contract.has_value());
        std::vector<Json> functions;
        functions.reserve(contract->actions.size());
        for (const auto& action : contract->actions) functions.push_back(lang::payload(action, {}));
        const auto [uploads, registration] = testnet::sign_contract(
            net_.signer("founder"), lang::contract_payload(*contract, source, {}), source,
            functions);
        for (const auto& upload : uploads) apply("founder", upload);
        apply("founder", registration);
    }

    /// Returns the gas of one call.
    std::int64_t call_all() {
        const auto& state = net_.chain->tip()->state;
        const auto function = ledger::find_function(state, "create_instrument", net_.cache);
        contract::Call call{nullptr, {}, {}, {9}, net_.next_time(), function->gas_max};
        call.organisation = "alpha";
        std::int64_t gas = 0;
        for (const Json& action : actions_) {
            call.action = &action;
            JOT_ASSERT(contract::check_arguments(*function, action).has_value());
            const auto result = contract::call(*function, call, state);
            JOT_ASSERT(result.status == contract::Status::applied);
            gas = result.gas;
        }
        return gas;
    }

    chain::TestNetwork net_{{}, 2};
    std::vector<Json> actions_;
    chain::Block block_;
};

double find_median(std::vector<double> numbers) {
    std::ranges::sort(numbers);
    return numbers.at(numbers.size() / 2);
}

/// Returns false if the case misses the target.
bool compare(const Case& one) {
    Subject generated{std::string{kCommon} + one.generated};
    Subject by_hand{std::string{kCommon} + one.by_hand};
    // For each measure: generated, by hand, and their ratio in the same round.
    std::array<std::array<std::vector<double>, 3>, kMeasures.size()> samples;
    for (int round = 0; round < kRounds; ++round) {
        const auto first = generated.measure();
        const auto second = by_hand.measure();
        for (std::size_t i = 0; i < kMeasures.size(); ++i) {
            samples.at(i)[0].push_back(first.at(i));
            samples.at(i)[1].push_back(second.at(i));
            samples.at(i)[2].push_back(first.at(i) / second.at(i));
        }
    }
    fmt::print("{:<36}{:>10}{:>10}{:>7}\n", one.name, "generated", "by hand", "ratio");
    bool is_met = true;
    for (std::size_t i = 0; i < kMeasures.size(); ++i) {
        const double ratio = find_median(samples.at(i)[2]);
        const bool misses = i < kMeasuresWithTarget && ratio > kRatioMax;
        fmt::print("  {:<34}{:>10.1f}{:>10.1f}{:>7.2f}{}\n", kMeasures.at(i),
                   find_median(samples.at(i)[0]), find_median(samples.at(i)[1]), ratio,
                   misses ? "  misses the target of 1.25" : "");
        is_met = is_met && !misses;
    }
    return is_met;
}

}  // namespace

int main() {
    fmt::print("Blocks of {} transactions on one core; medians of {} rounds.\n", kTransactions,
               kRounds);
    return std::ranges::count_if(kCases, compare) == std::ssize(kCases) ? 0 : 1;
}
