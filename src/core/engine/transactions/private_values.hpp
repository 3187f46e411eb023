// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "engine/consensus/clock_check.hpp"
#include "engine/peers/connections.hpp"
#include "engine/transactions/pool.hpp"

namespace private_data {
class Exchange;
struct Output;
struct Situation;
}  // namespace private_data

namespace engine {

/// Passes events on to private_data::Exchange, and turns its output into effects.
class PrivateValues : public Handler {
  public:
    /// `exchange` is null if the node keeps no private values.
    PrivateValues(const Context& context, const Connections& connections, const Pool& pool,
                  const ClockCheck& clock, std::shared_ptr<private_data::Exchange> exchange)
        : Handler{context},
          connections_{connections},
          pool_{pool},
          clock_{clock},
          exchange_{std::move(exchange)} {}

    /// Refuses a transaction if its disclosures do not match the digests that it has `written`, or
    /// if this node cannot store them.
    base::RuleResult<void> check(const TokenSubmitted& event, const ledger::Transaction& tx,
                                 const ledger::DigestIndex& written) const;
    /// Stores the values and sends them to other readers.  The client gets its reply when one of
    /// them has confirmed.  Requires: the transaction has disclosures, and has passed `check`.
    void submit(const TokenSubmitted& event);
    void receive(wire::PeerId from, const wire::PrivateMessage& message);
    void set_reader_token(std::string token);
    void tick();
    /// Call this before saved blocks leave the memory.
    void read_new_blocks();
    /// Returns the wallets of which this node knows that they have run a node.
    [[nodiscard]] std::vector<base::WalletId> known_members() const;
    void describe(View& view) const;

  private:
    [[nodiscard]] private_data::Situation situation() const;
    void add_effects(const private_data::Output& output);

    const Connections& connections_;
    const Pool& pool_;
    const ClockCheck& clock_;
    std::shared_ptr<private_data::Exchange> exchange_;
};

}  // namespace engine
