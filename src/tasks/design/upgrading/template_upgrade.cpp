// SPDX-License-Identifier: Apache-2.0
#include "design/upgrading/template_upgrade.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "design/edited_collection.hpp"
#include "design/file_survey.hpp"
#include "design/member_uses.hpp"
#include "design/upgrading/added_rights.hpp"
#include "design/upgrading/corrections.hpp"
#include "design/upgrading/statements.hpp"
#include "lang/compiler.hpp"
#include "templates/adaptations.hpp"
#include "text/normal_form.hpp"

namespace design {

namespace {

constexpr std::size_t kNamedEditsMax = 20;

struct ListedSource {
    explicit ListedSource(std::string all) : source{std::move(all)} {}

    [[nodiscard]] const Statement* find(const Statement& wanted) const {
        const auto found = std::ranges::find_if(
            statements, [&](const Statement& one) { return one.says_the_same(wanted); });
        return found == statements.end() ? nullptr : &*found;
    }

    [[nodiscard]] const Statement* find_head(const std::string& block) const {
        const auto found = std::ranges::find(statements, block, &Statement::block);
        return found == statements.end() ? nullptr : &*found;
    }

    [[nodiscard]] bool is_right(const Statement& one) const {
        constexpr std::array kVerbs{"create",    "update", "delete", "erase",
                                    "recompute", "read",   "step"};
        return one.kind == Statement::Kind::item && one.block.starts_with("collection ") &&
               find_member_name(text, one.tokens) == 0 &&
               std::ranges::contains(kVerbs, one.words.front());
    }

    /// Returns the tokens with the comment above them, which users see as a hint.
    [[nodiscard]] std::string quote(TokenRange tokens) const {
        const auto [line, column] = text.at(tokens.first).position;
        const std::string indent(static_cast<std::size_t>(column - 1), ' ');
        auto spelled = text.spell(tokens);
        for (int above = line - 1; above > text.at(tokens.first - 1).position.line; --above) {
            const auto comment = text::clean(lang::line_of(source, above));
            if (!comment.starts_with("//")) break;
            spelled.insert(0, fmt::format("{}\n{}", comment, indent));
        }
        return spelled;
    }

    std::string source;
    SourceText text{source};
    Statements statements = list_statements(text);
};

class TemplateMerger {
  public:
    TemplateMerger(std::string present, std::string_view earlier, std::string_view next)
        : present_{std::move(present)}, earlier_{std::string{earlier}}, next_{std::string{next}} {}

    std::string run() && {
        for (const auto& one : present_.statements)
            if (earlier_.find(one) == nullptr) carry(one);
        for (const auto& one : earlier_.statements)
            if (present_.find(one) == nullptr && !earlier_.is_right(one) &&
                !replaced_.contains(&one))
                note_lost(one.tokens);
        auto merged = next_.text.finish() + appended_;
        for (const auto& [block, labels] : labels_)
            merged += fmt::format("\n{} {{\n{}}}\n", block, labels);
        for (const auto& one : earlier_.statements)
            if (one.kind == Statement::Kind::head && one.words.front() == "collection" &&
                present_.find_head(one.block) != nullptr)
                merged = carry_rights(merged, one.words[1]);
        if (!edits_.empty()) refuse_edits();
        return merged;
    }

  private:
    void carry(const Statement& added) {
        const bool is_in_new_block = !added.block.empty() && !earlier_.find_head(added.block);
        if (added.kind == Statement::Kind::label) return carry_label(added);
        if (is_in_new_block && added.kind == Statement::Kind::head)
            appended_ += '\n' + present_.quote(added.declaration) + '\n';
        if (is_in_new_block || present_.is_right(added)) return;
        const auto shorter = std::ranges::find_if(earlier_.statements, [&](const Statement& one) {
            return added.extends(one) && present_.find(one) == nullptr;
        });
        if (shorter != earlier_.statements.end())
            carry_extension(added, *shorter);
        else if (added.kind == Statement::Kind::item && added.block.starts_with("collection "))
            carry_item(added);
        else if (std::ranges::contains(
                     std::array<std::string_view, 3>{"view", "form", "utc_offset"},
                     added.words.front()))
            appended_ += '\n' + present_.quote(added.tokens) + '\n';
        else
            note_added(added);
    }

