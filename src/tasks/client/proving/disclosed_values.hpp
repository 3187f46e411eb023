// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <span>
#include <string>
#include <string_view>

#include "chain/proof_token.hpp"
#include "contract/disclosure.hpp"

namespace client {

/// The private values that the holder of a valid proof has appended to it (RFC 9901, section 7.1).
class DisclosedValues {
  public:
    /// Refuses with `bad_disclosure` unless each disclosure has its digest in the proven facts, and
    /// no digest occurs twice there.  Without disclosures, it accepts every proof.
    static base::RuleResult<DisclosedValues> check(const chain::CheckedProof& proof,
                                                   std::span<const contract::Disclosure> appended);

    /// Parses a record or the receipt of the proof, and puts the values in place of their digests.
    [[nodiscard]] base::Json reveal(std::string_view fact) const;

  private:
    std::map<std::string, base::Json> values_;  // by digest
};

}  // namespace client
