// SPDX-License-Identifier: Apache-2.0
#include "api/status/steps/survival.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <ranges>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "api/status/advice.hpp"
#include "api/status/advice/mining_advice.hpp"
#include "api/status/backup_status.hpp"
#include "api/status/sites.hpp"
#include "api/status/steps/next_step.hpp"
#include "api/status/steps/organisation_steps.hpp"
#include "base/loose_json.hpp"
#include "ledger/approvals.hpp"
#include "ledger/members.hpp"
#include "ledger/organisations/organisation.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "ledger/private_values/digests.hpp"
#include "ledger/witnesses.hpp"
#include "private_data/snapshot.hpp"
#include "registers/catalog.hpp"

namespace api {

using base::Json;

namespace {

constexpr std::size_t kAdminsWanted = 3;  // two of them can replace the lost key of the third
constexpr std::size_t kStepWalletsMax = 8;

std::string join_wallet_names(const Wallets& wallets) {
    std::string names;
    for (const auto& one : wallets)
        names += (names.empty() ? "" : ", ") + base::quote_json(one.name);
    return names;
}

Json make_invitation_step() {
    return make_step("invite", "Get a further node: `jotchain organisation invite` prints the link "
                               "and the command for it.");
}

Json make_start_step(const Wallets& idle) {
    return make_step("start",
                     "Wait for these miners and witnesses: " + join_wallet_names(idle) +
                         ". Their nodes must run with --mine, and be connected to the network.",
                     idle);
}

Json make_connection_step(const Wallets& bottlenecks) {
    return make_step(
        "connect",
        "Other nodes reach each other only through " + join_wallet_names(bottlenecks) +
            ". Let the other nodes reach a further one, at its HTTPS address or on its "
            "port for peers.",
        bottlenecks);
}

/// The network without the founder's node.
class RemainingNetwork {
  public:
    RemainingNetwork(const engine::View& view, const NodeInfo& info, ledger::Wallet founder)
        : view_{view}, info_{info}, state_{view.tip->state}, founder_{std::move(founder)} {
        std::set<base::WalletId> running;
        for (const auto& member : view.members | std::views::values) running.insert(member.wallet);
        for (const auto& id : view.sites->sites() | std::views::keys)
            if (find_running_site(view, id) != nullptr) running.insert(id);
        if (const auto own = find_own_wallet(view, info)) {
            running.insert(own->id);
            is_at_founder_ = own->id == founder_.id;
        }
        running.erase(founder_.id);
        for (const auto& id : running)
            if (auto wallet = ledger::find_wallet(state_, id); wallet && !wallet->revoked)
                nodes_.push_back(std::move(*wallet));
        for (const auto& id : list_bottlenecks(view) | std::views::take(kStepWalletsMax))
            if (auto wallet = ledger::find_wallet(state_, id))
                bottlenecks_.push_back(std::move(*wallet));
        find_unshared_roles();
    }

    [[nodiscard]] Json::Array list_gaps() const {
        const auto admins = ledger::wallets_with_role(state_, "admin").size();
        Json::Array gaps;
        if (!can_mine()) gaps.emplace_back("mining");
        if (count_missing_witnesses() > 0 ||
            std::ranges::contains(bottlenecks_, founder_.id, &ledger::Wallet::id))
            gaps.emplace_back("finality");
        if (!unshared_roles_.empty() || loses_own_values()) gaps.emplace_back("values");
        if (loses_files()) gaps.emplace_back("files");
        if (founder_.has_role("admin") && admins - 1 < ledger::approvals_needed(admins))
            gaps.emplace_back("admins");
        return gaps;
    }

    /// Returns true for one server with working backups, which needs no further step.
    [[nodiscard]] bool relies_on_backups() const {
        return is_at_founder_ && nodes_.empty() && list_idle_nodes().empty() &&
               has_working_backups(info_, view_.now);
    }

    [[nodiscard]] std::optional<Json> choose_step() const {
        if (!can_mine() || count_missing_witnesses() > 0) return choose_node_step();
        if (!bottlenecks_.empty()) return make_connection_step(bottlenecks_);
        if (!unshared_roles_.empty()) return choose_reader_step();
        if (loses_own_values())
            return make_step("backup", "Back up this node. Other nodes keep the private values of "
                                       "its organisation encrypted, and only its key opens them.");
        if (loses_files())
            return make_step("files", "Let another node keep the attached files. Its operator sets "
                                      "--keep-files all, and a --file-quota that is large enough.");
        if (ledger::wallets_with_role(state_, "admin").size() < kAdminsWanted)
            return choose_admin_step();
        if (info_.alone && view_.may_mine && !view_.is_only_miner)
            return make_step("alone", "Start this node without --alone. If it is cut off, it mines "
                                      "blocks that the others replace.");
        return std::nullopt;
    }