    /// The register's own label wins.
    void carry_label(const Statement& added) {
        labels_[added.block] += "    " + present_.text.spell(added.tokens) + '\n';
        for (const auto& one : earlier_.statements)
            if (one.labels_the_same(added)) replaced_.insert(&one);
        for (const auto& one : next_.statements)
            if (one.labels_the_same(added)) next_.text.remove(one.tokens);
    }

    /// A column has further choices, or a view is published.
    void carry_extension(const Statement& added, const Statement& shorter) {
        replaced_.insert(&shorter);
        const auto* kept = next_.find(shorter);
        const bool can_grow =
            added.words.front() == "view" || find_member_name(present_.text, added.tokens) != 0;
        if (kept == nullptr || !can_grow || std::ranges::contains(added.words, "replaced"))
            return note_added(added);
        next_.text.replace(kept->tokens, present_.text.spell(added.tokens));
    }

    void carry_item(const Statement& added) {
        const auto name = find_member_name(present_.text, added.tokens);
        const auto is_same_column = [&](const Statement& one) {
            const auto other = find_member_name(earlier_.text, one.tokens);
            return one.kind == Statement::Kind::item && one.block == added.block && other != 0 &&
                   earlier_.text.is(other, present_.text.at(name).text);
        };
        if (name != 0 && std::ranges::any_of(earlier_.statements, is_same_column))
            return note_added(added);
        auto items = next_.text.list_items(next_.find_head(added.block)->declaration);
        if (name != 0)
            std::erase_if(items, [&](auto one) { return find_member_name(next_.text, one) == 0; });
        next_.text.add_after(items.back(), present_.quote(added.tokens));
    }

    std::string carry_rights(const std::string& merged, const std::string& table) {
        EditedCollection edited{merged, table};
        const auto rights = carry_added_rights({read_right_list({earlier_.source, table}),
                                                read_right_list({present_.source, table}),
                                                read_right_list(edited)});
        if (rights) {
            write_right_list(edited, *rights);
            return edited.text().finish();
        }
        for (const auto& one : earlier_.statements)
            if (std::ranges::contains(rights.error(), one.tokens.first)) note_lost(one.tokens);
        return merged;
    }

    void note_added(const Statement& added) {
        const int line = present_.text.at(added.tokens.first).position.line;
        edits_.push_back(fmt::format("+ {}", text::clean(lang::line_of(present_.source, line))));
    }

    void note_lost(TokenRange tokens) {
        const int line = earlier_.text.at(tokens.first).position.line;
        edits_.push_back(fmt::format("- {}", text::clean(lang::line_of(earlier_.source, line))));
    }

    [[noreturn]] void refuse_edits() {
        edits_.resize(std::min(edits_.size(), kNamedEditsMax));
        throw tables::ImportError{
            {"template_edited",
             fmt::format(
                 "Nothing was changed. The upgrade cannot keep these edits of the template, "
                 "where + marks a statement of your source and - one that it lacks. Undo "
                 "them, or let a developer make them in the new template.\n  {}",
                 fmt::join(edits_, "\n  ")),
             base::Json::object({{"lines", base::Json::Array(edits_.begin(), edits_.end())}})}};
    }

    const ListedSource present_;
    const ListedSource earlier_;
    ListedSource next_;
    std::set<const Statement*> replaced_;  // of `earlier_`
    std::string appended_;
    std::map<std::string, std::string> labels_;  // by the head of their block
    std::vector<std::string> edits_;
};

}  // namespace

std::string upgrade_template(const std::string& source) {
    const auto file = parse_edited_source(source);
    std::vector<std::string> actions(file.functions.size());
    std::ranges::transform(file.functions, actions.begin(), &lang::Function::name);
    const auto* upgrade = templates::find_upgrade(file.name, actions);
    if (upgrade == nullptr)
        refuse("no_upgrade", "This program has no newer version of the template of this register.");
    const auto next = templates::find_built_in(file.name)->sources.front().text;
    auto merged =
        TemplateMerger{correct_source(source).source, upgrade->earlier_source, next}.run();
    require_no_use_left(merged, "template_conflict");
    return lang::with_version(merged, file.version);
}

}  // namespace design
