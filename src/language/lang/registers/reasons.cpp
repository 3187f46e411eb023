// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/reasons.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lang/registers/declarations.hpp"

namespace lang {

namespace {

constexpr std::int64_t kReasonLengthMax = 1'000;  // in characters; the trail takes no more

bool fits_into_trail(const Type& type) {
    if (type.is(Type::Kind::sealed)) return true;
    if (!type.is(Type::Kind::text) || !type.limits) return false;
    return type.limits->max.value_or(0) <= kReasonLengthMax;
}

}  // namespace

const Parameter* find_reason(const Function& function) {
    const auto found = std::ranges::find(function.parameters, kReasonParameter, &Parameter::name);
    return found == function.parameters.end() ? nullptr : &*found;
}

bool takes_reason(const Right& right, const Collection& collection, const File& file) {
    if (file.generation < 3 || right.verb == "create" || right.verb == "sign" ||
        right.verb == "recompute")
        return false;
    const auto* member = find_rules(collection, kReasonParameter);
    return right.verb == "update" || member == nullptr || !member->is_key;
}

// People write names into reasons.  But that of an erasure must outlast it, and the owner of a
// record must be able to read why another organisation has changed it.
bool has_private_reason(const Right& right, const Collection& collection) {
    return collection.type.has_private && right.verb != "erase" && !right.for_any_owner;
}

std::string write_reason_parameter(const Right& right, const Collection& collection) {
    const char* privacy = collection.type.has_own ? "private(owner) " : "private ";
    return fmt::format("{}{}: {}string(1..{})", kReasonParameter, right.needs_reason ? "" : "?",
                       has_private_reason(right, collection) ? privacy : "", kReasonLengthMax);
}

std::vector<Diagnostic> find_lost_reasons(const File& file) {
    std::vector<Diagnostic> warnings;
    if (file.generation < 3 || file.name.empty()) return warnings;
    for (const auto& action : file.functions) {
        const auto* reason = find_reason(action);
        if (!action.is_action || !action.generated_for.empty() || reason == nullptr) continue;
        const auto index = static_cast<std::size_t>(reason - action.parameters.data());
        if (!fits_into_trail(action.variables.at(index).type))
            warnings.push_back(
                {reason->position, "the trail has only a reason that is short text, or private",
                 fmt::format("write `reason: string(1..{})`", kReasonLengthMax), true});
    }
    return warnings;
}

}  // namespace lang