  private:
    [[nodiscard]] bool is_running(const base::WalletId& id) const {
        return std::ranges::contains(nodes_, id, &ledger::Wallet::id);
    }
    [[nodiscard]] bool is_voter(const ledger::Wallet& wallet) const {
        return std::ranges::binary_search(view_.tip->finality.voters, wallet.key.id());
    }

    /// A miner waits for a peer, unless it is the only one.
    [[nodiscard]] bool can_mine() const {
        const auto mines = [&](const ledger::Wallet& node) {
            return node.has_role("miner") && may_be_mining(view_, info_, node.id);
        };
        return std::ranges::any_of(nodes_, mines) &&
               (nodes_.size() > 1 || ledger::wallets_with_role(state_, "miner").size() == 1);
    }

    /// Returns how many further running nodes must become witnesses.
    [[nodiscard]] std::size_t count_missing_witnesses() const {
        const auto left = static_cast<std::size_t>(
            std::ranges::count_if(nodes_, [&](const auto& node) { return is_voter(node); }));
        std::size_t added = 0;
        while (!ledger::two_thirds(left + added, view_.tip->finality.voters.size() + added))
            ++added;
        return added;
    }

    [[nodiscard]] bool loses_own_values() const {
        return is_at_founder_ && view_.private_values &&
               view_.private_values->restricted.only_here > 0;
    }
    [[nodiscard]] bool loses_files() const {
        const auto& files = info_.attachments;
        return is_at_founder_ && (files.lacks_copies || (nodes_.empty() && files.stored > 0));
    }

    void find_unshared_roles() {
        for (const auto& name : ledger::readable_collections(founder_)) {
            const auto reads = [&](const auto& wallet) { return ledger::may_read(wallet, name); };
            if (reads(founder_) && std::ranges::none_of(nodes_, reads) &&
                !registers::find_table(state_, name)->is_for_owner())
                unshared_roles_.push_back("reads_" + name);
        }
    }

    /// Returns the miners and witnesses that are not connected, or do not do their work.
    [[nodiscard]] Wallets list_idle_nodes() const {
        Wallets idle;
        for (const char* role : {"witness", "miner"})
            for (const auto& id : ledger::wallets_with_role(state_, role)) {
                if (id == founder_.id || idle.size() == kStepWalletsMax ||
                    std::ranges::contains(idle, id, &ledger::Wallet::id))
                    continue;
                auto wallet = ledger::find_wallet(state_, id).value();
                if (!is_running(id) || (wallet.has_role("witness") && !is_voter(wallet)) ||
                    (wallet.has_role("miner") && !may_be_mining(view_, info_, id)))
                    idle.push_back(std::move(wallet));
            }
        return idle;
    }

    /// Returns the running nodes without this role.  The first ones belong to different
    /// organisations, and not to that of the founder.
    [[nodiscard]] Wallets list_candidates(const char* role) const {
        std::set<std::string> seen{std::string{founder_.organisation()}};
        for (const auto& node : nodes_)
            if (node.has_role(role)) seen.emplace(node.organisation());
        Wallets first;
        Wallets others;
        for (const auto& node : nodes_)
            if (!node.has_role(role))
                (seen.emplace(node.organisation()).second ? first : others).push_back(node);
        std::ranges::move(others, std::back_inserter(first));
        return first;
    }

    [[nodiscard]] Json choose_node_step() const {
        if (const auto idle = list_idle_nodes(); !idle.empty()) return make_start_step(idle);
        const auto missing = count_missing_witnesses();
        auto chosen = list_candidates(missing > 0 ? "witness" : "miner");
        const auto count = std::max<std::size_t>(missing, 1);
        if (chosen.size() < count || nodes_.size() < 2) return make_invitation_step();
        chosen.erase(chosen.begin() + static_cast<std::ptrdiff_t>(count), chosen.end());
        std::vector<std::string> roles{"miner"};
        if (missing > 0) roles.emplace_back("witness");
        return make_step("promote",
                         fmt::format("Let {} mine{}. An admin runs {}.", join_wallet_names(chosen),
                                     missing > 0 ? " and vote" : "",
                                     write_role_commands(chosen, roles)),
                         chosen, roles);
    }

    /// Returns the roles that the admins must grant before the node can get them.
    [[nodiscard]] std::vector<std::string> list_ungranted(const ledger::Wallet& node) const {
        std::vector<std::string> roles;
        if (node.staff)
            std::ranges::set_difference(
                unshared_roles_,
                ledger::find_organisation(state_, node.organisation()).value().roles,
                std::back_inserter(roles));
        return roles;
    }

