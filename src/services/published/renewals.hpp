// SPDX-License-Identifier: Apache-2.0
// Passes a manager's decision on to the versions of a contract that are unrelated to the offer.
//
// Each version since the decision counts.  Otherwise the admins could register one that writes into
// a published column, use it, and return to the one that the manager has seen.
#pragma once
#include <mutex>
#include <string>
#include <vector>

#include "api/records/queries.hpp"
#include "engine/view.hpp"
#include "log/logger.hpp"
#include "published/offer.hpp"
#include "registers/differences/offers.hpp"

namespace published {

/// Any thread may call the functions.
class Renewals {
  public:
    explicit Renewals(const logging::Logger& log) : log_{log} {}

    /// Whether `renew` has work.  It parses the contracts only after one has changed.
    [[nodiscard]] bool is_due(const engine::View& node) { return !list_due(node).empty(); }
    /// Compiles the new versions, and waits for the disk.
    void renew(api::Queries& queries, const engine::View& node);

  private:
    struct Declared {
        Offer offer;
        registers::OfferName name;
    };
    std::vector<Declared> list_due(const engine::View& node);
    void read_offers(const engine::View& node);

    const logging::Logger& log_;
    std::mutex mutex_;
    std::string tip_;
    std::vector<std::string> contracts_;  // their records after that block
    std::vector<Declared> offers_;
};

}  // namespace published
