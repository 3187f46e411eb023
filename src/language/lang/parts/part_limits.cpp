// SPDX-License-Identifier: Apache-2.0
#include "lang/parts/part_limits.hpp"

#include <algorithm>
#include <cstddef>

#include "base/loose_json.hpp"
#include "contract/parts.hpp"

namespace lang {

namespace {

/// The record of a part also has its time or its height.
std::size_t measure_record(const base::Json& part) { return base::write_json(part).size() + 48; }

Diagnostic describe_large_part(const std::string& table, const File& file) {
    if (table.empty())
        return {{},
                "the messages and roles of this contract, and its actions without a table, are too "
                "large",
                "they can have 47 KiB with their labels; move some actions to another contract"};
    return {std::ranges::find(file.collections, table, &Collection::name)->position,
            "the description of " + quoted(table) + " is too large",
            "a table can have 47 KiB with its views, forms and labels; move some columns to "
            "another table, or shorten its comments"};
}

}  // namespace

std::optional<Diagnostic> find_exceeded_part_limit(const ContractParts& parts, const File& file) {
    constexpr const char* kSplitAdvice = "move some tables to another contract";
    std::size_t bytes = 0;
    for (const auto& [table, part] : parts.description_parts) {
        if (measure_record(part) > kPartBytesWithAnyKey) return describe_large_part(table, file);
        bytes += measure_record(part);
    }
    if (parts.description_parts.size() > contract::kDescriptionPartsMax)
        return Diagnostic{{}, "this contract has more than 255 tables", kSplitAdvice};
    if (bytes > contract::kPartedDescriptionBytesMax)
        return Diagnostic{{}, "the description of this contract has more than 4 MiB", kSplitAdvice};
    for (const auto& part : parts.source_parts) bytes += measure_record(part);
    for (const auto& part : parts.function_parts) bytes += measure_record(part);
    if (bytes > contract::kTakenBytesMax)
        return Diagnostic{{}, "this contract has more than 16 MiB with its programs", kSplitAdvice};
    return std::nullopt;
}

}  // namespace lang
