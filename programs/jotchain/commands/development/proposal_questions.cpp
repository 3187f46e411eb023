// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/development/proposal_questions.hpp"

#include <fmt/format.h>

#include "client/client.hpp"
#include "design/blocks/sheet_blocks.hpp"
#include "programs/jotchain/cli/confirm.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

namespace {

void ask_for_key(const design::ProposedSheet& sheet, const tables::Question& question,
                 design::SheetChoices& chosen) {
    const auto& remark = question.remark;
    if (ask_yes(fmt::format("{} in {} has values such as {}.{} A key is public permanently. Shall "
                            "this column be the key, and not a running number?",
                            client::text_of(remark.params, "label"), sheet.label,
                            fmt::join(question.choices[1].examples, ", "),
                            remark.code == "personal_key" ? " They may identify people." : ""),
                "nothing was written"))
        chosen.columns[remark.column.value()].is_key = true;
    else
        chosen.has_number = true;
}

void ask_for_reference(const design::ProposedSheet& sheet, const tables::Question& question,
                       design::SheetChoices& chosen) {
    const auto& remark = question.remark;
    const bool refers = ask_yes(fmt::format("Do the values under {} in {} mean the records of {}?",
                                            client::text_of(remark.params, "label"), sheet.label,
                                            client::text_of(remark.params, "table")),
                                "nothing was written");
    chosen.columns[remark.column.value()].type = question.choices[refers ? 1 : 0].value;
}

}  // namespace

bool ask_about_columns(const std::vector<design::SheetSurvey>& surveys,
                       const design::Proposal& proposal, design::Choices& choices) {
    bool has_asked = false;
    for (const auto index : proposal.order)
        for (const auto& question : proposal.sheets[index].questions) {
            if (question.option != "key" && question.option != "type") continue;
            const auto ask = question.option == "key" ? ask_for_key : ask_for_reference;
            ask(proposal.sheets[index], question,
                design::choose_block(choices, surveys[index].name));
            has_asked = true;
        }
    return has_asked;
}

bool decline_open_keys(const std::vector<design::SheetSurvey>& surveys,
                       const design::Proposal& proposal, design::Choices& choices) {
    bool has_declined = false;
    for (const auto index : proposal.order)
        for (const auto& question : proposal.sheets[index].questions) {
            if (question.option != "key" || !question.is_open()) continue;
            print(question.remark.message + " Other sheets can then refer to it.");
            design::choose_block(choices, surveys[index].name).has_number = true;
            has_declined = true;
        }
    return has_declined;
}

}  // namespace programs
