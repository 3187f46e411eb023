// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "chain/chain.hpp"
#include "engine/consensus/clock_guard.hpp"
#include "engine/outbox.hpp"
#include "engine/pauses.hpp"

namespace engine {

/// The base of the classes that handle events.  Each has one topic.  It tells the parts of that
/// topic what happened, asks them what to do, and turns their answers into effects.
///
/// All handlers use the six objects below.  Anything else is a private field of one handler, or an
/// argument of its constructor.  A handler can get only handlers that Engine has constructed before
/// it, so calls never form a cycle.
class Handler {
  public:
    /// Engine owns these objects.
    struct Context {
        const chain::Chain& chain;  // only ChainUpdates can change it
        ledger::ValidationCache& cache;
        const base::Time& now;  // of the current step; the guard may hold it
        const ClockGuard& clock_guard;
        Pauses& pauses;
        Outbox& outbox;
    };
    Handler(const Handler&) = delete;
    Handler& operator=(const Handler&) = delete;

  protected:
    explicit Handler(const Context& context)
        : chain_{context.chain},
          cache_{context.cache},
          now_{context.now},
          clock_guard_{context.clock_guard},
          pauses_{context.pauses},
          outbox_{context.outbox} {}
    ~Handler() = default;

    /// What the clock shows.  Use it only for the times that others have signed, because these can
    /// confirm a jump.
    [[nodiscard]] base::Time clock_now() const { return {now_.seconds + clock_guard_.jump()}; }

    const chain::Chain& chain_;
    ledger::ValidationCache& cache_;
    const base::Time& now_;
    const ClockGuard& clock_guard_;
    Pauses& pauses_;
    Outbox& outbox_;
};

}  // namespace engine
