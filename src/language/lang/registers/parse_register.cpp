// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/parse_register.hpp"

#include <algorithm>
#include <array>
#include <memory>
#include <utility>

#include "base/json.hpp"
#include "lang/derived/parse_term.hpp"
#include "lang/ownership.hpp"
#include "lang/registers/numbers.hpp"
#include "lang/rights/parse_rights.hpp"
#include "lang/types.hpp"

namespace lang {

namespace {

constexpr std::int64_t kWalletIdCharacters = 43;

void refuse_outside_contract(Cursor& cursor, const std::string& what) {
    if (!cursor.is_contract())
        cursor.fail(cursor.peek().position, "only a contract can have " + what, kContractHint);
}

/// The expression is parsed later, with the generated code, because a member can have the name
/// of a keyword.
std::vector<Token> parse_tokens(Cursor& cursor, const std::string& what, bool precedes_rules) {
    std::vector<Token> tokens;
    for (int depth = 0; !cursor.at_end() && !cursor.peek_is(";");) {
        if (depth == 0 && (cursor.peek_is(",") || cursor.peek_is("}"))) break;
        if (cursor.peek_is("(") || cursor.peek_is("[") || cursor.peek_is("{")) ++depth;
        if (cursor.peek_is(")") || cursor.peek_is("]") || cursor.peek_is("}")) --depth;
        if (depth < 0) break;
        // After a value, a word can only be an operator.  Elsewhere it can be a member.
        const bool follows_value = !tokens.empty() && (tokens.back().kind != Token::Kind::symbol ||
                                                       tokens.back().text == ")");
        if (precedes_rules && follows_value &&
            (cursor.peek_is("label") || cursor.peek_is("was") || cursor.peek_is("unique")))
            break;
        if (const auto hint = cursor.suggest_operator(); follows_value && !hint.empty())
            cursor.fail(cursor.peek().position, what + " cannot have this operator", hint);
        tokens.push_back(cursor.next());
    }
    if (tokens.empty()) cursor.fail_missing(what);
    return tokens;
}

class CollectionParser {
  public:
    CollectionParser(Cursor& cursor, File& file)
        : cursor_{cursor},
          file_{file},
          name_{cursor.expect_name("a collection")},
          collection_{name_.position, name_.text, {}} {}

    void run() {
        while (parse_option()) cursor_.accept(",");
        if (declaration_.history && cursor_.peek_is(":"))
            cursor_.fail(declaration_.history->position,
                         "only a collection that declares its members can keep its history",
                         "write `collection NAME keep history { key id: int; … }`");
        if (cursor_.peek_is("{") || !declaration_.singular.empty() || !declaration_.title.empty()) {
            parse_body();
        } else {
            cursor_.expect(":", "add the type of its records, as in `collection books: Book;`");
            collection_.type_expr = parse_type(cursor_);
            cursor_.expect(";");
        }
        file_.collections.push_back(std::move(collection_));
    }

  private:
    bool parse_option() {
        if (cursor_.accept("owned"))
            collection_.is_owned = true;
        else if (cursor_.accept("shared"))
            collection_.is_shared = true;
        else if (cursor_.accept("foreign"))
            collection_.is_foreign = true;
        else if (cursor_.accept("title"))
            declaration_.title = cursor_.expect_string("the title");
        else if (cursor_.accept("singular"))
            declaration_.singular = cursor_.expect_member_name().text;
        else if (cursor_.accept("label"))
            parse_label({name_});
        else if (cursor_.peek_is("keep"))
            parse_history();
        else
            return false;
        return true;
    }

    void parse_history() {
        constexpr const char* kHint = "write `keep history`, or `keep history 10 years`";
        auto& history = declaration_.history.emplace(History{cursor_.next().position});
        cursor_.expect("history", kHint);
        if (cursor_.peek().kind != Token::Kind::integer) return;
        history.years = cursor_.expect_integer("the number of years");
        if (!cursor_.accept("year")) cursor_.expect("years", kHint);
        if (history.years < 1 || history.years > kHistoryYearsMax)
            cursor_.fail(history.position, "a history is kept for 1 to 100 years", kHint);
    }

    void parse_label(std::vector<Token> path) {
        refuse_outside_contract(cursor_, "labels");
        file_.labels.push_back({"", std::move(path), cursor_.expect_string("a label")});
    }

