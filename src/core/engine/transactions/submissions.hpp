// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "engine/consensus/clock_check.hpp"
#include "engine/transactions/private_values.hpp"
#include "engine/transactions/transactions.hpp"

namespace engine {

/// Answers the clients that submit transactions.
class Submissions : public Handler {
  public:
    Submissions(const Context& context, Transactions& transactions, PrivateValues& private_values,
                const ClockCheck& clock)
        : Handler{context},
          transactions_{transactions},
          private_values_{private_values},
          clock_{clock} {}

    void on(const TokenSubmitted& event);

  private:
    void accept(const TokenSubmitted& event, const Pool::Admission& admission);
    void refuse(Ticket ticket, base::Refusal why);

    Transactions& transactions_;
    PrivateValues& private_values_;
    const ClockCheck& clock_;
};

}  // namespace engine
