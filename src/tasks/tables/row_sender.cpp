// SPDX-License-Identifier: Apache-2.0
#include "tables/row_sender.hpp"

#include <algorithm>
#include <future>
#include <ranges>
#include <utility>

#include "api/batch_limits.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/node_reply.hpp"
#include "client/outcome.hpp"
#include "client/transaction_polls.hpp"
#include "client/transactions.hpp"
#include "contract/contract.hpp"
#include "ledger/limits.hpp"
#include "log/notes.hpp"
#include "tables/final_rows.hpp"
#include "tables/rate_notice.hpp"
#include "tables/wait_notice.hpp"

namespace tables {

using namespace client;
using base::Json;

namespace {

/// The node executes them in about a tenth of a second, in which its other clients wait.
constexpr std::size_t kTransactionsPerBatch = 16;
/// This is about two full blocks.  The pool takes 256 transactions of a wallet.
constexpr std::size_t kPendingOfImportMax = 192;
constexpr int kRoundsWithoutBlockMax = 3;

}  // namespace

RowSender::RowSender(Settings settings, const RowSealer& sealer, jose::Signer& signer,
                     ImportJournal& journal)
    : settings_{std::move(settings)},
      sealer_{sealer},
      signer_{signer},
      journal_{journal},
      batches_{settings_.node, settings_.force},
      batch_size_{kTransactionsPerBatch},
      outcome_{settings_.node, signer.key().id()} {
    const auto network = settings_.node.get("/v1/network");
    network_ = parse_network_id(text_of(network, "id"));
    params_ = member_of(network, "params");
    gas_max_ = number_of(params_, "tx_gas_max");
}

void RowSender::send(const RowList& rows, const RowProgress& progress) {
    queue_.assign(rows.begin(), rows.end());
    for (int idle_rounds = 0; !queue_.empty();) {
        if (idle_rounds == kRoundsWithoutBlockMax)
            throw RefusedError{"The node loses the transactions. `jotchain status` shows why."};
        const auto first_seq = settings_.seq;
        RowList again;
        while (again.empty() && !(queue_.empty() && signed_.empty()) && submit_batch()) {
            if (pending_.size() >= kPendingOfImportMax) await_oldest(api::kAppliedIdsMax, again);
            if (progress) progress(rows.size() - queue_.size(), rows.size());
        }
        take_back_signed();
        await_oldest(pending_.size(), again);
        queue_.insert(queue_.begin(), again.begin(), again.end());
        idle_rounds = settings_.seq == first_seq ? idle_rounds + 1 : 0;
    }
}

void RowSender::sign_until(std::size_t count) {
    if (queue_.empty() || signed_.size() >= count) return;
    while (!queue_.empty() && signed_.size() < count) sign_next();
    journal_.sync();
}

void RowSender::sign_next() {
    ActionBatch batch{gas_max_};
    Submission next;
    const auto find_lost = [this](const ImportRow* row) {
        const auto found = lost_in_.find(row);
        return found == lost_in_.end() ? std::string_view{} : found->second;
    };
    for (auto* row : queue_) {
        if (batch.is_full() || find_lost(row) != find_lost(queue_.front())) break;
        if (!batch.add(sealer_.seal(row->action).value(), row->gas)) break;
        next.rows.push_back(row);
    }
    const auto seq = settings_.seq + std::ssize(pending_) + std::ssize(signed_);
    auto token = sign_unique(signer_, network_, seq, batch.actions(), settings_.node.clock().now());
    if (std::exchange(is_first_, false))
        if (const auto note = describe_limiting_parameter(
                params_, {std::ssize(next.rows), batch.gas(), std::ssize(token)},
                std::ssize(queue_));
            !note.empty())
            logging::write_note(note);
    next.id = id_of_transaction(token);
    next.seq = seq;
    next.text = contract::write_sd_jwt({std::move(token), batch.disclosures()});
    journal_.add(next.id, next.rows);
    queue_.erase(queue_.begin(), queue_.begin() + std::ssize(next.rows));
    signed_.push_back(std::move(next));
}

void RowSender::take_back_signed() {
    for (; !signed_.empty(); signed_.pop_back()) {
        const auto& last = signed_.back();
        for (const auto* row : last.rows) lost_in_[row] = last.id;
        queue_.insert(queue_.begin(), last.rows.begin(), last.rows.end());
    }
}

bool RowSender::submit_batch() {
    sign_until(batch_size_);
    std::vector<std::string> texts;
    for (const auto& next : signed_ | std::views::take(batch_size_)) texts.push_back(next.text);
    const bool is_parallel = settings_.node.transport().is_thread_safe();
    auto sending = std::async(is_parallel ? std::launch::async : std::launch::deferred, [&] {
        std::vector<http::HttpReply> replies;
        WaitNotice notice{settings_.node, settings_.wait_seconds};
        retry_while_busy(settings_.node.clock(), settings_.wait_seconds, [&] {
            replies = batches_.send(texts);
            if (is_busy(replies.front())) notice.update();
            return replies.front();
        });
        return replies;
    });
    sign_until(2 * batch_size_);
    const auto replies = sending.get();
    batch_size_ = std::min(2 * batch_size_, kTransactionsPerBatch);
    for (const auto& reply : replies) {
        if (has_code(reply, "seq_gap")) return false;
        if (&reply == replies.data() || !is_busy(reply)) use_reply(reply);
    }
    return true;
}

void RowSender::use_reply(const http::HttpReply& reply) {
    const auto answer = base::parse_json(reply.body).value_or(Json{});
    if (has_code(reply, "seq_used"))
        throw RefusedError{"Another program has used this wallet since the rows were checked."};
    if (has_code(reply, "bad_arguments") || answer.find("failure"))
        require_same_fields(settings_.node, settings_.action, settings_.schema);
    auto sent = std::move(signed_.front());
    signed_.pop_front();
    if (answer.find("failure") || answer.find("doubts")) {
        take_back_signed();
        const auto again = answer.find("failure") ? remove_failed_row(sent.rows, answer)
                                                  : remove_doubtful_rows(sent.rows, answer);
        queue_.insert(queue_.begin(), again.begin(), again.end());
        batch_size_ = 1;  // the next rows may fail too
        return;
    }
    if (read_reply(reply).find("warning") && std::exchange(settings_.prints_warning, false))
        logging::write_note("warning: " + text_of(answer, "warning"));
    for (std::int64_t index = 0; auto* row : sent.rows) row->receipt = {sent.id, index++};
    outcome_.record(network_, {sent.id, sent.seq,
                               settings_.node.clock().now().seconds + ledger::kTxLifetimeMax});
    pending_.push_back({std::move(sent.id), std::move(sent.rows)});
}

void RowSender::await_oldest(std::size_t count, RowList& again) {
    if (count == 0) return;
    std::vector<std::string> ids;
    for (const auto& sent : pending_ | std::views::take(count)) ids.push_back(sent.id);
    auto results = request_applied(settings_.node, ids);
    std::erase_if(results,
                  [](const auto& one) { return decide_outcome(one.second) == Outcome::waiting; });
    if (!results.contains(ids.back())) {
        // The earlier transactions of a wallet enter blocks first.
        results.emplace(ids.back(), wait_for_result(ids.back()));
        auto missing = ids;
        std::erase_if(missing, [&](const std::string& id) { return results.contains(id); });
        results.merge(request_applied(settings_.node, missing));
    }
    for (const auto& id : ids) {
        const auto known = results.find(id);
        const bool has_result =
            known != results.end() && decide_outcome(known->second) != Outcome::waiting;
        std::ranges::copy(
            use_result(pending_.front(), has_result ? known->second : wait_for_result(id)),
            std::back_inserter(again));
        pending_.pop_front();
    }
}

Json RowSender::wait_for_result(const std::string& id) const {
    WaitNotice notice{settings_.node, settings_.wait_seconds};
    for (TransactionPolls polls{settings_.node.clock(), id, api::WaitGoal::block,
                                settings_.wait_seconds};
         ;) {
        auto found = settings_.node.get(polls.next_path());
        if (decide_outcome(found) != Outcome::waiting) return found;
        notice.update();
        if (!polls.has_time())
            throw UnknownOutcomeError{
                (found.find("failure")
                     ? "A block that refuses a row is not final after "
                     : "No block that other members have contains the rows after ") +
                std::to_string(settings_.wait_seconds) + " s. `jotchain status` shows why."};
    }
}

RowList RowSender::use_result(const Submission& sent, const Json& found) {
    const auto outcome = decide_outcome(found);
    const bool is_lost = outcome == Outcome::lost || outcome == Outcome::dropped;
    if (!is_lost) ++settings_.seq;
    if (is_lost || outcome == Outcome::refused) {
        for (auto* row : sent.rows) {
            row->receipt = {};
            if (is_lost) lost_in_[row] = sent.id;
        }
        return is_lost ? sent.rows : remove_failed_row(sent.rows, found);
    }
    for (auto* row : sent.rows) row->receipt.height = number_of(found, "height");
    saved_.insert(saved_.end(), sent.rows.begin(), sent.rows.end());
    if (outcome != Outcome::final) unfinal_blocks_[text_of(found, "block")] = sent.rows[0]->receipt;
    return {};
}

bool RowSender::are_blocks_final() const {
    std::vector<std::string> ids;
    for (const auto& block : unfinal_blocks_) ids.push_back(block.second.transaction);
    const auto applied = request_applied(settings_.node, ids);
    return std::ranges::all_of(unfinal_blocks_, [&](const auto& block) {
        const auto& [id, receipt] = block;
        const auto known = applied.find(receipt.transaction);
        const auto found = known != applied.end()
                               ? known->second
                               : settings_.node.get("/v1/transactions/" + receipt.transaction +
                                                    "?height=" + std::to_string(receipt.height));
        return flag_of(found, "final") && text_of(found, "block") == id;
    });
}

void RowSender::wait_until_final() {
    const auto& node = settings_.node;
    bool is_final = saved_.empty();
    try {
        if (!is_final) {
            wait_for_final_transaction(node, saved_.back()->receipt.transaction,
                                       settings_.wait_seconds);
            is_final = are_blocks_final();
        }
    } catch (const UnknownOutcomeError&) {
        throw;
    } catch (const RefusedError&) {  // NOLINT(bugprone-empty-catch): the next step throws it again
    }
    if (!is_final) wait_for_final_rows(node, saved_, settings_.wait_seconds);
    outcome_.close();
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

RowList RowSender::remove_doubtful_rows(RowList rows, const Json& answer) {
    for (const Json& doubt : list_of(answer, "doubts")) {
        const auto index = doubt.find("action") ? number_of(doubt, "action") : -1;
        if (index < 0 || index >= std::ssize(rows))
            throw RefusedError{text_of(answer, "detail") + ' ' + advise_force(answer)};
        rows[static_cast<std::size_t>(index)]->refuse(
            {text_of(doubt, "code"), text_of(doubt, "message") + ' ' + advise_force(answer)});
    }
    std::erase_if(rows, [](const auto* row) { return row->status == RowStatus::faulty; });
    return rows;
}

}  // namespace tables
