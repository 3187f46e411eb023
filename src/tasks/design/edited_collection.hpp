// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "design/member.hpp"
#include "design/names.hpp"
#include "design/source_text.hpp"
#include "lang/syntax.hpp"

namespace design {

/// Throws tables::ImportError.
lang::File parse_edited_source(const std::string& source);
/// Returns the text as a label.  Throws tables::ImportError if nothing is left of it.
std::string require_label(const std::string& written);

/// A declared collection in a source that one edit changes.  What names something that the source
/// lacks throws tables::ImportError.
class EditedCollection {
  public:
    EditedCollection(const std::string& source, const std::string& name);

    [[nodiscard]] SourceText& text() { return text_; }
    [[nodiscard]] const SourceText& text() const { return text_; }
    [[nodiscard]] const lang::File& file() const { return file_; }
    [[nodiscard]] const lang::Collection& collection() const { return collection_; }
    [[nodiscard]] const lang::Declaration& declared() const { return *collection_.declared; }
    [[nodiscard]] std::vector<TokenRange> list_items() const { return text_.list_items(range_); }
    [[nodiscard]] std::vector<TokenRange> list_members() const;
    [[nodiscard]] TokenRange range() const { return range_; }

    [[nodiscard]] TokenRange find_member(const std::string& name) const;
    [[nodiscard]] const lang::MemberRules& find_rules(const std::string& name) const;
    [[nodiscard]] bool is_derived(const std::string& name) const;
    /// Returns the type of a member, also of `owner`, a sign-off or the end of a path.  A list or a
    /// record has the kind `file`.
    [[nodiscard]] Member describe(const std::string& name) const;
    /// Returns the statements `check CONDITION`, each with the tokens of its condition.
    [[nodiscard]] std::vector<std::pair<TokenRange, TokenRange>> list_checks(
        const std::string& condition) const;
    /// Returns the word before the label of a member, or 0.
    [[nodiscard]] std::size_t find_label(TokenRange member) const;
    /// Returns the statements of `labels` about a member, each with its language.
    [[nodiscard]] std::vector<std::pair<TokenRange, std::string>> list_labels(
        const std::string& member) const;

    /// Returns the names that no new member can have.  That of `own` is free.
    [[nodiscard]] Names list_used_names(const std::string& own = {}) const;
    /// Returns the name for a member with this label, which no member but `own` may have.
    [[nodiscard]] std::string choose_name(const std::string& label, const std::string& own) const;
    /// Gives a new member the readers or the owner that it needs.  If it is the first private one
    /// of a history, this adds the right to erase.
    void prepare_member(Member& member);
    void replace_in_title(const std::string& member, const std::string& replacement);
    /// Removes the statements of `labels` about the name of a view or a step.
    void remove_translations(const std::string& name);

  private:
    lang::File file_;
    SourceText text_;
    lang::Collection collection_;
    TokenRange range_;
};

}  // namespace design
