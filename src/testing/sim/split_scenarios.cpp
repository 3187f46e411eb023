// SPDX-License-Identifier: Apache-2.0
#include "sim/split_scenarios.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "base/loose_json.hpp"
#include "lang/compiler.hpp"
#include "ledger/members.hpp"
#include "sim/scenario_run.hpp"
#include "testnet/testnet.hpp"
#include "testnet/tickets_contract.hpp"

namespace sim {

namespace {

using base::Json;

/// One clerk works at each node, and does what the page lets her do.
class Clerks {
  public:
    explicit Clerks(ScenarioRun& run) : run_{run}, network_{run.network()} {}

    void register_contract() {
        const auto contract = lang::compile(testnet::kTicketsSource).value();
        for (const auto& action : contract.actions) {
            auto payload = lang::payload(action, "");
            payload.set("iat", kStart);
            run_.submit(0, testnet::register_function(network_.node(0).signer(), payload));
        }
        settle();
    }

    /// Clerks on both sides claim the same few tickets in each round.
    void write(std::int64_t round, bool may_remark) {
        const auto clerk = random().index_below(network_.size());
        if (!network_.node(clerk).up()) return;
        const auto tag = 'C' + std::to_string(changes_.size());
        const auto shared =
            'R' + std::to_string(round) + '-' + std::to_string(random().between(1, 4));
        Change change{clerk, testnet::add_ticket(tag)};
        if (const auto kind = random().between(1, 4); kind == 1) {
            change = {clerk, testnet::claim_ticket(shared, tag), true};
        } else if (kind == 2 && may_remark) {
            const auto count = network_.node(clerk).view().tip->state.get({"counts", "tickets"});
            const auto ticket = random().one_in(2) ? shared : 'T' + std::string{count.value_or("")};
            change = {clerk, testnet::remark_on(ticket, tag), true, read_author(clerk, ticket)};
            if (change.meant.empty()) return;
        }
        changes_.push_back(std::move(change));
        if (!sign(changes_.size() - 1)) changes_.pop_back();
    }

    /// Each clerk saves her first dropped change again, or discards it.  Returns false if none is
    /// left.
    bool answer_questions() {
        bool has_questions = false;
        for (std::size_t clerk = 0; clerk < network_.size(); ++clerk) {
            if (!network_.node(clerk).up()) continue;
            const auto view = network_.node(clerk).view();
            auto dropped = *view.lost;
            for (const auto& one : dropped)
                if (one->is_lost(*view.final)) called_lost_.emplace(one->id, one->token);
            std::erase_if(dropped, [&](const auto& one) {
                return !attempts_.contains(one->id) || answered_.contains(one->id) ||
                       changes_[attempts_.at(one->id)].clerk != clerk;
            });
            if (dropped.empty()) continue;
            has_questions = true;
            answer(**std::ranges::min_element(dropped, {}, &engine::LostTransaction::seq), view);
        }
        return has_questions;
    }

    /// Anyone can submit a token at any node.
    void replay_lost_tokens() {
        for (const auto& [id, token] : called_lost_)
            if (auto& node = network_.node(random().index_below(network_.size())); node.up())
                node.submit_token(token);
    }

    void settle() {
        run_.run_until("all nodes agree", [this] { return run_.is_settled(); });
    }

    void check_chain() {
        std::map<std::size_t, int> counts;
        const auto& tip = *network_.node(0).view().tip;
        for (base::Height height{1}; height <= tip.height(); height = height.next()) {
            const auto block = tip.block_at(height);
            for (const auto& receipt : block.receipts) {
                const auto attempt = attempts_.find(receipt.id);
                if (attempt == attempts_.end()) continue;
                const auto& change = changes_[attempt->second];
                if (called_lost_.contains(receipt.id)) report(change, "was called lost too early");
                if (receipt.status != contract::Status::applied) continue;
                if (++counts[attempt->second] == 2) report(change, "has applied twice");
                if (!change.meant.empty() &&
                    author_of(receipt.changes.begin()->second.value()) != change.meant)
                    report(change, "has hit the ticket of a colleague");
            }
        }
        for (std::size_t number = 0; number < changes_.size(); ++number)
            if (!changes_[number].may_conflict && !counts.contains(number))
                report(changes_[number], "has no conflict, but has not applied");
    }

