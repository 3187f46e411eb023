// SPDX-License-Identifier: Apache-2.0
#include "design/member_uses.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "base/json.hpp"
#include "lang/builtins.hpp"
#include "lang/rights/paths.hpp"

namespace design {

namespace {

/// Returns the collection to which a member refers, or an empty text.
std::string find_reference_target(const SourceText& text, const std::string& collection,
                                  const std::string& member) {
    for (const auto declaration : text.list_declarations()) {
        if (!text.is(declaration.first, "collection") ||
            !text.is(declaration.first + 1, collection))
            continue;
        for (const auto item : text.list_items(declaration))
            if (text.is(find_member_name(text, item), member)) {
                const auto next = text.find(item, "ref") + 1;
                if (next == 1) return {};
                return text.at(text.is(next, "(") ? text.find_partner(next) + 1 : next).text;
            }
    }
    return {};
}

class UseRenamer {
  public:
    UseRenamer(SourceText& text, const Renaming& renaming) : text_{text}, renaming_{renaming} {}

    void run() {
        const auto declarations = text_.list_declarations();
        for (const auto [first, last] : declarations) {
            const bool has_body = text_.is(first, "action") || text_.is(first, "function");
            if (has_body || text_.is(first, "type") || text_.is(first, "collection"))
                count_declarations({first, has_body ? text_.find_partner(last) : last});
        }
        for (const auto declaration : declarations) {
            const auto [first, last] = declaration;
            if (text_.is(first, "collection"))
                rename_in_rules(declaration);
            else if (find_view_collection(text_, declaration) != 0)
                rename_in_view(declaration);
            else if (!renaming_.changes_programs && !text_.is(first, "test"))
                continue;
            else if (text_.is(first, "certificate"))
                rename_in_certificate(declaration);
            else if (text_.is(first, "action") || text_.is(first, "function") ||
                     text_.is(first, "test"))
                rename_in_code({text_.find_partner(last), last});
        }
    }

    void rename_in_certificates() {
        for (const auto declaration : text_.list_declarations())
            if (text_.is(declaration.first, "certificate")) rename_in_certificate(declaration);
    }

  private:
    /// Counts members, and not parameters, which follow `(` or `,`.
    void count_declarations(TokenRange range) {
        for (auto index = range.first + 1; index < range.last; ++index)
            if (text_.is(index, renaming_.from) &&
                (text_.is(index + 1, ":") || text_.is(index + 1, "?")) &&
                !text_.is(index - 1, "(") && !text_.is(index - 1, ","))
                ++declarations_;
    }

    void rename_in_rules(TokenRange collection) {
        const auto& owner = text_.at(collection.first + 1).text;
        const bool is_own = owner == renaming_.collection;
        if (!text_.is(collection.last, "}")) return;  // it has only a type
        for (const auto item : text_.list_items(collection)) {
            if (const auto name = find_member_name(text_, item)) {
                const bool is_derived = text_.is(name - 1, "derived");
                if (is_own && renaming_.changes_programs && !is_derived)
                    rename_in_member({name + 1, item.last});
                continue;
            }
            const auto word = text_.is(item.first, "check") ? item.first : text_.find(item, "if");
            const bool follows = renaming_.changes_programs || text_.is(item.first, "read");
            if (word != item.first && (word == 0 || !follows)) continue;
            rename_in_right(owner, {word + 1, item.last},
                            word != item.first && lang::is_caller_value(renaming_.from));
        }
    }

    /// The names in a search are those of the searched collection.
    void rename_in_right(const std::string& collection, TokenRange range, bool may_mean_caller) {
        auto end = range.first;
        while (end < range.last && !begins_row_search(text_, end)) ++end;
        rename_in_paths(collection, {range.first, end});
        if (collection == renaming_.collection)
            rename_in_condition({range.first, end}, may_mean_caller);
        if (end == range.last) return;
        const auto bracket = text_.find_partner(end);
        rename_in_right(text_.at(end + 1).text, {end + 3, bracket}, may_mean_caller);
        rename_in_right(collection, {bracket + 1, range.last}, may_mean_caller);
    }

    /// The declaration of a member names others in its readers, its formula and as its successor.
    void rename_in_member(TokenRange rest) {
        if (const auto word = text_.find(rest, "private"); word != 0 && text_.is(word + 1, "("))
            rename_in_condition({word + 1, text_.find_partner(word + 1)});
        if (const auto formula = find_formula(text_, rest); formula.first != 0)
            rename_in_condition({formula.first, formula.last + 1});
        if (const auto by = text_.find(rest, "by"); by != 0 && text_.is(by + 1, renaming_.from))
            text_.replace(by + 1, renaming_.to);
    }