    /// The members become a type with the name of the collection.
    void parse_body() {
        refuse_outside_contract(cursor_, "a collection that declares its members");
        cursor_.expect("{", "the options of a collection are owned, shared, foreign, title, "
                            "singular, label and keep history");
        while (!cursor_.peek_is("}") && !cursor_.at_end() && !cursor_.at_declaration()) {
            try {
                parse_item();
                cursor_.expect(";");
            } catch (const ParseFailure&) {
                cursor_.recover();
            }
        }
        cursor_.expect("}");
        mark_single_key();
        merge_rights(declaration_);
        for (const auto& sign_off : declaration_.sign_offs) add_sign_off_member(sign_off);
        add_implicit_member(kRevisionMember, "int");
        if (collection_.is_owned) add_implicit_member(kOwnerMember, "string");
        if (declaration_.singular.empty()) declaration_.singular = guess_singular(name_.text);
        collection_.type_expr.position = name_.position;
        collection_.type_expr.name = name_.text;
        collection_.declared = std::move(declaration_);
        file_.types.push_back({name_.position, name_.text, {}, std::move(members_)});
    }

    void add_implicit_member(const char* name, const char* type) {
        members_.push_back({name_.position, name, {}, true});
        members_.back().type_expr.name = type;
    }

    void add_sign_off_member(const SignOff& sign_off) {
        const auto at = sign_off.position;
        const auto make_type = [at](const char* name) {
            TypeExpr type;
            type.position = at;
            type.name = name;
            return type;
        };
        auto wallet = make_type("string");
        wallet.min = wallet.max = kWalletIdCharacters;
        auto type = make_type("{}");
        type.members = {{at, "at", make_type(kInstantType)},
                        {at, "by", wallet},
                        {at, "meaning", make_type("string")}};
        members_.push_back({at, sign_off.name, std::move(type), true});
    }

    /// A string that is the whole key must be valid as one.
    void mark_single_key() {
        const auto& rules = declaration_.members;
        if (std::ranges::count_if(rules, &MemberRules::is_key) != 1) return;
        const auto& name = std::ranges::find_if(rules, &MemberRules::is_key)->name;
        auto& type = std::ranges::find(members_, name, &TypeExpr::Member::name)->type_expr;
        if (type.name == "string" && type.choices.empty()) type.name = "key";
    }

    [[nodiscard]] bool is_at_member() const {
        return cursor_.peek_is(":", 1) || cursor_.peek_is("?", 1) || cursor_.peek_is("=", 1);
    }

    void parse_item() {
        const bool is_member = is_at_member();
        if (is_member || cursor_.accept("key")) return parse_declared_member(!is_member);
        if (cursor_.accept("check")) return declaration_.checks.push_back(parse_condition(cursor_));
        if (cursor_.accept("removed")) {
            do declaration_.removed.push_back(cursor_.expect_member_name());
            while (cursor_.accept(","));
            return;
        }
        if (cursor_.peek_is("sign")) return parse_sign_off();
        if (cursor_.accept("derived")) return parse_derived();
        parse_right(cursor_, declaration_);
    }

    void parse_derived() {
        const Token name = cursor_.expect_member_name();
        if (collection_.is_foreign)
            cursor_.fail(name.position, "a `foreign` collection has no derived columns");
        DerivedDeclaration column{name.position, name.text, std::exchange(last_column_, name.text)};
        if (cursor_.accept(":")) column.type_expr = parse_type(cursor_);
        cursor_.expect("=", "write `derived total = price * count;`");
        column.formula = std::make_shared<const Term>(parse_term(cursor_));
        if (const auto hint = cursor_.suggest_operator(); !hint.empty()) cursor_.expect(";", hint);
        if (cursor_.accept("label")) parse_label({name_, name});
        declaration_.derived.push_back(std::move(column));
    }

    void parse_sign_off() {
        const Position position = cursor_.next().position;
        if (collection_.is_foreign)
            cursor_.fail(position, "only the contract that owns a collection signs its records");
        SignOff sign_off{position, cursor_.expect_member_name().text, {}};
        sign_off.meaning = cursor_.expect_string("the meaning of a sign-off");
        if (sign_off.meaning.empty() || base::code_points(sign_off.meaning) > kMeaningLengthMax)
            cursor_.fail(position, "the meaning of a sign-off has 1 to 100 characters");
        Right right{position, "sign"};
        right.sign_off = sign_off.name;
        parse_signers(sign_off, right);
        if (cursor_.accept("if")) right.condition = parse_condition(cursor_);
        declaration_.rights.push_back(right);
        right.verb = "unsign";
        right.needs_reason = true;
        declaration_.rights.push_back(std::move(right));
        declaration_.sign_offs.push_back(std::move(sign_off));
    }

