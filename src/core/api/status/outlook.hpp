// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "api/status/node_info.hpp"
#include "engine/view.hpp"
#include "ledger/apply.hpp"

namespace api {

/// Whose nodes a network needs from a state on, if no further transaction follows.
class Outlook {
  public:
    /// `context` is that of the block that leads to the state.
    Outlook(const contract::RecordView& state, const ledger::TxContext& context,
            ledger::ValidationCache& cache);

    /// Says why the network would stop with this outlook, and what to do.  Returns an empty text if
    /// it is no worse off than with `before`.
    [[nodiscard]] std::string explain_stop(const Outlook& before, const engine::View& view,
                                           const NodeInfo& info) const;

    bool operator==(const Outlook&) const = default;

  private:
    struct Voter {
        base::KeyId key;
        bool may_vote = false;  // its wallet is not revoked
        bool operator==(const Voter&) const = default;
    };
    /// What the worst list of voters lacks for two thirds.
    struct Shortfall {
        std::size_t votes = 0;
        std::vector<Voter> absent = {};
    };
    using IsRunning = std::function<bool(const base::KeyId&)>;

    [[nodiscard]] Shortfall find_shortfall(const IsRunning& is_running) const;
    [[nodiscard]] std::string explain_finality_stop(const Outlook& before, const engine::View& view,
                                                    const NodeInfo& info) const;
    [[nodiscard]] std::string explain_mining_stop(const Outlook& before, const engine::View& view,
                                                  const NodeInfo& info) const;

    /// The voters of now and of each later change.  A key that has not voted yet is in none of
    /// them: it enters only if its node runs, and then makes no list worse.
    std::vector<std::vector<Voter>> lists_;
    std::vector<base::WalletId> miners_;
};

}  // namespace api