    void rename_in_view(TokenRange view) {
        const auto& listed = text_.at(find_view_collection(text_, view)).text;
        rename_in_paths(listed, view);
        for (auto index = view.first; index < view.last; ++index)
            if (begins_row_search(text_, index) && text_.is(index + 1, renaming_.collection))
                rename_in_condition({index + 3, text_.find_partner(index)});
        if (listed != renaming_.collection) return;
        for (const auto index : list_view_members(text_, view))
            if (text_.is(index, renaming_.from)) text_.replace(index, renaming_.to);
    }

    /// Renames the steps that follow a reference in a condition about this collection.
    void rename_in_paths(const std::string& collection, TokenRange range) {
        std::string reached;  // by the path up to the previous name
        for (auto index = range.first; index < range.last; ++index) {
            if (text_.is(index, ".")) continue;
            const auto& name = text_.at(index).text;
            const bool is_first = !text_.is(index - 1, ".");
            if (!is_first && reached == renaming_.collection && name == renaming_.from)
                text_.replace(index, renaming_.to);
            if (!text_.is(index + 1, ".")) continue;
            reached = find_reference_target(text_, is_first ? collection : reached, name);
            // In a search, the name of the view's collection means the listed record.
            if (is_first && reached.empty() && name == collection) reached = collection;
        }
    }

    /// In a right, `lab == organisation` is meant to say who has it.
    [[nodiscard]] bool is_compared_with_name(std::size_t index) const {
        const auto is_name_at = [this](std::size_t sign, std::size_t other) {
            return (text_.is(sign, "==") || text_.is(sign, "!=")) &&
                   text_.at(other).kind == lang::Token::Kind::name;
        };
        return is_name_at(index - 1, index - 2) || is_name_at(index + 1, index + 2);
    }

    void rename_in_certificate(TokenRange certificate) {
        const auto& certified = text_.at(certificate.first + 3).text;
        for (const auto [first, last] : text_.list_items(certificate)) {
            if (text_.is(first, "read")) {
                if (const auto word = text_.find({first, last}, "if"); word != 0)
                    rename_in_right(certified, {word + 1, last}, false);
                continue;
            }
            const bool has_rows = text_.is(first, "show") && text_.is(first + 2, "by");
            const auto& source = has_rows ? text_.at(first + 1).text : certified;
            if (source == renaming_.collection && !text_.is(first, "issue"))
                rename_in_condition({first + (has_rows ? 3 : 1), last});
            for (auto index = first + 3; index < last; ++index)
                if (text_.is(index, renaming_.from) && text_.is(index - 1, ".") &&
                    find_reference_target(text_, source, text_.at(index - 2).text) ==
                        renaming_.collection)
                    text_.replace(index, renaming_.to);
        }
    }

    void rename_in_condition(TokenRange range, bool may_mean_caller = false) {
        for (auto index = range.first; index < range.last; ++index)
            if (text_.is(index, renaming_.from) && !text_.is(index - 1, ".") &&
                !text_.is(index + 1, "(") &&
                text_.at(index - 1).kind != lang::Token::Kind::integer &&
                !(may_mean_caller && is_compared_with_name(index)))
                text_.replace(index, renaming_.to);
    }

    void rename_in_code(TokenRange body) {
        bool has_record = false;  // the statement names the collection or one of its actions
        std::vector<std::size_t> brackets;
        for (auto index = body.first + 1; index < body.last; ++index) {
            const auto& token = text_.at(index);
            if (text_.find_partner(index) > index) brackets.push_back(index);
            if (text_.find_partner(index) < index) brackets.pop_back();
            if (text_.is(index, ";") || text_.is(index, "emit")) has_record = false;
            if (names_record(index)) has_record = true;
            if (token.kind == lang::Token::Kind::text && has_record) rename_in_string(index);
            if (!text_.is(index, renaming_.from)) continue;
            if (text_.is(index - 1, "."))
                rename_access(index);
            else if (has_record && !brackets.empty() && text_.is(brackets.back(), "{"))
                rename_in_object(index);
        }
    }

    [[nodiscard]] bool names_record(std::size_t index) const {
        for (const char* verb : {"create_", "update_", "delete_", "erase_"})
            if (text_.is(index, verb + renaming_.singular)) return true;
        return text_.is(index, renaming_.collection);
    }

    /// Without the type of a variable, `x.member` is certain only if no other type has this member.
    void rename_access(std::size_t index) {
        const bool is_of_record = text_.is(index - 2, "]") &&
                                  text_.is(text_.find_partner(index - 2) - 1, renaming_.collection);
        if (is_of_record || declarations_ == 1) text_.replace(index, renaming_.to);
    }

    void rename_in_object(std::size_t index) {
        if (!text_.is(index - 1, "{") && !text_.is(index - 1, ",")) return;
        if (text_.is(index + 1, ":")) text_.replace(index, renaming_.to);
        if (text_.is(index + 1, ",") || text_.is(index + 1, "}"))
            text_.insert_before(index, renaming_.to + ": ");
    }