    /// Commas separate both the roles and the options after them.
    void parse_signers(SignOff& sign_off, Right& right) {
        constexpr const char* kHint =
            R"(write `sign checked "Checked" by reviewer, not author, locks;`)";
        cursor_.expect("by", kHint);
        do {
            if (cursor_.accept("not")) {
                cursor_.expect("author", kHint);
                sign_off.excludes_authors = true;
            } else if (cursor_.accept("locks")) {
                sign_off.locks = true;
            } else if (sign_off.excludes_authors || sign_off.locks) {
                cursor_.fail(cursor_.peek().position, "`not author` or `locks` must follow", kHint);
            } else {
                right.roles.push_back(cursor_.expect_name("a role").text);
            }
            if (parse_any_owner(cursor_)) right.for_any_owner = true;
            if (parse_own_key(cursor_)) right.needs_own_key = true;
        } while (cursor_.accept(","));
        if (right.roles.empty()) cursor_.fail(sign_off.position, "a sign-off needs a role", kHint);
        sign_off.roles = right.roles;
    }

    void parse_declared_member(bool is_key) {
        const Token name = cursor_.peek();
        if (name.text == kRevisionMember || (name.text == kOwnerMember && collection_.is_owned))
            cursor_.fail(name.position,
                         "each record of this collection has the member " + quoted(name.text) +
                             " already",
                         "choose another name");
        TypeExpr::Member member{name.position, name.text, {}};
        member.type_expr.position = name.position;
        if (cursor_.peek_is("=", 1))
            cursor_.expect_member_name();
        else
            member = parse_member(cursor_);
        MemberRules rules{name.position, name.text, is_key};
        if (is_key && member.type_expr.name == "number")
            rules.number_pattern = parse_number_type(cursor_, collection_, member.type_expr);
        // Without one of these two, `number` is the name of a declared type.
        else if (member.type_expr.name == "number" &&
                 (cursor_.peek().kind == Token::Kind::text || cursor_.peek_is("unique")))
            rules.office_pattern = parse_office_number_type(cursor_, member.type_expr);
        parse_rules(name, rules);
        if (cursor_.accept("=")) {
            rules.formula = Condition{parse_tokens(cursor_, "a formula", true), ""};
            member.optional = true;
            parse_rules(name, rules);
        }
        if (cursor_.peek_is("?")) cursor_.expect(";", "write " + quoted(name.text + "?: TYPE"));
        last_column_ = name.text;
        members_.push_back(std::move(member));
        declaration_.members.push_back(std::move(rules));
    }

    /// A name before `:` or `?` is the next member, so the `;` is missing.
    void parse_rules(const Token& name, MemberRules& rules) {
        while (cursor_.peek().kind == Token::Kind::name && !is_at_member()) parse_rule(name, rules);
    }

    void parse_rule(const Token& name, MemberRules& rules) {
        const Token word = cursor_.next();
        if (word.text == "label") return parse_label({name_, name});
        if (word.text == "unique") {
            rules.is_unique = true;
        } else if (word.text == "replaced") {
            cursor_.expect("by", "write `replaced by MEMBER`");
            rules.successor = cursor_.expect_member_name().text;
        } else if (word.text == "retired") {
            do {
                rules.retired_choices.push_back(cursor_.peek());
                cursor_.expect_string("a choice");
            } while (cursor_.accept(","));
        } else if (word.text == "was") {
            do rules.former_names.push_back(cursor_.expect_member_name().text);
            while (cursor_.accept(","));
        } else if (word.text == "default" || word.text == "initial") {
            if (rules.value || rules.is_initial)
                cursor_.fail(word.position,
                             "a member has either a `default` or an `initial` value");
            rules.is_initial = word.text == "initial";
            if (rules.is_initial && cursor_.accept("none")) return;
            const auto first = cursor_.consumed();
            rules.value = parse_expression(cursor_);
            rules.value_source = spell(cursor_.consumed_since(first));
        } else if (word.text == "key" || word.text == "private") {
            cursor_.fail(word.position, quoted(word.text) + " is in the wrong place",
                         "write " + quoted(word.text == "key" ? "key " + name.text + ": TYPE"
                                                              : name.text + ": private TYPE"));
        } else {
            const auto hint = suggest_name(
                word.text, {"default", "initial", "label", "replaced", "retired", "unique", "was"});
            cursor_.fail(
                word.position, "a member has no rule " + quoted(word.text),
                hint.empty()
                    ? "the rules are unique, default, initial, was, replaced by, retired and label"
                    : hint);
        }
    }

