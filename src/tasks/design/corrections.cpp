// SPDX-License-Identifier: Apache-2.0
#include "design/corrections.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "design/source_edits.hpp"
#include "design/source_text.hpp"
#include "lang/builtins.hpp"
#include "lang/registers/faults.hpp"

namespace design {

namespace {

using FaultKind = lang::RightsFault::Kind;

constexpr const char* kAnyOwnerRole = "supervisor";

/// Returns the tokens from the position of a fault to the end of the source.
TokenRange find_rest(const SourceText& text, const lang::RightsFault& fault) {
    const auto last = text.list_declarations().back().last;
    std::size_t first = 0;
    while (first < last && text.at(first).position != fault.diagnostic.position) ++first;
    return {first, last};
}

std::string name_any_owner_role(std::string& source, const lang::RightsFault& fault) {
    SourceText text{source};
    const auto rest = find_rest(text, fault);
    const auto end = text.find(rest, "for");
    const auto by = text.find({rest.first, end}, "by");
    if (by == 0)
        text.insert_before(end, fmt::format("by {} ", kAnyOwnerRole));
    else
        text.replace(text.find({by, end}, "admin"), kAnyOwnerRole);
    source = text.finish();
    return fmt::format("In line {}, the role {} instead of {} may change the records of all "
                       "organisations. The admins must approve who gets this role.",
                       fault.diagnostic.position.line, kAnyOwnerRole,
                       by == 0 ? "every wallet" : "admin");
}

std::string declare_erase(std::string& source, const lang::RightsFault& fault) {
    SourceText text{source};
    const auto rest = find_rest(text, fault);
    text.add_after({rest.first, text.find(rest, ";")}, "erase by admin;");
    source = text.finish();
    return fmt::format("Only admins may erase the private values of {}.", fault.collection);
}

std::string rename_ambiguous(std::string& source, const lang::RightsFault& fault) {
    const auto label = fault.member + " value";
    source = apply_edit(source, {.verb = Edit::Verb::rename,
                                 .collection = fault.collection,
                                 .member = {.name = fault.member, .label = label}});
    return fmt::format("The column {} of {} is renamed, because conditions could not tell it from "
                       "the built-in value.{}",
                       fault.member, fault.collection,
                       lang::is_caller_value(fault.member)
                           ? " A right that compares it with another column now tests who makes "
                             "the change, and no longer this column."
                           : "");
}

}  // namespace

CorrectedSource correct_source(std::string source) {
    CorrectedSource result{std::move(source), {}};
    while (result.sentences.size() < kEditsMax) {
        const auto faults = lang::find_rights_faults(result.source, lang::kGeneration);
        const auto fault = std::ranges::find(
            faults, false, [](const auto& one) { return one.diagnostic.is_warning; });
        if (fault == faults.end()) break;
        const auto correct = fault->kind == FaultKind::ambiguous_name     ? rename_ambiguous
                             : fault->kind == FaultKind::erase_for_anyone ? declare_erase
                                                                          : name_any_owner_role;
        result.sentences.push_back(correct(result.source, *fault));
    }
    for (const auto& fault : lang::find_rights_faults(result.source, lang::kGeneration))
        if (fault.diagnostic.is_warning && result.sentences.size() < kEditsMax)
            result.sentences.push_back(
                fmt::format("Only a developer can correct line {} of the source, where {}.",
                            fault.diagnostic.position.line, fault.diagnostic.message));
    return result;
}

}  // namespace design