    /// A test names members in the refusals that it expects, and in the list of `erase_…`.
    void rename_in_string(std::size_t index) {
        auto value = text_.at(index).text;
        auto start = index;
        while (!names_record(start)) --start;
        const auto at = value.find("]." + renaming_.from + ' ');
        if (text_.is(index - 1, "fails") && at != std::string::npos)
            value.replace(at + 2, renaming_.from.size(), renaming_.to);
        else if (value == renaming_.from && text_.at(start).text.starts_with("erase_"))
            value = renaming_.to;
        else
            return;
        text_.replace(index, base::quote_json(value));
    }

    SourceText& text_;
    const Renaming& renaming_;
    int declarations_ = 0;  // of members with the old name, in the whole source
};

}  // namespace

bool begins_row_search(const SourceText& text, std::size_t index) {
    return text.is(index, "(") && (text.is(index + 2, "by") || text.is(index + 2, "where"));
}

std::size_t find_member_name(const SourceText& text, TokenRange item) {
    for (const char* sign : {":", "?", "="})
        if (text.is(item.first + 1, sign)) return item.first;
    return text.is(item.first, "key") || text.is(item.first, "derived") ? item.first + 1 : 0;
}

TokenRange find_formula(const SourceText& text, TokenRange member) {
    const auto sign = text.find(member, "=");
    if (sign == 0) return {};
    auto end = text.find_partner(sign + 1) + 1;
    // A rule follows a value, and a member of the same name an operator.
    const auto follows_value = [&] {
        return text.at(end - 1).kind != lang::Token::Kind::symbol || text.is(end - 1, ")");
    };
    while (end < member.last &&
           !((text.is(end, "label") || text.is(end, "was")) && follows_value()))
        end = text.find_partner(end) + 1;
    return {sign + 1, end - 1};
}

TokenRange find_plain_type(const SourceText& text, TokenRange member) {
    const auto end_of = [&](std::size_t word) {
        return text.is(word + 1, "(") ? text.find_partner(word + 1) : word;
    };
    auto first = text.find(member, ":") + 1;
    if (text.is(first, "private")) first = end_of(first) + 1;
    return {first, end_of(first)};
}

std::size_t find_view_collection(const SourceText& text, TokenRange declaration) {
    const bool has_one = text.is(declaration.first, "view") || text.is(declaration.first, "form");
    return has_one ? text.find(declaration, "=") + 1 : 0;
}

std::vector<std::size_t> list_view_members(const SourceText& text, TokenRange view) {
    constexpr std::array kBeforeMember{"where", "&&",      "sort", "group",
                                       "show",  "publish", "ask",  ","};
    std::vector<std::size_t> members;
    bool is_due = false;
    for (auto index = find_view_collection(text, view) + 1; index < view.last; ++index) {
        if (text.is(index, "[") || begins_row_search(text, index)) {
            index = text.find_partner(index);
            is_due = false;
        } else if (!is_due) {
            is_due = !text.is(index - 1, ".") &&
                     std::ranges::any_of(kBeforeMember,
                                         [&](const char* word) { return text.is(index, word); });
        } else if (text.at(index).kind == lang::Token::Kind::name && !text.is(index + 1, "(")) {
            members.push_back(index);
            is_due = false;
        }
    }
    return members;
}

bool is_used_by_certificate(SourceText text, const std::string& collection,
                            const std::string& member) {
    auto renamed = text;
    const Renaming renaming{collection, {}, member, member + '_'};
    UseRenamer{renamed, renaming}.rename_in_certificates();
    return renamed.finish() != text.finish();
}

std::vector<ColumnClause> list_column_clauses(const SourceText& text, TokenRange view) {
    std::vector<ColumnClause> clauses;
    for (auto index : list_view_members(text, view)) {
        const auto word = index - 1;
        if (text.is(word, "show") || text.is(word, "publish") || text.is(word, "ask"))
            clauses.push_back({{word, word}});
        else if (clauses.empty() || !text.is(word, ","))
            continue;
        auto& path = clauses.back().columns.emplace_back(text.at(index).text);
        for (; text.is(index + 1, "."); index += 2) path += '.' + text.at(index + 2).text;
        clauses.back().tokens.last = index;
    }
    return clauses;
}

void rewrite_clause(SourceText& text, const ColumnClause& clause) {
    const auto [word, last] = clause.tokens;
    if (clause.columns.empty()) return text.remove_with_space(clause.tokens);
    text.replace({word + 1, last}, fmt::format("{}", fmt::join(clause.columns, ", ")));
}

bool passes_member(const SourceText& text, std::string collection, const std::string& path,
                   const std::string& owner, const std::string& member) {
    for (const auto& step : lang::split_path(path)) {
        if (collection == owner && step == member) return true;
        collection = find_reference_target(text, collection, step);
    }
    return false;
}

void rename_uses(SourceText& text, const Renaming& renaming) { UseRenamer{text, renaming}.run(); }

}  // namespace design
