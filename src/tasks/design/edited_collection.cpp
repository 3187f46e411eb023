// SPDX-License-Identifier: Apache-2.0
#include "design/edited_collection.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "design/choices.hpp"
#include "design/file_survey.hpp"
#include "design/formulas/scope.hpp"
#include "design/member_uses.hpp"
#include "lang/derived/derived_columns.hpp"
#include "lang/parser.hpp"
#include "lang/registers/numbers.hpp"
#include "lang/rights/paths.hpp"
#include "registers/types/kind.hpp"
#include "text/latin_name.hpp"
#include "text/normal_form.hpp"

namespace design {

namespace {

[[noreturn]] void refuse_unknown_member(const std::string& collection, const std::string& name) {
    refuse("no_member",
           fmt::format("The collection {} has no member {}.", collection, lang::quoted(name)));
}

Kind find_declared_kind(const lang::TypeExpr& type) {
    if (!type.choices.empty()) return Kind::choice;
    return type.name == "key" ? Kind::string
                              : registers::parse_kind(type.name).value_or(Kind::file);
}

Member describe_stored(const lang::File& file, const std::string& collection,
                       const std::string& name) {
    const auto declared = std::ranges::find(file.types, collection, &lang::TypeDeclaration::name);
    if (declared == file.types.end())
        refuse("no_member",
               "No reference to a declared collection leads to " + lang::quoted(name) + '.');
    const auto& members = declared->members;
    const auto found = std::ranges::find(members, name, &lang::TypeExpr::Member::name);
    if (found == members.end()) refuse_unknown_member(collection, name);
    const bool is_private = found->type_expr.name == "private";
    const auto& type = is_private ? found->type_expr.item.front() : found->type_expr;
    return {.name = name,
            .label = name,
            .kind = find_declared_kind(type),
            .decimals = static_cast<std::size_t>(type.decimals),
            .choices = type.choices,
            .target = type.target,
            .is_optional = found->optional,
            .is_private = is_private};
}

}  // namespace

lang::File parse_edited_source(const std::string& source) {
    std::vector<lang::Diagnostic> errors;
    auto file = lang::parse(source, errors);
    if (!errors.empty())
        refuse("bad_source", fmt::format("The source has an error in line {}: {}.",
                                         errors[0].position.line, errors[0].message));
    return file;
}

std::string require_label(const std::string& written) {
    auto label = make_label(written);
    if (label.empty()) refuse("no_label", "A column, a view or a collection needs a name.");
    return label;
}

EditedCollection::EditedCollection(const std::string& source, const std::string& name)
    : file_{parse_edited_source(source)}, text_{source} {
    const auto found = std::ranges::find(file_.collections, name, &lang::Collection::name);
    if (found == file_.collections.end() || !found->declared)
        refuse("no_collection",
               fmt::format("The source does not declare the members of a collection {}.",
                           lang::quoted(name)));
    collection_ = *found;
    for (const auto declaration : text_.list_declarations())
        if (text_.is(declaration.first, "collection") && text_.is(declaration.first + 1, name))
            range_ = declaration;
}

std::vector<TokenRange> EditedCollection::list_members() const {
    auto items = list_items();
    std::erase_if(items, [this](auto item) { return find_member_name(text_, item) == 0; });
    if (items.empty()) refuse("no_member", "The collection has no members.");
    return items;
}

TokenRange EditedCollection::find_member(const std::string& name) const {
    for (const auto item : list_members())
        if (text_.is(find_member_name(text_, item), name)) return item;
    refuse_unknown_member(collection_.name, name);
}

const lang::MemberRules& EditedCollection::find_rules(const std::string& name) const {
    const auto found = std::ranges::find(declared().members, name, &lang::MemberRules::name);
    if (found == declared().members.end()) refuse_unknown_member(collection_.name, name);
    return *found;
}

bool EditedCollection::is_derived(const std::string& name) const {
    return lang::find_derived(collection_, name) != nullptr;
}

Member EditedCollection::describe(const std::string& name) const {
    const auto scope = is_derived(name) ? FormulaScope::of_source(file_) : FormulaScope{};
    if (const auto* derived = lang::find_column(scope.tables, collection_.name, name))
        return {.name = name,
                .label = name,
                .kind = to_member_kind(derived->type),
                .decimals = static_cast<std::size_t>(derived->type.decimals),
                .is_optional = true,
                .is_private = derived->is_private,
                .is_derived = true};
    Member member{.target = collection_.name};
    if (name.empty()) refuse_unknown_member(collection_.name, name);
    for (const auto& step : lang::split_path(name))
        member = describe_stored(file_, member.target, step);
    member.name = member.label = name;
    return member;
}

std::vector<std::pair<TokenRange, TokenRange>> EditedCollection::list_checks(
    const std::string& condition) const {
    std::vector<std::pair<TokenRange, TokenRange>> checks;
    for (const auto item : list_items()) {
        if (!text_.is(item.first, "check")) continue;
        const auto comma = text_.find(item, ",");
        const TokenRange tokens{item.first + 1, (comma != 0 ? comma : item.last) - 1};
        if (text_.spell(tokens) == condition) checks.emplace_back(item, tokens);
    }
    return checks;
}

std::size_t EditedCollection::find_label(TokenRange member) const {
    auto rule = text_.find({find_member_name(text_, member) + 2, member.last}, "label");
    while (rule != 0 && text_.at(rule + 1).kind != lang::Token::Kind::text)
        rule = text_.find({rule + 1, member.last}, "label");  // that was the name of a member
    return rule;
}

std::vector<std::pair<TokenRange, std::string>> EditedCollection::list_labels(
    const std::string& member) const {
    std::vector<std::pair<TokenRange, std::string>> labels;
    for (const auto block : text_.list_declarations()) {
        if (!text_.is(block.first, "labels")) continue;
        const auto language = text_.is(block.first + 1, "{") ? "" : text_.at(block.first + 1).text;
        for (const auto item : text_.list_items(block))
            if (text_.is(item.first, collection_.name) && text_.is(item.first + 1, ".") &&
                text_.is(item.first + 2, member))
                labels.emplace_back(item, language);
    }
    return labels;
}

/// A name that an earlier version has used would bring back its old values.
Names EditedCollection::list_used_names(const std::string& own) const {
    Names names;
    for (const auto& other : file_.collections) names.reserve(other.name);
    for (const auto& name : declared().removed) names.reserve(name.text);
    for (const auto& column : declared().derived) names.reserve(column.name);
    for (const auto& sign_off : declared().sign_offs) names.reserve(sign_off.name);
    for (const auto& member : declared().members) {
        if (member.name != own) names.reserve(member.name);
        for (const auto& name : member.former_names) names.reserve(name);
    }
    return names;
}

std::string EditedCollection::choose_name(const std::string& label, const std::string& own) const {
    for (const auto item : list_members()) {
        const auto name = find_member_name(text_, item);
        const auto rule = find_label(item);
        if (!text_.is(name, own) && (rule != 0 ? text_.at(rule + 1).text == label
                                               : text_.is(name, text::to_latin_name(label))))
            throw tables::ImportError{
                {"name_taken",
                 fmt::format("Another column is called {}. Choose another name.", label),
                 base::Json::object({{"label", label}})}};
    }
    return list_used_names(own).add(label, declared().singular);
}

void EditedCollection::prepare_member(Member& member) {
    if (!member.pattern.empty() && !lang::is_number_pattern(member.pattern))
        refuse("bad_pattern", "A pattern has one number such as {0000}, can have one {year}, and "
                              "has at most 40 bytes.");
    if (member.kind == Kind::choice && member.choices.empty())
        refuse("no_choices", member.label + " needs at least one choice.");
    if (member.kind == Kind::ref) {
        const auto target =
            std::ranges::find(file_.collections, member.target, &lang::Collection::name);
        if (target == file_.collections.end())
            refuse("no_collection",
                   "The source has no collection " + lang::quoted(member.target) + '.');
        member.is_for_owner = collection_.is_owned && target->is_owned;
    }
    // All private values of a record have the same readers.
    for (auto index = range_.first; index < range_.last; ++index)
        if (text_.is(index, "private") && text_.is(index + 1, "("))
            member.readers = text_.spell({index + 1, text_.find_partner(index + 1)});
    if (member.is_private && declared().history &&
        !std::ranges::contains(declared().rights, "erase", &lang::Right::verb))
        text_.add_after(list_items().back(), fmt::format("erase by {};", kDefaultEraseRole));
}

void EditedCollection::remove_translations(const std::string& name) {
    for (const auto block : text_.list_declarations()) {
        if (!text_.is(block.first, "labels")) continue;
        for (const auto item : text_.list_items(block))
            if (const auto& key = text_.at(item.first);
                key.kind == lang::Token::Kind::text && key.text == name)
                text_.remove(item);
    }
}

void EditedCollection::replace_in_title(const std::string& member, const std::string& replacement) {
    const auto placeholder = '{' + member + '}';
    auto title = declared().title;
    if (!title.contains(placeholder)) return;
    for (auto at = title.find(placeholder); at != std::string::npos;
         at = title.find(placeholder, at + replacement.size()))
        title.replace(at, placeholder.size(), replacement);
    if (!title.contains('{'))
        for (const auto& one : declared().members)
            if (one.is_key) title += " {" + one.name + '}';
    auto index = range_.first + 2;
    while (!text_.is(index, "title") || text_.at(index + 1).kind != lang::Token::Kind::text)
        ++index;
    text_.replace(index + 1, base::quote_json(text::clean(title)));
}

}  // namespace design
