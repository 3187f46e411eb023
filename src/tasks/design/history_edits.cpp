// SPDX-License-Identifier: Apache-2.0
#include "design/history_edits.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "design/edited_collection.hpp"
#include "design/file_survey.hpp"
#include "lang/registers/declined_history.hpp"

namespace design {

namespace {

std::string declare_declined_histories(const std::string& source,
                                       const std::vector<std::string>& tables) {
    const auto constant = fmt::format(R"(const {} = "{}";)", lang::kDeclinedHistoriesConstant,
                                      fmt::join(tables, ", "));
    SourceText text{source};
    for (const auto declaration : text.list_declarations()) {
        if (!text.is(declaration.first, "const") ||
            !text.is(declaration.first + 1, lang::kDeclinedHistoriesConstant))
            continue;
        if (tables.empty())
            text.remove(declaration);
        else
            text.replace(declaration, constant);
        return text.finish();
    }
    return tables.empty() ? source : source + '\n' + constant + '\n';
}

/// A deletion no longer erases, so the table also gets a right to erase.
std::string add_history(EditedCollection& edited) {
    auto& text = edited.text();
    const auto body = text.find_partner(edited.range().last);
    const bool follows_option = body > edited.range().first + 2 && !text.is(body - 1, ",");
    text.replace(body - 1,
                 text.spell({body - 1, body - 1}) + (follows_option ? "," : "") + " keep history");
    const auto& rights = edited.declared().rights;
    const bool has_private = std::ranges::any_of(edited.declared().members, [&](const auto& one) {
        return edited.describe(one.name).is_private;
    });
    const bool needs_reason = std::ranges::any_of(
        rights, [](const lang::Right& one) { return one.verb == "update" && one.needs_reason; });
    if (has_private && !std::ranges::contains(rights, "erase", &lang::Right::verb))
        text.add_after(edited.list_items().back(), fmt::format("erase by {}{};", kDefaultEraseRole,
                                                               needs_reason ? " with reason" : ""));
    return text.finish();
}

}  // namespace

std::string decide_history(const std::string& source, const std::string& table,
                           const DecideHistory& change) {
    EditedCollection edited{source, table};
    if (edited.declared().history)
        refuse("has_history", fmt::format("The table {} keeps its history already.", table));
    if (!change.is_kept) return decline_histories(source, {table});
    auto declined = lang::list_declined_histories(edited.file());
    std::erase(declined, table);
    return declare_declined_histories(add_history(edited), declined);
}

std::string decline_histories(const std::string& source, const std::vector<std::string>& tables) {
    auto declined = lang::list_declined_histories(parse_edited_source(source));
    for (const auto& table : tables)
        if (!std::ranges::contains(declined, table)) declined.push_back(table);
    return declare_declined_histories(source, declined);
}

}  // namespace design
