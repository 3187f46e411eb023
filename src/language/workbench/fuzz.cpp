// SPDX-License-Identifier: Apache-2.0
#include "workbench/fuzz.hpp"

#include <algorithm>

#include "contract/formats.hpp"
#include "workbench/random_values.hpp"
#include "workbench/shrink.hpp"

namespace workbench {

using base::Json;

namespace {

constexpr std::size_t kSeriesCallsMax = 200;

/// Plans calls that mostly get past the checks of a contract, so that they reach deep states.
class Planner {
  public:
    Planner(Random& random, const Session& session)
        : random_{random}, session_{session}, values_{random, session} {}

    std::optional<PlannedCall> plan() {
        const auto& action = random_.pick(session_.contract().actions);
        using enum registers::Verb;
        const auto& described = session_.described().action(action.name);
        const auto verb = described.verb;
        auto arguments = values_.make_arguments(
            action.params, verb == written ? list_keys(action) : std::vector<std::string>{});
        if (!arguments) return std::nullopt;
        if (verb != written && verb != create && !random_.one_in(16))
            name_record(described.collection, verb == update, *arguments);
        const Json* revision = arguments->find("revision");
        const bool has_revision = revision != nullptr && revision->integer() != nullptr;
        Invocation call{action.name,
                        std::move(*arguments),
                        std::string{random_.pick(kRandomWallets)},
                        {},
                        choose_roles(action)};
        call.organisation = choose_organisation(call);
        return PlannedCall{std::move(call), choose_time(), has_revision && !random_.one_in(16)};
    }

  private:
    [[nodiscard]] std::vector<std::string> list_keys(const lang::CompiledAction& action) const {
        std::vector<std::string> keys;
        for (const auto& collection : action.collections)
            if (session_.find_collection(collection) != nullptr)
                for (auto& key : session_.records.keys(collection))
                    keys.push_back(std::move(key.key));
        return keys;
    }

    /// Copies the key of an existing record.  An update also keeps some of the other members.
    void name_record(const std::string& collection, bool is_update, Json& arguments) {
        const auto keys = session_.records.keys(collection);
        if (keys.empty()) return;
        const auto record = session_.read(random_.pick(keys))->to_json();
        auto members = is_update ? *arguments.find("record") : arguments;
        for (const auto& member : session_.find_collection(collection)->declared->members) {
            const Json* stored = record.find(member.name);
            if (stored != nullptr && members.find(member.name) != nullptr &&
                (member.is_key || (is_update && random_.one_in(2))))
                members.set(member.name, *stored);
        }
        if (is_update)
            arguments.set("record", std::move(members));
        else
            arguments = std::move(members);
    }

    std::vector<std::string> choose_roles(const lang::CompiledAction& action) {
        if (!random_.one_in(8)) return action.roles;
        return random_.one_in(2) ? random_.pick(session_.contract().actions).roles
                                 : std::vector<std::string>{};
    }

    std::string choose_organisation(const Invocation& call) {
        if (session_.contract().file.name.empty() || random_.one_in(16)) return {};
        const auto target = find_target(session_, call);
        const auto record = target ? session_.read(*target) : std::nullopt;
        const auto& functions = session_.contract().file.functions;
        const auto& parties =
            std::ranges::find(functions, call.action, &lang::Function::name)->parties;
        const auto member = parties.empty() ? "owner" : random_.pick(parties).text;
        const Value* owner = record ? record->find(member) : nullptr;
        if (owner != nullptr && owner->plain.string() != nullptr && !random_.one_in(8))
            return *owner->plain.string();
        return std::string{kRandomOrganisations.at(random_.one_in(4) ? 1 : 0)};
    }

    base::Time choose_time() {
        if (!random_.one_in(8)) return session_.block.time;
        const auto days = random_.one_in(2) ? 1 : random_.between(2, random_.one_in(4) ? 400 : 40);
        return session_.offset().start_of(session_.today() + days);
    }

    Random& random_;
    const Session& session_;
    RandomValues values_;
};

}  // namespace

void run_random_calls(const lang::Contract& contract, std::int64_t calls, std::uint64_t seed,
                      const std::function<bool(const RandomCall&)>& visit) {
    const auto functions = make_functions(contract);
    Random random{seed};
    auto session = begin_series(contract, functions);
    Planner planner{random, session};
    Series series;
    for (std::int64_t number = 1; number <= calls; ++number) {
        auto plan = planner.plan();
        if (!plan) continue;
        auto made = make_planned_call(session, *plan);
        if (made.action.is_null()) continue;
        series.push_back(std::move(*plan));
        const RandomCall call{std::move(made), session, series, number};
        if (!visit(call)) return;
        if (!call.report.refusal.empty()) series.pop_back();
        if (series.size() >= kSeriesCallsMax || random.one_in(200)) {
            session = begin_series(contract, functions);
            series.clear();
        }
    }
}

FuzzReport fuzz(const lang::Contract& contract, std::int64_t calls, std::uint64_t seed) {
    FuzzReport report;
    for (const auto& action : contract.actions) report.never_applied.insert(action.name);
    run_random_calls(contract, calls, seed, [&](const RandomCall& call) {
        if (call.report.refusal.empty()) {
            ++report.applied;
            report.never_applied.erase(call.series.back().invocation.action);
        }
        auto defect = find_defect(call.session, call);
        if (!defect) return true;
        const auto functions = make_functions(contract);
        const auto start = begin_series(contract, functions);
        auto shortest = shrink(start, {call.series, call, std::move(*defect)});
        const auto name =
            "random call " + std::to_string(call.number) + " with seed " + std::to_string(seed);
        report.failure = {call.number, std::move(shortest.defect.reason),
                          write_test(start, shortest.series, name), std::move(shortest.last)};
        return false;
    });
    return report;
}

}  // namespace workbench
