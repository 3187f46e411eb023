// SPDX-License-Identifier: Apache-2.0
#include "lang/rights/published_columns.hpp"

#include <string>

#include "contract/file_schema.hpp"
#include "lang/cursor.hpp"
#include "lang/registers/declarations.hpp"
#include "lang/registers/presentation.hpp"
#include "lang/types.hpp"

namespace lang {

namespace {

Diagnostic refuse_other_records(const Token& name) {
    return {name.position,
            "a published view cannot use " + quoted(name.text) + ", because it reads other records",
            "its result would tell about records that are not published; use a stored column, or "
            "publish one of a referenced record, such as `holder.name`"};
}

/// A node decides about one record at a time, by the values that it has under their present names.
std::optional<Diagnostic> refuse_published_use(const Collection& collection, const Token& member) {
    for (const auto& column : collection.declared->derived)
        if (column.name == member.text && !column.reads.empty())
            return refuse_other_records(member);
    const auto* rules = find_rules(collection, member.text);
    if (rules == nullptr || rules->successor.empty()) return std::nullopt;
    return Diagnostic{member.position, quoted(member.text) + " is being replaced",
                      "let the view name " + quoted(rules->successor)};
}

std::optional<Diagnostic> refuse_published_type(const Type& type, const Token& member) {
    const Type& plain = type.is(Type::Kind::sealed) ? *type.item : type;
    const auto start = quoted(member.text) + " cannot be published, because ";
    if (plain.party == Party::wallet)
        return Diagnostic{member.position, start + "it names a wallet", "leave it out"};
    if (plain.is_word() || plain.is(Type::Kind::text) ||
        (plain.is(Type::Kind::record) && find_field(plain, contract::kFileRootMember) != nullptr))
        return std::nullopt;
    return Diagnostic{member.position, start + "it is not a single value",
                      "leave out lists, sign-offs and nested members"};
}

}  // namespace

std::optional<Diagnostic> find_publishing_error(const View& view, const Collection& collection,
                                                const Type& reached) {
    if (!collection.declared || collection.is_foreign)
        return Diagnostic{view.collection.position,
                          "a view can publish only a collection that this contract declares",
                          "write `collection NAME { … }`"};
    if (view.published.size() > kPublishedColumnsMax ||
        view.filters.size() > kPublishedConditionsMax)
        return Diagnostic{view.position,
                          "a published view has at most 32 columns and 64 comparisons", ""};
    if (view.name == "." || view.name == "..")
        return Diagnostic{view.position, "this name cannot be a part of an address",
                          "give the view a name with letters"};
    if (!view.searches.empty()) return refuse_other_records(view.searches.front().collection);
    for (const auto& [member, relation, value] : view.filters) {
        if (member.text.contains('.')) return refuse_other_records(member);
        if (auto error = refuse_published_use(collection, member)) return error;
        if (value.kind == Expr::Kind::name &&
            (value.text == "caller" || value.text == "organisation"))
            return Diagnostic{value.position,
                              "a published view cannot compare with " + quoted(value.text),
                              "its readers do not sign in; leave this comparison out"};
    }
    for (const Token& member : view.published) {
        if (auto error = refuse_published_use(collection, member)) return error;
        const auto type = find_member_type(reached, member);
        if (auto error = refuse_published_type(type.value(), member)) return error;
    }
    return std::nullopt;
}

}  // namespace lang
