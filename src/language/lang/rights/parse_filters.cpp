// SPDX-License-Identifier: Apache-2.0
// Parses the conditions that a node applies: those of views, certificates and `read` rights.
#include <array>
#include <cstddef>
#include <string_view>
#include <utility>
#include <vector>

#include "lang/cursor.hpp"
#include "lang/registers/parse_register.hpp"

namespace lang {

namespace {

constexpr std::array<std::pair<std::string_view, const char*>, 7> kRelations{{{"==", "eq"},
                                                                              {"!=", "ne"},
                                                                              {"<", "lt"},
                                                                              {"<=", "le"},
                                                                              {">", "gt"},
                                                                              {">=", "ge"},
                                                                              {"in", "in"}}};

MemberFilter parse_filter(Cursor& cursor) {
    const auto flag = [&](bool value) {
        Expr literal;
        literal.kind = Expr::Kind::boolean;
        literal.position = cursor.peek().position;
        literal.number = value ? 1 : 0;
        return literal;
    };
    if (cursor.peek_is("(", 1) && cursor.accept("revoked") && cursor.accept("(")) {
        Token wallet = parse_path(cursor);
        cursor.expect(")");
        return {std::move(wallet), "revoked", flag(true)};
    }
    const bool is_negated = cursor.accept("!");
    const bool tests_presence =
        cursor.peek_is("(", 1) && cursor.accept("exists") && cursor.accept("(");
    Token member = parse_path(cursor);
    if (tests_presence) {
        cursor.expect(")", cursor.peek_is("by") || cursor.peek_is("where")
                               ? "only a view or a `read` right can search another collection"
                               : "");
        return {std::move(member), "empty", flag(is_negated)};
    }
    for (const auto& [symbol, relation] : kRelations)
        if (!is_negated && cursor.accept(symbol))
            return {std::move(member), relation, parse_sum(cursor)};
    return {std::move(member), "eq", flag(!is_negated)};
}

bool is_at_row_search(const Cursor& cursor) {
    const std::size_t first = cursor.peek_is("!") ? 1 : 0;
    return cursor.peek_is("exists", first) && cursor.peek_is("(", first + 1) &&
           (cursor.peek_is("by", first + 3) || cursor.peek_is("where", first + 3));
}

void parse_searched_filter(Cursor& cursor, RowSearch& search) {
    if (!cursor.peek_is("!") || !cursor.peek_is("(", 1))
        return search.filters.push_back(parse_filter(cursor));
    for (const char* sign : {"!", "("}) cursor.expect(sign);
    search.negated_filters.push_back(parse_filter(cursor));
    cursor.expect(")", "`!(…)` takes one comparison");
}

RowSearch parse_row_search(Cursor& cursor) {
    const bool is_negated = cursor.accept("!");
    for (const char* word : {"exists", "("}) cursor.expect(word);
    RowSearch search{cursor.expect_name("a collection"), is_negated};
    if (cursor.accept("by")) search.reference = cursor.expect_member_name();
    if (cursor.accept("where")) {
        do parse_searched_filter(cursor, search);
        while (cursor.accept("&&"));
    }
    cursor.expect(")", "write `exists(loans by tool where borrower == caller)`");
    return search;
}

}  // namespace

Token parse_path(Cursor& cursor) {
    Token path = cursor.expect_member_name();
    while (cursor.accept(".")) path.text += '.' + cursor.expect_member_name().text;
    return path;
}

std::vector<MemberFilter> parse_filters(Cursor& cursor) {
    std::vector<MemberFilter> filters;
    do filters.push_back(parse_filter(cursor));
    while (cursor.accept("&&"));
    return filters;
}

void parse_filters(Cursor& cursor, std::vector<MemberFilter>& filters,
                   std::vector<RowSearch>& searches) {
    do {
        if (is_at_row_search(cursor))
            searches.push_back(parse_row_search(cursor));
        else
            filters.push_back(parse_filter(cursor));
    } while (cursor.accept("&&"));
}

}  // namespace lang
