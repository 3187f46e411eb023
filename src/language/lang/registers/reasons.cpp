// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/reasons.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lang/registers/declarations.hpp"
#include "lang/rights/columns.hpp"

namespace lang {

namespace {

constexpr std::int64_t kReasonLengthMax = 1'000;  // in characters; the trail takes no more

constexpr const char* kBlankReasonCheck = R"(let _blanks = 0;
while (_blanks < len(reason)) {
    let _letter = slice(reason, _blanks, 1);
    if (_letter != " " && _letter != "\t" && _letter != "\n" && _letter != "\r" &&
        _letter != "\u00a0" && _letter != "\u200b" && _letter != "\u3000") { break; }
    _blanks = _blanks + 1;
}
require(_blanks < len(reason), "a reason is required");)";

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

bool needs_public_reason(const Function& action) {
    const auto* reason = find_reason(action);
    if (!action.is_action || reason == nullptr || reason->optional) return false;
    const auto& type = reason->type_expr;
    return (type.name == "string" || type.name == "text") && type.min.value_or(0) > 0;
}

void write_blank_reason_check(SourceWriter& out) { out.add_lines(kBlankReasonCheck); }

bool has_expiring_reasons(const Collection& collection) {
    return collection.declared && !collection.declared->history &&
           std::ranges::any_of(list_single_rights(*collection.declared), [&](const Right& right) {
               return right.needs_reason && has_private_reason(right, collection);
           });
}

std::vector<Diagnostic> find_expiring_reasons(const File& file) {
    std::vector<Diagnostic> warnings;
    if (file.generation < 3) return warnings;
    const auto warn = [&](Position position, const std::string& name) {
        warnings.push_back(
            {position, "the required reasons of " + quoted(name) + " are deleted after a week",
             "they are private, so only a collection with `keep history` keeps them", true});
    };
    bool is_register = false;
    bool has_history = false;
    for (const auto& collection : file.collections) {
        if (!collection.declared) continue;
        is_register = true;
        has_history = has_history || collection.declared->history.has_value();
        if (has_expiring_reasons(collection)) warn(collection.position, collection.name);
    }
    if (!is_register || has_history) return warnings;
    for (const auto& action : file.functions)
        if (const auto* reason = find_reason(action);
            action.is_action && action.generated_for.empty() && reason != nullptr &&
            !reason->optional && reason->type_expr.name == "private")
            warn(reason->position, action.name);
    return warnings;
}

}  // namespace lang
