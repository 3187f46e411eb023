// SPDX-License-Identifier: Apache-2.0
#include "design/retiring/table_edits.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "design/file_survey.hpp"
#include "design/member_uses.hpp"
#include "design/rights/certificate_edits.hpp"
#include "design/upgrading/corrections.hpp"
#include "lang/registers/generated_actions.hpp"
#include "registers/table.hpp"

namespace design {

namespace {

std::string add_closing_check(const std::string& source, const std::string& name) {
    EditedCollection edited{source, name};
    if (edited.list_checks(registers::kClosingCheck).empty())
        edited.text().add_after(
            edited.list_members().back(),
            fmt::format(R"(check {}, "this table is being retired";)", registers::kClosingCheck));
    return edited.text().finish();
}

void require_no_referrer(const EditedCollection& edited) {
    const auto& text = edited.text();
    const auto& name = edited.collection().name;
    for (const auto [first, last] : text.list_declarations()) {
        if (!text.is(first, "collection") || text.is(first + 1, name)) continue;
        const auto& referrer = text.at(first + 1).text;
        for (auto index = first; index < last; ++index)
            if (text.is(index, "ref") && text.is(index + 1, name))
                throw tables::ImportError{
                    {"table_referred_to",
                     fmt::format(
                         "The table {} refers to {}. Retire it first, or remove its column.",
                         referrer, name),
                     base::Json::object({{"referrer", referrer}})}};
    }
}

void remove_table_labels(EditedCollection& edited) {
    const auto& declared = edited.declared();
    const auto& name = edited.collection().name;
    std::set<std::string> subjects{name, declared.singular, "skip_" + name + "_numbers"};
    // These actions can exist without a right of their own.
    for (const char* verb : {"erase_", "recompute_", "update_"})
        subjects.insert(verb + declared.singular);
    for (const auto& right : declared.rights)
        subjects.insert(lang::name_action(right, edited.collection()));
    auto& text = edited.text();
    for (const auto block : text.list_declarations()) {
        if (!text.is(block.first, "labels")) continue;
        for (const auto item : text.list_items(block))
            if (std::ranges::any_of(subjects,
                                    [&](const auto& one) { return text.is(item.first, one); }))
                text.remove(item);
    }
}

}  // namespace

std::string close_table(const std::string& source, const std::string& name) {
    auto closed = add_closing_check(source, name);
    EditedCollection last{closed, name};
    remove_closed_table(last);
    require_no_use_left(last.text().finish(), "table_used");
    return closed;
}

std::string close_all_tables(std::string source) {
    const auto file = parse_edited_source(source);
    for (const auto& collection : file.collections)
        if (collection.declared) source = add_closing_check(source, collection.name);
    return source;
}

void remove_closed_table(EditedCollection& edited) {
    if (edited.list_checks(registers::kClosingCheck).empty())
        refuse("table_open", "Close the table, and erase its private values first.");
    require_no_certificate(edited);
    require_no_referrer(edited);
    auto& text = edited.text();
    text.remove(edited.range());
    for (const auto view : text.list_declarations()) {
        const auto table = find_view_collection(text, view);
        if (table == 0 || !text.is(table, edited.collection().name)) continue;
        text.remove(view);
        edited.remove_translations(text.at(view.first + 1).text);
    }
    remove_table_labels(edited);
}

}  // namespace design
