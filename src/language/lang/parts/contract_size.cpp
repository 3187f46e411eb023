// SPDX-License-Identifier: Apache-2.0
#include "lang/parts/contract_size.hpp"

#include <algorithm>

#include "lang/description.hpp"
#include "lang/parser.hpp"
#include "lang/registers/expansion.hpp"

namespace lang {

std::size_t measure_largest_action(const Contract& contract) {
    std::size_t bytes = 0;
    for (const auto& action : contract.actions)
        bytes = std::max(bytes, base::write_json(payload(action, {})).size());
    return bytes;
}

std::size_t measure_usage(const Contract& contract, std::string_view source) {
    const auto described = measure_description(contract.collections, contract.description);
    return std::max({1000 * described / find_description_limit(contract.file),
                     1000 * source.size() / kWholeSourceBytesMax,
                     1000 * contract.actions.size() / limit_actions(contract.file)});
}

}  // namespace lang
