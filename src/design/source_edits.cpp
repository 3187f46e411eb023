// SPDX-License-Identifier: Apache-2.0
#include "design/source_edits.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "contract/formats.hpp"
#include "design/choices.hpp"
#include "design/file_survey.hpp"
#include "design/member_uses.hpp"
#include "design/names.hpp"
#include "lang/compiler.hpp"
#include "lang/parser.hpp"
#include "text/latin_name.hpp"
#include "text/normal_form.hpp"

namespace design {

namespace {

lang::File parse_edited_source(const std::string& source) {
    std::vector<lang::Diagnostic> errors;
    auto file = lang::parse(source, errors);
    if (!errors.empty())
        refuse("bad_source", fmt::format("The source has an error in line {}: {}.",
                                         errors[0].position.line, errors[0].message));
    return file;
}

/// Returns the value of a new member as a literal.
std::string write_default(const Member& member, const std::string& value) {
    const auto expect = [&](bool is_valid, const std::string& what) {
        if (!is_valid)
            refuse("bad_default", fmt::format("The value of {} must be {}.", member.label, what));
        return value;
    };
    if (member.is_private || member.kind == Kind::ref)
        expect(false, "empty, because the member is private or a reference");
    if (member.kind == Kind::file) expect(false, "empty, because the member is a file");
    if (member.kind == Kind::boolean)
        return expect(value == "true" || value == "false", "true or false");
    if (member.kind == Kind::date)
        return expect(contract::parse_date(value).has_value(), "a date such as 2027-03-01");
    if (member.kind == Kind::integer) {
        const auto json = base::parse_json(value);
        return expect(json && json->integer() != nullptr, "a whole number");
    }
    if (member.kind != Kind::decimal) return base::quote_json(value);
    auto padded = value.contains('.') ? value : value + '.';
    padded.resize(std::max(padded.size(), padded.find('.') + 1 + member.decimals), '0');
    expect(contract::parse_decimal(padded, static_cast<std::int64_t>(member.decimals)).has_value(),
           fmt::format("a number with at most {} decimals after a point", member.decimals));
    return padded;
}

/// Applies one edit.
class SourceEditor {
  public:
    SourceEditor(const std::string& source, const Edit& edit)
        : file_{parse_edited_source(source)}, text_{source}, edit_{edit} {
        const auto found =
            std::ranges::find(file_.collections, edit.collection, &lang::Collection::name);
        if (found == file_.collections.end() || !found->declared)
            refuse("no_collection",
                   fmt::format("The source does not declare the members of a collection {}.",
                               lang::quoted(edit.collection)));
        declared_ = *found->declared;
        for (const auto declaration : text_.list_declarations())
            if (text_.is(declaration.first, "collection") &&
                text_.is(declaration.first + 1, edit.collection))
                collection_ = declaration;
    }

    std::string run() {
        switch (edit_.verb) {
            case Edit::Verb::rename: rename_member(); break;
            case Edit::Verb::add: add_member(); break;
            case Edit::Verb::remove: remove_member(); break;
            case Edit::Verb::correct: break;
        }
        return text_.finish();
    }

  private:
    [[nodiscard]] std::vector<TokenRange> list_members() const {
        auto items = text_.list_items(collection_);
        std::erase_if(items, [this](auto item) { return find_member_name(text_, item) == 0; });
        if (items.empty()) refuse("no_member", "The collection has no members.");
        return items;
    }

    [[nodiscard]] TokenRange find_member() const {
        for (const auto item : list_members())
            if (text_.is(find_member_name(text_, item), edit_.member.name)) return item;
        refuse("no_member", fmt::format("The collection {} has no member {}.", edit_.collection,
                                        lang::quoted(edit_.member.name)));
    }

    [[nodiscard]] std::string read_label() const {
        auto label = make_label(edit_.member.label);
        if (label.empty()) refuse("no_label", "A column needs a name.");
        return label;
    }

    /// A name that an earlier version has used would bring back its old values.
    [[nodiscard]] std::string choose_name(const std::string& label, const std::string& own) const {
        for (const auto item : list_members())
            if (!text_.is(find_member_name(text_, item), own) && is_called(item, label))
                throw tables::ImportError{
                    {"name_taken",
                     fmt::format("Another column is called {}. Choose another name.", label),
                     base::Json::object({{"label", label}})}};
        Names names;
        for (const auto& collection : file_.collections) names.reserve(collection.name);
        for (const auto& name : declared_.removed) names.reserve(name.text);
        for (const auto& sign_off : declared_.sign_offs) names.reserve(sign_off.name);
        for (const auto& member : declared_.members) {
            if (member.name != own) names.reserve(member.name);
            for (const auto& name : member.former_names) names.reserve(name);
        }
        return names.add(label, declared_.singular);
    }

    /// Returns the statements of `labels` about the member, each with its language.
    [[nodiscard]] std::vector<std::pair<TokenRange, std::string>> list_labels() const {
        std::vector<std::pair<TokenRange, std::string>> labels;
        for (const auto block : text_.list_declarations()) {
            if (!text_.is(block.first, "labels")) continue;
            const auto language =
                text_.is(block.first + 1, "{") ? "" : text_.at(block.first + 1).text;
            for (const auto item : text_.list_items(block))
                if (text_.is(item.first, edit_.collection) && text_.is(item.first + 1, ".") &&
                    text_.is(item.first + 2, edit_.member.name))
                    labels.emplace_back(item, language);
        }
        return labels;
    }

    /// Returns the word that begins a rule of a member, or 0.
    [[nodiscard]] std::size_t find_rule(TokenRange member, std::string_view word) const {
        return text_.find({find_member_name(text_, member) + 2, member.last}, word);
    }

