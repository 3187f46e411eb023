// SPDX-License-Identifier: Apache-2.0
#include "design/upgrading/corrections.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>
#include <utility>

#include "design/file_survey.hpp"
#include "design/source_edits.hpp"
#include "design/source_text.hpp"
#include "lang/builtins.hpp"
#include "lang/compiler.hpp"
#include "lang/parser.hpp"
#include "lang/registers/faults.hpp"
#include "registers/differences/contract_difference.hpp"
#include "templates/adaptations.hpp"
#include "text/normal_form.hpp"

namespace design {

using registers::make_sentence;
using registers::Sentence;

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

Sentence name_any_owner_role(std::string& source, const lang::RightsFault& fault) {
    SourceText text{source};
    const auto rest = find_rest(text, fault);
    const auto end = text.find(rest, "for");
    const auto by = text.find({rest.first, end}, "by");
    if (by == 0)
        text.insert_before(end, fmt::format("by {} ", kAnyOwnerRole));
    else
        text.replace(text.find({by, end}, "admin"), kAnyOwnerRole);
    source = text.finish();
    return make_sentence(
        {"correction.any_owner", "In line {}, the role {} instead of {} may change the records of "
                                 "all organisations. The admins must approve who gets this role."},
        fault.diagnostic.position.line, kAnyOwnerRole,
        by == 0 ? registers::name_every_wallet() : registers::to_sentence_value("admin"));
}

Sentence declare_erase(std::string& source, const lang::RightsFault& fault) {
    SourceText text{source};
    const auto rest = find_rest(text, fault);
    text.add_after({rest.first, text.find(rest, ";")}, "erase by admin;");
    source = text.finish();
    return make_sentence({"correction.erase", "Only admins may erase the private values of {}."},
                         fault.collection);
}

Sentence rename_ambiguous(std::string& source, const lang::RightsFault& fault) {
    const auto label = fault.member + " value";
    source = apply_edit(source, {fault.collection, RenameColumn{fault.member, label}});
    auto sentence =
        make_sentence({"correction.renamed", "The column {} of {} is renamed, because conditions "
                                             "could not tell it from the built-in value."},
                      fault.member, fault.collection);
    if (lang::is_caller_value(fault.member))
        append_sentence(sentence,
                        make_sentence({"correction.tests_caller",
                                       "A right that compares it with another column now tests who "
                                       "makes the change, and no longer this column."}));
    return sentence;
}

/// A correction that does not fit the changed source, or for which a full register has no room,
/// must not prevent other changes.
Sentence correct_template_fault(std::string& source, const templates::KnownFault& fault) {
    const auto passage = source.find(fault.replacements.front().before);
    const auto line =
        static_cast<int>(1 + std::ranges::count(std::string_view{source}.substr(0, passage), '\n'));
    auto corrected = templates::correct_inherited_fault(fault, source);
    if (!lang::compile(corrected))
        return make_sentence({"correction.template_left",
                              "Line {} has a fault of the template, which only a developer can "
                              "correct in this register."},
                             line);
    source = std::move(corrected);
    return make_sentence(
        {"correction.template", "A fault of the template in line {} is corrected."}, line);
}

}  // namespace

CorrectedSource correct_source(std::string source) {
    CorrectedSource result{std::move(source), {}};
    if (auto corrected = templates::protect_prices(result.source)) {
        result.source = std::move(*corrected);
        result.sentences.push_back(make_sentence(
            {"correction.prices",
             "Erasing a price needs a reason, and after a sale the consent of the buyer."}));
    }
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
    std::vector<lang::Diagnostic> errors;  // the caller's compiler reports them
    const auto name = lang::parse(result.source, errors).name;
    for (const auto& fault :
         templates::find_inherited_faults(name, result.source, lang::kGeneration))
        result.sentences.push_back(correct_template_fault(result.source, fault));
    for (const auto& fault : lang::find_rights_faults(result.source, lang::kGeneration))
        if (fault.diagnostic.is_warning && result.sentences.size() < kEditsMax)
            result.sentences.push_back(
                make_sentence({"correction.needs_developer",
                               "Only a developer can correct line {} of the source, where {}."},
                              fault.diagnostic.position.line,
                              registers::make_english_sentence(fault.diagnostic.message)));
    return result;
}

void require_no_use_left(const std::string& source, const char* code) {
    const auto last = correct_source(source);
    const auto compiled = lang::compile(last.source);
    if (compiled) return;
    std::vector<std::string> lines;
    for (const auto& error : compiled.error())
        if (auto line = text::clean(lang::line_of(last.source, error.position.line));
            std::ranges::count(lines, line) == 0)
            lines.push_back(std::move(line));
    throw tables::ImportError{
        {code,
         fmt::format("These lines cannot follow the change, so remove or change them first: {}",
                     fmt::join(lines, " ")),
         base::Json::object({{"lines", base::Json::Array(lines.begin(), lines.end())}})}};
}

}  // namespace design
