// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "chain/chain.hpp"
#include "engine/outbox.hpp"
#include "engine/pauses.hpp"

namespace engine {

/// The base of the classes that handle events.  Each has one topic.  It tells the parts of that
/// topic what happened, asks them what to do, and turns their answers into effects.
///
/// All handlers use the five objects below.  Anything else is a private field of one handler, or an
/// argument of its constructor.  A handler can get only handlers that Engine has constructed before
/// it, so calls never form a cycle.
class Handler {
  public:
    /// Engine owns these objects.
    struct Context {
        const chain::Chain& chain;  // only ChainUpdates can change it
        ledger::ValidationCache& cache;
        const base::Time& now;  // of the current step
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
          pauses_{context.pauses},
          outbox_{context.outbox} {}
    ~Handler() = default;

    const chain::Chain& chain_;
    ledger::ValidationCache& cache_;
    const base::Time& now_;
    Pauses& pauses_;
    Outbox& outbox_;
};

}  // namespace engine
