// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "ledger/state.hpp"
#include "ledger/tx.hpp"

namespace ledger {

/// A transaction to parse and verify.  The job owns its input and reads no state and no file.
struct VerificationJob {
    std::string token;
    base::EntryId id;
    std::shared_ptr<const Wallet> sender;

    /// Returns nullopt if the token is not valid.  `verify_tx` gives the reason.
    [[nodiscard]] std::optional<VerifiedTx> run(jose::Verifier& verifier) const {
        auto tx = parse_tx(token, id);
        if (!tx) return std::nullopt;
        auto verified = VerifiedTx::verify(std::move(*tx), sender->key, verifier);
        return verified ? std::optional{std::move(*verified)} : std::nullopt;
    }
};

/// Runs jobs before their results are needed.  A result depends only on its job, so code that uses
/// this interface stays deterministic.  node::VerifierThreads implements it.
class TxVerifiers {
  public:
    /// The destructor cancels the jobs that have not begun.
    class Batch {
      public:
        virtual ~Batch() = default;
        /// Returns the result of a job, and runs jobs until there is one.  A second call returns
        /// nullopt.
        virtual std::optional<VerifiedTx> take(std::size_t job) = 0;
        /// Sleeps until the job is done, unless no other thread can run it.
        virtual void wait(std::size_t job) = 0;
    };

    virtual ~TxVerifiers() = default;
    /// Requires: this object outlives the batch.
    virtual std::unique_ptr<Batch> start(std::vector<VerificationJob> jobs) = 0;
};

}  // namespace ledger
