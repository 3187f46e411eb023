// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <expected>
#include <functional>
#include <string>
#include <vector>

#include "client/clock.hpp"
#include "client/node.hpp"
#include "contract/disclosure.hpp"
#include "contract/schema.hpp"
#include "http/http_client.hpp"
#include "ledger/limits.hpp"

namespace tables {

inline constexpr const char* kRowTooLong =
    "The row is too long for a transaction. Shorten its values.";

/// An action whose private values are replaced by digests.
struct SealedAction {
    base::Json action;
    std::vector<contract::Disclosure> disclosures;
    std::size_t action_bytes = 0;  // each with its separator
    std::size_t disclosure_bytes = 0;

    /// Uses new salts each time.  The error says why no transaction can contain the action.
    static std::expected<SealedAction, std::string> seal(const contract::Schema& schema,
                                                         base::Json plain,
                                                         contract::PlainSchemas& known);
};

/// Collects as many actions as fit into one transaction and one request.
class ActionBatch {
  public:
    explicit ActionBatch(std::int64_t gas_max) : gas_max_{gas_max} {}
    /// Returns false if the action does not fit.  The first result of `seal` always fits.
    bool add(SealedAction sealed, std::int64_t gas);
    [[nodiscard]] bool is_full() const { return actions_.size() == ledger::kActionsMax; }
    /// Estimates the gas of the whole transaction.
    [[nodiscard]] std::int64_t gas() const;

    [[nodiscard]] const base::Json::Array& actions() const { return actions_; }
    [[nodiscard]] const std::vector<contract::Disclosure>& disclosures() const {
        return disclosures_;
    }

  private:
    base::Json::Array actions_;
    std::vector<contract::Disclosure> disclosures_;
    std::size_t action_bytes_ = 0;
    std::size_t disclosure_bytes_ = 0;
    std::int64_t gas_ = 0;
    std::int64_t gas_max_;
};

/// Whether the node is busy or its pool is full.
bool is_busy(const http::HttpReply& reply);
/// Sends a request.  Repeats it for up to `seconds` while the node is busy.
http::HttpReply retry_while_busy(client::Clock& clock, int seconds,
                                 const std::function<http::HttpReply()>& request);

/// Throws RefusedError if a new version has given the action another schema.  The errors of the
/// node would then name fields that the user has never seen.
void require_same_fields(const client::Node& node, const std::string& action,
                         const contract::Schema& schema);

}  // namespace tables
