// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "chain/valid_block.hpp"
#include "ledger/state.hpp"
#include "registers/differences/contract_difference.hpp"

namespace api {

/// Compiles the source of a contract.  Returns why it does not give exactly these functions and
/// this description, or an empty text if it does.
std::string find_contract_mismatch(const registers::ContractDraft& draft,
                                   const std::string& source);

/// Reads the sources of single functions from the blocks.  `tip` must outlive the calls.
registers::FunctionSources read_function_sources(const chain::ValidBlock& tip);

/// Tells admins what the contracts in open changes would do, and whether their sources are genuine.
/// Not thread-safe.
///
/// Anyone can ask, and an admin can propose thousands of contracts.  So it keeps each review until
/// the functions or the uploads change, and makes only a few for one request.
class ContractReviews {
  public:
    static constexpr int kReviewsPerRequestMax = 4;

    /// Begins a request.  Forgets the reviews that the previous one has not used.
    void begin(const ledger::State& state, registers::FunctionSources sources = {});
    /// Returns the member `contracts` of an open change, and adds to its warnings.
    base::Json::Array review(const base::Json::Array& actions, base::Json::Array& warnings);

  private:
    struct Review {
        std::string basis;  // changes with the records from which it was made
        base::Json item;
        base::Json::Array warnings = {};
        std::set<std::string> roles = {};          // of its actions for any owner
        std::optional<std::string> mismatch = {};  // it depends only on the token
    };

    const Review& find_review(const std::string& token);
    void complete(Review& review, const base::Json& payload, const std::string& author) const;
    void read_functions();

    ledger::State state_;
    registers::FunctionSources sources_;
    std::vector<std::string> functions_;  // their names
    std::string functions_hash_;          // of their records; empty until they are needed
    int reviews_left_ = 0;
    std::map<base::Hash, Review> reviews_;  // by the id of the contract token
    std::map<base::Hash, Review> unused_;   // those that this request has not needed yet
};

}  // namespace api