    Cursor& cursor_;
    File& file_;
    Token name_;
    Collection collection_;
    Declaration declaration_;
    std::vector<TypeExpr::Member> members_;
    std::string last_column_;
};

std::vector<Token> parse_view_columns(Cursor& cursor) {
    std::vector<Token> columns;
    do columns.push_back(cursor.expect_member_name());
    while (cursor.accept(","));
    return columns;
}

/// Returns false if no `sort`, `group`, `show` or `publish` is next that the view still lacks.
bool parse_view_clause(Cursor& cursor, View& view) {
    if (!view.sort && cursor.accept("sort")) {
        view.is_descending = cursor.accept("-");
        view.sort = cursor.expect_member_name();
    } else if (!view.group && cursor.accept("group")) {
        view.group = cursor.expect_member_name();
        if ((view.group->text == "month" || view.group->text == "year") && cursor.accept("(")) {
            view.group_period = std::exchange(*view.group, cursor.expect_member_name()).text;
            cursor.expect(")");
        }
    } else if (view.columns.empty() && cursor.accept("show")) {
        view.columns = parse_view_columns(cursor);
    } else if (view.published.empty() && cursor.accept("publish")) {
        do view.published.push_back(parse_path(cursor));
        while (cursor.accept(","));
    } else {
        return false;
    }
    return true;
}

void parse_shown_paths(Cursor& cursor, std::vector<std::vector<Token>>& shown) {
    do {
        auto& path = shown.emplace_back();
        do path.push_back(cursor.expect_member_name());
        while (cursor.accept("."));
    } while (cursor.accept(","));
}

void parse_shown_rows(Cursor& cursor, Certificate& certificate) {
    if (certificate.rows)
        cursor.fail(cursor.peek().position, "a certificate can show only one list of linked rows");
    ShownRows rows{cursor.expect_name("a collection")};
    cursor.expect("by", "name the reference to this record, as in `show loans by book`");
    rows.reference = cursor.expect_member_name();
    if (cursor.accept("where")) rows.filters = parse_filters(cursor);
    cursor.expect(":", cursor.peek_is("||") ? "`where` has no `||`; write `member in [a, b]`"
                                            : "write `show payments by invoice: day, amount;`");
    parse_shown_paths(cursor, rows.shown);
    while (cursor.accept("or")) {
        rows.fallbacks.push_back(rows.shown.size());
        parse_shown_paths(cursor, rows.shown);
    }
    certificate.rows = std::move(rows);
}

void parse_certificate_item(Cursor& cursor, Certificate& certificate) {
    const Token word = cursor.peek();
    const auto accept_once = [&](std::string_view keyword, bool is_declared) {
        if (is_declared && cursor.peek_is(keyword))
            cursor.fail(word.position, quoted(word.text) + " is declared twice");
        return cursor.accept(keyword);
    };
    if (cursor.accept("show")) {
        if (cursor.peek_is("by", 1) || cursor.peek_is("where", 1) || cursor.peek_is(":", 1))
            parse_shown_rows(cursor, certificate);
        else
            parse_shown_paths(cursor, certificate.shown);
    } else if (accept_once("while", !certificate.filters.empty())) {
        certificate.filters = parse_filters(cursor);
    } else if (accept_once("until", certificate.until.has_value())) {
        certificate.until = cursor.expect_member_name();
    } else if (accept_once("issue", !certificate.roles.empty())) {
        certificate.roles = parse_roles(cursor);
        if (certificate.roles.empty()) cursor.expect("by", "write `issue by clerk;`");
    } else if (cursor.peek_is("read")) {
        certificate.reads.push_back(parse_read_right(cursor));
        certificate.reads.back().is_for_certificate = true;
    } else {
        cursor.fail(word.position, "`show`, `while`, `until`, `issue by` or `read` must begin here",
                    suggest_name(word.text, {"issue", "read", "show", "until", "while"}));
    }
    cursor.expect(";", cursor.peek_is("||") ? "`while` has no `||`; write `member in [a, b]`" : "");
}

}  // namespace

std::string guess_singular(const std::string& name) {
    if (name.ends_with("ies")) return name.substr(0, name.size() - 3) + 'y';
    for (const char* ending : {"sses", "xes", "ches", "shes"})
        if (name.ends_with(ending)) return name.substr(0, name.size() - 2);
    const bool is_plural = name.size() > 1 && name.ends_with('s') && !name.ends_with("ss");
    return is_plural ? name.substr(0, name.size() - 1) : name;
}

void parse_collection(Cursor& cursor, File& file) {
    cursor.next();
    CollectionParser{cursor, file}.run();
}

void parse_view(Cursor& cursor, File& file) {
    constexpr const char* kHint =
        R"(write `view "Name" = books where a == 1 && b sort c group month(d) show a, c;`)";
    refuse_outside_contract(cursor, "views");
    View view{cursor.next().position, cursor.expect_string("the name of a view"), {}};
    view.needs_attention = cursor.accept("attention");
    view.roles = parse_roles(cursor);
    cursor.expect("=", kHint);
    view.collection = cursor.expect_name("a collection");
    if (cursor.accept("where")) parse_filters(cursor, view.filters, view.searches);
    while (parse_view_clause(cursor, view)) continue;
    cursor.expect(";",
                  cursor.peek_is("||") ? "a view has no `||`; write `member in [a, b]`" : kHint);
    file.views.push_back(std::move(view));
}

void parse_form(Cursor& cursor, File& file) {
    constexpr const char* kHint = R"(write `form "Name" = books ask a, b introduction "Text";`)";
    refuse_outside_contract(cursor, "forms");
    Form form{cursor.next().position, cursor.expect_string("the name of a form")};
    cursor.expect("=", kHint);
    form.collection = cursor.expect_name("a collection");
    cursor.expect("ask", kHint);
    do form.columns.push_back(parse_path(cursor));
    while (cursor.accept(","));
    if (cursor.accept("introduction")) form.introduction = cursor.expect_string("the introduction");
    if (cursor.accept("office")) form.office = cursor.expect_string("the name of the office");
    if (cursor.accept("declaration")) form.declaration = cursor.expect_string("the declaration");
    cursor.expect(";", kHint);
    file.forms.push_back(std::move(form));
}

void parse_certificate(Cursor& cursor, File& file) {
    constexpr const char* kHint = R"(write `certificate "Title" for books { show title; … }`)";
    refuse_outside_contract(cursor, "a certificate");
    Certificate certificate{
        cursor.next().position, cursor.expect_string("the title of a certificate"), {}};
    cursor.expect("for", kHint);
    certificate.collection = cursor.expect_name("a collection");
    cursor.expect("{", kHint);
    while (!cursor.peek_is("}") && !cursor.at_end() && !cursor.at_declaration()) {
        try {
            parse_certificate_item(cursor, certificate);
        } catch (const ParseFailure&) {
            cursor.recover();
        }
    }
    cursor.expect("}");
    file.certificates.push_back(std::move(certificate));
}

void parse_labels(Cursor& cursor, File& file) {
    refuse_outside_contract(cursor, "labels");
    cursor.next();
    const auto is_string = [&] { return cursor.peek().kind == Token::Kind::text; };
    const std::string language = is_string() ? cursor.next().text : "";
    const auto is_tag_character = [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
               c == '-';
    };
    if (language.size() > 35 || !std::ranges::all_of(language, is_tag_character))
        cursor.fail(cursor.peek().position, "this is not the code of a language",
                    R"(write "de" or "pt-BR")");
    cursor.expect("{");
    while (!cursor.peek_is("}") && !cursor.at_end() && !cursor.at_declaration()) {
        try {
            std::vector<Token> path;
            do path.push_back(is_string() ? cursor.next() : cursor.expect_member_name());
            while (cursor.accept("."));
            cursor.expect(":", R"(write `books.title: "Titel";`)");
            file.labels.push_back({language, std::move(path), cursor.expect_string("a label")});
            if (cursor.accept(",")) file.labels.back().comment = cursor.expect_string("a comment");
            cursor.expect(";");
        } catch (const ParseFailure&) {
            cursor.recover();
        }
    }
    cursor.expect("}");
}

Condition parse_condition(Cursor& cursor) {
    Condition condition{parse_tokens(cursor, "a condition", false), ""};
    if (cursor.accept(",")) condition.message = cursor.expect_string("the message");
    return condition;
}

}  // namespace lang