  private:
    struct Change {
        std::size_t clerk = 0;
        Json action;
        bool may_conflict = false;
        std::string meant = {};  // of a remark: the author of the ticket that the clerk has seen
    };

    Random& random() { return network_.random(); }
    static std::string author_of(std::string_view record) {
        return base::loose::text_or_empty(base::parse_json(record).value(), "author");
    }
    std::string read_author(std::size_t clerk, const std::string& ticket) {
        return author_of(
            network_.node(clerk).view().tip->state.get({"tickets", ticket}).value_or("{}"));
    }

    bool sign(std::size_t number) {
        const auto& change = changes_[number];
        const auto id = network_.node(change.clerk).submit(Json::Array(1, change.action));
        if (id) attempts_[*id] = number;
        if (id) answered_.erase(*id);  // the same token can be dropped again
        return id.has_value();
    }

    void answer(const engine::LostTransaction& dropped, const engine::View& view) {
        const bool has_rival =
            view.next_seq.find(dropped.wallet.hash) != nullptr
                ? *view.next_seq.find(dropped.wallet.hash) > dropped.seq
                : ledger::last_seq(view.tip->state, dropped.wallet).seq >= dropped.seq;
        if (has_rival && !dropped.is_lost(*view.final)) return;
        const auto number = attempts_.at(dropped.id);
        const auto& change = changes_[number];
        const auto* refusal = std::get_if<base::Refusal>(&dropped.why);
        if (refusal != nullptr && refusal->fault == base::Fault::seq_gap &&
            !refusal->detail.contains("dropped"))
            report(change, "was dropped behind a refusal of the contract");
        answered_.insert(dropped.id);
        if (change.meant.empty() && !sign(number) && !change.may_conflict)
            answered_.erase(dropped.id);
    }

    void report(const Change& change, const char* fault) {
        network_.checker().add_fault(base::write_json(change.action) + ' ' + fault + '.');
    }

    ScenarioRun& run_;
    SimNetwork& network_;
    std::vector<Change> changes_;
    std::map<base::EntryId, std::size_t> attempts_;  // the number of the change
    std::set<base::EntryId> answered_;
    std::map<base::EntryId, std::string> called_lost_;  // by any node
};

void write_in_splits(ScenarioRun& run) {
    constexpr std::int64_t kRounds = 3;
    auto& network = run.network();
    auto& random = network.random();
    network.set_reliable_links(100 * kMilliseconds);
    for (std::size_t index = 0; index < network.size(); ++index)
        network.node(index).keeps_transactions = true;
    run.start();
    run.stop_users();
    Clerks clerks{run};
    clerks.register_contract();
    const auto work = [&](std::int64_t round, std::int64_t steps, bool may_remark) {
        for (; steps > 0; --steps) {
            clerks.write(round, may_remark);
            if (random.one_in(3)) clerks.answer_questions();
            if (const auto index = random.index_below(network.size()); random.one_in(25)) {
                run.crash(index);
                run.run_for(random.between(0, 5) * kSeconds);
                run.restart(index);
            }
            run.run_for(random.between(0, 2 * kSeconds));
        }
    };
    for (std::int64_t round = 0; round < kRounds; ++round) {
        std::vector groups(network.size(), 0);
        for (auto moved = random.between(1, 2); moved > 0; --moved)
            groups[random.index_below(groups.size())] = 1;
        run.split(std::move(groups));
        work(round, 40, true);
        // A clerk cannot mean a record if its block is being replaced while she saves.
        work(round, 20, false);
        network.heal(10 * kSeconds);
        work(round, 20, false);
        do {
            clerks.settle();
            clerks.replay_lost_tokens();
        } while (clerks.answer_questions() && network.checker().faults().empty());
        clerks.settle();
    }
    clerks.check_chain();
}

}  // namespace

Scenario writing_in_splits_scenario() {
    constexpr std::int64_t kFirstDifficulty = 128;
    auto genesis = with_version({4, true, kFirstDifficulty}, 3);
    genesis.is_closed = true;
    return {"writing_in_splits",
            "clerks at 4 witnesses go on writing in splits, with conflicts, restarts and retries",
            {0, 1, 2, 3},
            genesis,
            write_in_splits,
            true};
}

}  // namespace sim
