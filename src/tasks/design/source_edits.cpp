// SPDX-License-Identifier: Apache-2.0
#include "design/source_edits.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "design/choice_edits.hpp"
#include "design/conversion.hpp"
#include "design/edited_collection.hpp"
#include "design/file_survey.hpp"
#include "design/formulas/formula_edits.hpp"
#include "design/member_edits.hpp"
#include "design/retiring/table_edits.hpp"
#include "design/rights/certificate_edits.hpp"
#include "design/rights/right_edits.hpp"
#include "design/rule_edits.hpp"
#include "design/text_length.hpp"
#include "design/zone_declaration.hpp"
#include "lang/compiler.hpp"

namespace design {

std::string apply_edit(const std::string& source, const Edit& edit) {
    using enum Edit::Verb;
    if (edit.verb == correct) return source;
    if (edit.verb == set_time_zone) return declare_time_zone(source, edit.value);
    EditedCollection edited{source, edit.collection};
    switch (edit.verb) {
        case rename: rename_member(edited, edit); break;
        case add: add_member(edited, edit); break;
        case remove: remove_member(edited, edit.member.name); break;
        case correct:
        case set_time_zone: break;
        case add_choice: add_choices(edited, edit.member); break;
        case compute: set_formula(edited, edit); break;
        case convert: return begin_conversion(edited, edit);
        case set_certificate: declare_certificate(edited, edit); break;
        case add_check: declare_check(edited, edit); break;
        case remove_check: delete_check(edited, edit.value); break;
        case add_sign_off: declare_sign_off(edited, edit.sign_off); break;
        case publish_view: set_published_columns(edited, edit); break;
        case add_form: declare_form(edited, edit); break;
        case change_form: replace_form(edited, edit); break;
        case remove_form: delete_form(edited, edit.value); break;
        case add_view: declare_view(edited, edit); break;
        case remove_view: delete_view(edited, edit.value); break;
        case add_collection: declare_collection(edited, edit); break;
        case rename_choice: label_choice(edited, edit); break;
        case retire_choice: withdraw_choice(edited, edit); break;
        case set_length: lengthen_text(edited, edit); break;
        case give_right: grant_right(edited, edit); break;
        case take_right: withdraw_right(edited, edit); break;
        case set_step: declare_step(edited, edit); break;
        case remove_step: delete_step(edited, edit); break;
        case set_first_state: make_first_choice(edited, edit); break;
        case require: require_value(edited, edit.member.name); break;
        case make_optional: allow_empty_value(edited, edit.member.name); break;
        case colour_choice: set_choice_colour(edited, edit); break;
        case close_collection: return close_table(source, edit.collection);
        case close_contract: return close_all_tables(source);
        case remove_collection:
            remove_closed_table(edited);
            // The zone may have been a label of that table.
            return declare_time_zone(edited.text().finish(), read_declared_zone(edited.file()));
    }
    return edited.text().finish();
}

std::string edit_source(std::string source, std::span<const Edit> edits) {
    if (edits.size() > kEditsMax)
        refuse("too_many_edits", fmt::format("One version can have {} changes.", kEditsMax));
    // These check the whole source.
    if (std::ranges::count(edits, Edit::Verb::convert, &Edit::verb) > 1 ||
        std::ranges::count(edits, Edit::Verb::compute, &Edit::verb) > 8)
        refuse("too_many_edits", "One version can change one type and eight formulas.");
    if (edits.size() > 1 &&
        std::ranges::count(edits, Edit::Verb::close_collection, &Edit::verb) > 0)
        refuse("too_many_edits", "A version that closes a table can have no other change.");
    const auto version = parse_edited_source(source).version;
    for (const auto& edit : edits) source = apply_edit(source, edit);
    return lang::with_version(source, std::min(version, base::kJsonIntegerMax) + 1);
}

}  // namespace design