    /// Returns the word before the label of a member, or 0.
    [[nodiscard]] std::size_t find_label(TokenRange member) const {
        auto rule = find_rule(member, "label");
        while (rule != 0 && text_.at(rule + 1).kind != lang::Token::Kind::text)
            rule = text_.find({rule + 1, member.last}, "label");  // that was a former name
        return rule;
    }

    [[nodiscard]] bool is_called(TokenRange member, const std::string& label) const {
        if (const auto rule = find_label(member)) return text_.at(rule + 1).text == label;
        return text_.is(find_member_name(text_, member), text::to_latin_name(label));
    }

    void replace_in_title(const std::string& replacement) {
        const auto placeholder = '{' + edit_.member.name + '}';
        auto title = declared_.title;
        if (!title.contains(placeholder)) return;
        for (auto at = title.find(placeholder); at != std::string::npos;
             at = title.find(placeholder, at + replacement.size()))
            title.replace(at, placeholder.size(), replacement);
        if (!title.contains('{'))
            for (const auto& member : declared_.members)
                if (member.is_key) title += " {" + member.name + '}';
        auto index = collection_.first + 2;
        while (!text_.is(index, "title") || text_.at(index + 1).kind != lang::Token::Kind::text)
            ++index;
        text_.replace(index + 1, base::quote_json(text::clean(title)));
    }

    void rename_member() {
        const auto item = find_member();
        const auto& old_name = edit_.member.name;
        const auto label = read_label();
        const auto name = choose_name(label, old_name);
        bool has_label = false;
        for (const auto& [entry, language] : list_labels()) {
            text_.replace(entry.first + 2, name);
            if (!text_.is(entry.first + 3, ":")) continue;  // of a choice or a nested member
            if (language.empty()) has_label = true;
            if (language.empty() || language == edit_.language)
                text_.replace(entry.first + 4, base::quote_json(label));
        }
        if (name != old_name) {
            text_.replace(find_member_name(text_, item), name);
            if (const auto was = find_rule(item, "was"))
                text_.insert_before(was + 1, old_name + ", ");
            else
                text_.insert_before(item.last, " was " + old_name);
            replace_in_title('{' + name + '}');
            rename_uses(text_, {edit_.collection, declared_.singular, old_name, name});
        }
        if (const auto rule = find_label(item))
            text_.replace(rule + 1, base::quote_json(label));
        else if (!has_label)
            text_.insert_before(item.last, write_label(name, label));
    }

    void add_member() {
        auto member = edit_.member;
        member.label = read_label();
        member.name = choose_name(member.label, {});
        member.is_optional = edit_.value.empty();
        if (!edit_.value.empty()) member.default_literal = write_default(member, edit_.value);
        if (member.kind == Kind::ref &&
            std::ranges::count(file_.collections, member.target, &lang::Collection::name) == 0)
            refuse("no_collection",
                   "The source has no collection " + lang::quoted(member.target) + '.');
        if (member.kind == Kind::choice && member.choices.empty())
            refuse("no_choices", member.label + " needs at least one choice.");
        // A collection cannot have values for all readers beside values for one organisation.
        for (auto index = collection_.first; index < collection_.last; ++index)
            if (text_.is(index, "private") && text_.is(index + 1, "(")) member.is_for_owner = true;
        const auto is_owned = [this](const std::string& name) {
            return std::ranges::find(file_.collections, name, &lang::Collection::name)->is_owned;
        };
        if (member.kind == Kind::ref)
            member.is_for_owner = is_owned(edit_.collection) && is_owned(member.target);
        text_.add_after(list_members().back(), write_member(member));
        if (member.is_private && declared_.history &&
            std::ranges::count(declared_.rights, "erase", &lang::Right::verb) == 0)
            text_.add_after(text_.list_items(collection_).back(),
                            fmt::format("erase by {};", kDefaultEraseRole));
    }

    void remove_member() {
        const auto item = find_member();
        const auto& rules =
            *std::ranges::find(declared_.members, edit_.member.name, &lang::MemberRules::name);
        if (rules.is_key) refuse("removes_key", "A part of the key cannot be removed.");
        auto names = rules.former_names;
        names.insert(names.begin(), rules.name);
        const auto items = text_.list_items(collection_);
        const auto list = std::ranges::find_if(items, [this](auto one) {
            return text_.is(one.first, "removed") && find_member_name(text_, one) == 0;
        });
        if (list != items.end())
            text_.insert_before(list->last, fmt::format(", {}", fmt::join(names, ", ")));
        else
            text_.add_after(items.back(), fmt::format("removed {};", fmt::join(names, ", ")));
        text_.remove(item);
        for (const auto& [entry, language] : list_labels()) text_.remove(entry);
        replace_in_title({});
    }

    lang::File file_;
    SourceText text_;
    const Edit& edit_;
    lang::Declaration declared_;
    TokenRange collection_;
};

}  // namespace

std::string apply_edit(const std::string& source, const Edit& edit) {
    return edit.verb == Edit::Verb::correct ? source : SourceEditor{source, edit}.run();
}

std::string edit_source(std::string source, std::span<const Edit> edits) {
    if (edits.size() > kEditsMax)
        refuse("too_many_edits", fmt::format("One version can have {} changes.", kEditsMax));
    const auto version = parse_edited_source(source).version;
    for (const auto& edit : edits) source = apply_edit(source, edit);
    return lang::with_version(source, std::min(version, base::kJsonIntegerMax) + 1);
}

}  // namespace design
