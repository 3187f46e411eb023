// SPDX-License-Identifier: Apache-2.0
#include "tables/row_sender.hpp"

#include <algorithm>
#include <utility>

#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/node_reply.hpp"
#include "client/outcome.hpp"
#include "client/transaction_polls.hpp"
#include "client/transactions.hpp"
#include "contract/contract.hpp"
#include "log/notes.hpp"

namespace tables {

using namespace client;
using base::Json;

namespace {

/// This is about one block.  A node executes all that remain pending again after each block.
constexpr std::size_t kPendingOfImportMax = 64;
constexpr int kRoundsWithoutBlockMax = 3;

}  // namespace

RowSender::RowSender(Settings settings, jose::Signer& signer, ImportJournal& journal)
    : settings_{std::move(settings)}, signer_{signer}, journal_{journal} {
    const auto network = get(settings_.url, "/v1/network");
    network_ = parse_network_id(text_of(network, "id"));
    gas_max_ = number_of(member_of(network, "params"), "tx_gas_max");
}

void RowSender::send(const RowList& rows, const RowProgress& progress) {
    queue_.assign(rows.begin(), rows.end());
    for (int idle_rounds = 0; !queue_.empty();) {
        if (idle_rounds == kRoundsWithoutBlockMax)
            throw RefusedError{"The node loses the transactions. `jotchain status` shows why."};
        const auto first_seq = settings_.seq;
        while (!queue_.empty() && pending_.size() < kPendingOfImportMax && submit_next()) continue;
        RowList again;
        for (const auto& sent : std::exchange(pending_, {}))
            std::ranges::copy(await(sent), std::back_inserter(again));
        queue_.insert(queue_.begin(), again.begin(), again.end());
        idle_rounds = settings_.seq == first_seq ? idle_rounds + 1 : 0;
        if (progress) progress(rows.size() - queue_.size(), rows.size());
    }
}

bool RowSender::submit_next() {
    ActionBatch batch{gas_max_};
    Submission sent;
    const auto find_lost = [this](const ImportRow* row) {
        const auto found = lost_in_.find(row);
        return found == lost_in_.end() ? std::string_view{} : found->second;
    };
    for (auto* row : queue_) {
        if (find_lost(row) != find_lost(queue_.front())) break;
        if (!batch.add(SealedAction::seal(settings_.schema, row->action).value(), row->gas)) break;
        sent.rows.push_back(row);
    }
    const auto token =
        sign_unique(signer_, network_, settings_.seq + std::ssize(pending_), batch.actions());
    sent.id = base::hex(base::sha256(token));
    journal_.add(sent.id, sent.rows);
    const auto body = contract::write_sd_jwt({token, batch.disclosures()});
    const auto reply = retry_while_busy(settings_.wait_seconds,
                                        [&] { return post_transaction(settings_.url, body); });
    const auto answer = base::parse_json(reply.body).value_or(Json{});
    if (has_code(reply, "seq_gap")) return false;
    if (has_code(reply, "seq_used"))
        throw RefusedError{"Another program has used this wallet since the rows were checked."};
    if (has_code(reply, "bad_arguments") || answer.find("failure"))
        require_same_fields(settings_.url, settings_.action, settings_.schema);
    queue_.erase(queue_.begin(), queue_.begin() + std::ssize(sent.rows));
    if (answer.find("failure")) {
        const auto again = remove_failed_row(sent.rows, answer);
        queue_.insert(queue_.begin(), again.begin(), again.end());
        return true;
    }
    if (read_reply(reply).find("warning") && std::exchange(settings_.prints_warning, false))
        logging::write_note("warning: " + text_of(answer, "warning"));
    for (std::int64_t index = 0; auto* row : sent.rows) row->receipt = {sent.id, index++};
    pending_.push_back(std::move(sent));
    return true;
}

Json RowSender::wait_for_result(const std::string& id) const {
    for (TransactionPolls polls{id, api::WaitGoal::block, settings_.wait_seconds};;) {
        auto found = get(settings_.url, polls.next_path());
        if (decide_outcome(found) != Outcome::waiting) return found;
        if (!polls.has_time())
            throw RefusedError{(found.find("failure")
                                    ? "A block that refuses a row is not final after "
                                    : "No block that other members have contains the rows after ") +
                               std::to_string(settings_.wait_seconds) +
                               " s. `jotchain status` shows why."};
    }
}

RowList RowSender::await(const Submission& sent) {
    const auto found = wait_for_result(sent.id);
    const auto outcome = decide_outcome(found);
    const bool is_lost = outcome == Outcome::lost;
    if (!is_lost) ++settings_.seq;
    if (is_lost || outcome == Outcome::refused) {
        for (auto* row : sent.rows) {
            row->receipt = {};
            if (is_lost) lost_in_[row] = sent.id;
        }
        return is_lost ? sent.rows : remove_failed_row(sent.rows, found);
    }
    for (auto* row : sent.rows) row->receipt.height = number_of(found, "height");
    last_saved_ = sent.id;
    if (outcome != Outcome::final)
        unfinal_blocks_[text_of(found, "block")] =
            sent.id + "?height=" + std::to_string(number_of(found, "height"));
    return {};
}

bool RowSender::wait_if_finality_is_fast() const {
    if (last_saved_.empty()) return false;
    try {
        TransactionPolls polls{last_saved_, api::WaitGoal::saved, settings_.wait_seconds};
        if (!flag_of(get(settings_.url, polls.next_path()), "final")) return false;
        // A reorganisation could have changed the results of the rows.
        return std::ranges::all_of(unfinal_blocks_, [&](const auto& block) {
            const auto& [id, transaction] = block;
            const auto found = get(settings_.url, "/v1/transactions/" + transaction);
            return flag_of(found, "final") && text_of(found, "block") == id;
        });
    } catch (const std::runtime_error&) {
        return false;  // The rows are in blocks, so the import has succeeded.
    }
}

RowList RowSender::remove_failed_row(RowList rows, const Json& answer) {
    const Json& failure = member_of(answer, "failure");
    const auto index = number_of(failure, "action");
    if (index < 0 || index >= std::ssize(rows))
        throw RefusedError{"The node reports a failure of an action that was not sent."};
    const auto failed = rows.begin() + index;
    const auto status = number_of(member_of(answer, "receipt"), "status");
    if (index > 0 && status == std::to_underlying(contract::Status::out_of_gas)) {
        (*failed)->gas = gas_max_;  // the rows before it used the gas, so it is sent alone
        return rows;
    }
    (*failed)->set_status(RowStatus::faulty, text_of(failure, "message"));
    rows.erase(failed);
    return rows;
}

}  // namespace tables
