// SPDX-License-Identifier: Apache-2.0
// Reads the files in which users name outsiders.  Both functions throw UsageError.
#pragma once
#include "vouchers/witness_policy.hpp"

namespace client {

vouchers::WitnessPolicy read_witness_policy(const std::string& file);
/// Returns the certificates in PEM.
std::string read_authority_certificates(const std::string& file);

}  // namespace client
