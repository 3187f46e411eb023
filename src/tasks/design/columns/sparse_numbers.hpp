// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <span>
#include <string>

namespace design {

/// Whether most values have many digits and lie far apart, as the numbers of people and phones do.
bool are_long_and_sparse(std::span<const std::string> values);

}  // namespace design