    /// A further reader cannot be made to forget.  So it rather waits for a node that has the
    /// roles, or else takes the one that reads most tables already.  Requires: another node runs.
    [[nodiscard]] Json choose_reader_step() const {
        auto absent = list_idle_nodes();
        std::erase_if(absent, [&](const ledger::Wallet& one) {
            return std::ranges::none_of(unshared_roles_,
                                        [&](const auto& role) { return one.has_role(role); });
        });
        if (!absent.empty()) return make_start_step(absent);
        const auto tables = ledger::readable_collections(founder_);
        const auto& node = *std::ranges::min_element(nodes_, {}, [&](const ledger::Wallet& one) {
            const auto is_closed = [&](const auto& name) { return !ledger::may_read(one, name); };
            return std::tuple{std::ranges::count_if(tables, is_closed), list_ungranted(one).size(),
                              !one.has_role("witness")};
        });
        const auto ungranted = list_ungranted(node);
        auto opened = list_opened(state_, ungranted.empty() ? unshared_roles_ : ungranted);
        const auto text = fmt::format(
            "Let {} keep the private values. That opens {} to {}. ", base::quote_json(node.name),
            write_opened_tables(opened),
            ungranted.empty() ? std::string{"everyone who runs that node"}
                              : fmt::format("the organisation {}, and to any staff whom its "
                                            "managers choose",
                                            node.organisation()));
        auto step =
            ungranted.empty()
                ? make_step("read",
                            text + (node.staff ? "Its manager" : "An admin") + " runs " +
                                write_role_commands({node}, unshared_roles_) + '.',
                            {node}, unshared_roles_)
                : make_step("grant",
                            fmt::format("{}First, an admin runs `jotchain organisation grant {} "
                                        "--give {}`.",
                                        text, node.organisation(), fmt::join(ungranted, ",")),
                            {node}, ungranted);
        step.set("opens", std::move(opened));
        if (node.staff) step.set("organisation", node.organisation());
        return step;
    }

    /// With two admins, both must always agree.  So it names wallets only if they make three.
    [[nodiscard]] Json choose_admin_step() const {
        const auto admins = ledger::wallets_with_role(state_, "admin");
        std::set<std::string> represented;
        for (const auto& id : admins)
            represented.emplace(ledger::find_wallet(state_, id).value().organisation());
        Wallets chosen;
        for (const auto& id : ledger::organisation_ids(state_)) {
            if (represented.contains(id)) continue;
            const auto organisation = ledger::find_organisation(state_, id).value();
            for (const auto& manager : organisation.managers)
                if (auto wallet = ledger::find_wallet(state_, manager).value();
                    !wallet.revoked && !wallet.is_held()) {
                    chosen.push_back(std::move(wallet));
                    break;
                }
            if (admins.size() + chosen.size() == kAdminsWanted)
                return make_step("admins",
                                 "Have three admins, for example with " +
                                     join_wallet_names(chosen) + ". An admin runs " +
                                     write_role_commands(chosen, {"admin"}) + '.',
                                 chosen, {"admin"});
        }
        return make_step("admins", "Have three admins. An admin runs `jotchain roles NAME --give "
                                   "admin` for each further one.");
    }

    const engine::View& view_;
    const NodeInfo& info_;
    const ledger::State& state_;
    const ledger::Wallet founder_;
    bool is_at_founder_ = false;
    Wallets nodes_;  // that run, without the founder's
    Wallets bottlenecks_;
    std::vector<std::string> unshared_roles_;  // with which only the founder's node reads; sorted
};

}  // namespace

std::optional<Json> describe_survival(const engine::View& view, const NodeInfo& info) {
    // The id of a wallet is that of its first key.
    const auto founder = ledger::find_wallet(view.tip->state, {view.genesis->miner().hash});
    if (!founder || view.is_catching_up || view.tip->height().value < 2) return std::nullopt;
    const RemainingNetwork rest{view, info, *founder};
    auto survival = Json::object({{"founder", founder->name},
                                  {"gaps", rest.list_gaps()},
                                  {"witnesses", std::ssize(view.tip->finality.voters)}});
    if (rest.relies_on_backups())
        survival.set("backed_up", true);
    else if (auto step = rest.choose_step())
        survival.set("next", std::move(*step));
    survival.set("own_steps", list_organisation_steps(
                                  view, info, base::loose::member_or_null(survival, "next")));
    return survival;
}

}  // namespace api
