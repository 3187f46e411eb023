// SPDX-License-Identifier: Apache-2.0
// Runs all guards of a node, for submissions and for dry runs.
#pragma once
#include <functional>
#include <memory>
#include <span>

#include "api/admission/doubts.hpp"
#include "api/admission/erasure_guards.hpp"
#include "api/admission/record_guards.hpp"
#include "api/endpoints.hpp"
#include "api/status/node_info.hpp"

namespace api {

/// Any thread but the loop may call it.
class Guards {
  public:
    using ReadInfo = std::function<std::shared_ptr<const NodeInfo>()>;

    Guards(ReadInfo read_info, AskReadModel ask)
        : read_info_{std::move(read_info)}, ask_{std::move(ask)} {}

    /// Sets `find_doubts`, which the engine calls when it has executed the transaction.
    /// `submit_token` has run the guards that need no execution.
    void prepare(SubmitToken& submission, const engine::View& view) const;

    /// Finds the doubts about the transactions of one dry run.
    class Trial {
      public:
        /// `actions` has those of all transactions.  The arguments must outlive the object.
        Trial(const Guards& guards, const engine::View& view, const Caller& caller,
              const ledger::Wallet& sender, const base::Json::Array& actions);

        /// `receipt` is null if the actions need the approval of other admins.
        Doubts check(const base::Json::Array& actions, const ledger::Receipt* receipt,
                     const contract::RecordView& before,
                     std::span<const contract::Disclosure> disclosures);

      private:
        const Guards& guards_;
        const engine::View& view_;
        const ledger::Wallet& sender_;
        std::optional<GuardReader> reader_;
        RecordGuards records_;
    };

  private:
    [[nodiscard]] Doubts try_erasures(const ledger::Transaction& tx,
                                      const engine::View& view) const;

    ReadInfo read_info_;
    AskReadModel ask_;
    std::shared_ptr<LookIndex> index_ = std::make_shared<LookIndex>();
};

}  // namespace api
