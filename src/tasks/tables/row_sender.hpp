// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <deque>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "client/node.hpp"
#include "client/submitting/batches.hpp"
#include "client/submitting/open_outcomes.hpp"
#include "jose/jws.hpp"
#include "tables/batch.hpp"
#include "tables/import_journal.hpp"
#include "tables/registers/row_sealer.hpp"

namespace tables {

/// Gets how many of all rows a step has finished.  It may be empty.
using RowProgress = std::function<void(std::size_t done, std::size_t all)>;

/// Sends rows in as few transactions as possible.  A row that the contract refuses becomes faulty,
/// and the other rows of its transaction are sent again.
///
/// A row moves from `queue_` to `signed_`, to `pending_`, and into a block.  These steps overlap:
/// while the node saves one batch, the sender signs the next, and blocks take the earlier ones.
class RowSender {
  public:
    struct Settings {
        client::Node node;
        std::string action;
        contract::Schema schema;
        /// The wallet's next number at the time when the rows were checked.  The sender never asks
        /// for a newer one.  So the node refuses to continue after a transaction that the check has
        /// not seen, such as the last one of an import that was killed.
        std::int64_t seq = 0;
        int wait_seconds = 0;
        bool prints_warning = true;  // the first one of the node
        std::string force = {};      // the value of that parameter
    };
    RowSender(Settings settings, const RowSealer& sealer, jose::Signer& signer,
              ImportJournal& journal);

    /// Returns when each row is faulty or in a block.  Throws RefusedError and ConnectionError.
    void send(const RowList& rows, const RowProgress& progress);
    /// Returns when all rows that were sent are final.  Throws as `wait_for_final_rows` does.
    void wait_until_final();

  private:
    struct Submission {
        std::string id;
        RowList rows;
        std::int64_t seq = 0;
        std::string text = {};  // with its disclosures; only until the node has accepted it
    };
    /// Signs rows of the queue until `signed_` has this many transactions, all in the journal.
    void sign_until(std::size_t count);
    void sign_next();
    /// Returns the rows of `signed_` to the queue.
    void take_back_signed();
    /// Returns false if the pending transactions must be awaited first.
    bool submit_batch();
    /// Handles the answer to the first transaction of `signed_`.
    void use_reply(const http::HttpReply& reply);
    /// Waits for the blocks of pending transactions.  Appends the rows that must be sent again.
    void await_oldest(std::size_t count, RowList& again);
    /// `found` is what has become of the transaction.  Returns the rows that must be sent again.
    RowList use_result(const Submission& sent, const base::Json& found);
    /// Returns false if another chain has replaced a block with rows.
    [[nodiscard]] bool are_blocks_final() const;
    base::Json wait_for_result(const std::string& id) const;
    /// `answer` has the receipt of a failed transaction.  Returns the rows that must be sent again.
    RowList remove_failed_row(RowList rows, const base::Json& answer);
    /// Does the same for the doubts that have arisen since the check.
    static RowList remove_doubtful_rows(RowList rows, const base::Json& answer);

    Settings settings_;
    const RowSealer& sealer_;
    jose::Signer& signer_;
    ImportJournal& journal_;
    client::BatchSender batches_;
    std::size_t batch_size_;  // in transactions
    base::NetworkId network_;
    base::Json params_;
    std::int64_t gas_max_ = 0;
    bool is_first_ = true;  // it has signed no transaction yet
    std::deque<ImportRow*> queue_;
    std::deque<Submission> signed_;
    std::deque<Submission> pending_;
    /// The id of the transaction in which a row was lost.  Other nodes may still have it, so its
    /// rows stay together and get its number again.  Under another number, they could apply twice.
    std::map<const ImportRow*, std::string> lost_in_;
    RowList saved_;
    client::OpenOutcome outcome_;  // of the last transaction that the node has accepted
    /// For the id of each block that was not final yet: one of its transactions.
    std::map<std::string, RowReceipt> unfinal_blocks_;
};

}  // namespace tables
