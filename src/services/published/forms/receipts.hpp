// SPDX-License-Identifier: Apache-2.0
// Makes one entry of a form that is sent twice, by a double click or by reloading the receipt.
//
// Each page has a random *ticket*, and the same answers with the same ticket get the same number.
// Equal answers alone must not, or anybody could test whether a certain person has applied.
// The numbers are only in memory.  So a ticket ends with the process, and its sender is then asked
// before a second entry can be made.  A ticket also ends when its form changes.
#pragma once
#include <cstddef>
#include <deque>
#include <expected>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "inbox/inbox.hpp"

namespace published {

/// Any thread may call it.
class Receipts {
  public:
    using Outcome = std::expected<std::string, inbox::Refusal>;
    using Listener = std::function<void(const Outcome&)>;
    static constexpr std::size_t kNumbersMax = 10'000;

    Receipts();

    [[nodiscard]] std::string make_ticket(const std::string& fingerprint) const;
    [[nodiscard]] bool is_current(const std::string& ticket, const std::string& fingerprint) const;

    /// Returns the number that the request with this digest has got.
    [[nodiscard]] std::optional<std::string> find_number(const std::string& digest) const;
    /// Calls the listener once the outcome is known.  Returns true for the first such request,
    /// whose caller must save the entry and call `finish`.
    bool await(const std::string& digest, Listener listener);
    void finish(const std::string& digest, const Outcome& outcome);

  private:
    [[nodiscard]] std::string make_stamp(const std::string& fingerprint) const;

    const std::string process_id_;
    mutable std::mutex mutex_;
    std::map<std::string, std::vector<Listener>> waiting_;
    std::map<std::string, std::string> numbers_;
    std::deque<std::string> order_;  // the keys of `numbers_`, the oldest first
};

}  // namespace published
