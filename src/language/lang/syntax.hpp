// SPDX-License-Identifier: Apache-2.0
// The syntax tree of a contract.  The parser builds it.  The checker adds types and variable
// numbers.  The generator reads it.  Expressions, statements and test steps are one struct each,
// with a `kind` that says which of the members are used.
#pragma once
#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "lang/diagnostic.hpp"
#include "lang/lexer.hpp"
#include "lang/lineage.hpp"
#include "lang/utc_offset.hpp"

namespace lang {

struct Field;
struct Term;

/// A correction that changes generated code begins a new generation of the compiler.  The
/// description of a contract has its generation, so a later program can reproduce the contract.
///
/// 1: jotchain 0.3.0 and earlier.  2: corrects what registers/faults.hpp lists, and prefers the
/// newest of two former names.  3: all that only protocol version 3 has, such as sign-offs.
/// 4: inherits a lineage, and corrects sign-offs, erasures and reasons.  5: has the code of 4, the
/// higher limits of protocol version 4, and the type `email`.  Its contracts consist of parts.
inline constexpr int kGeneration = 5;

/// Which of two operands of a port gets the addresses of its constants first.  Both orders give the
/// same behaviour.  New code has `right_first`.  The other one reproduces the code of releases up
/// to 0.4.0 that were built with clang, as by scripts/demo.
enum class OperandOrder { right_first, left_first };
inline constexpr std::array kOperandOrders{OperandOrder::right_first, OperandOrder::left_first};

/// Returns the newest generation whose code a network of this protocol version accepts.
constexpr int choose_generation(std::int64_t protocol_version) {
    if (protocol_version >= 4) return kGeneration;
    return protocol_version == 3 ? 4 : 2;
}

/// Whose records a `ref` may name: `ref`, `ref(owner)` or `ref(any)`.
enum class RefOwner : std::uint8_t { unsaid, same, any };

/// What a string names, if its type is `organisation` or `wallet`.
enum class Party : std::uint8_t { none, organisation, wallet };

/// The word after an amount, as in `30 days`.
enum class TimeUnit : std::uint8_t { none, second, minute, hour, day, month, year };

/// What the source of a type says beyond its kind.
struct TypeLimits {
    std::optional<std::int64_t> min;  // of an int, or of the length of a string or list
    std::optional<std::int64_t> max;
    std::vector<std::string> choices;
    std::string target;  // the collection of a `ref`
    RefOwner ref_owner = RefOwner::unsaid;
};

/// The type of a value.  The machine holds integers, booleans, dates (as days since 1970), times
/// (as seconds) and decimals (as units of the last digit) as words, and all others as handles.
struct Type {
    enum class Kind {
        none,     // the result of a function that returns nothing
        integer,  // int
        boolean,  // bool
        date,
        instant,  // time
        decimal,
        text,   // string, text, key, ref, organisation, wallet
        value,  // any JSON value
        record,
        list,
        sealed,   // private T
        unknown,  // after an error, to avoid further ones; also the items of `[]`
    };
    Kind kind = Kind::none;
    std::string name = "nothing";                      // as diagnostics call it
    std::shared_ptr<const std::vector<Field>> fields;  // of a record, sorted by name
    std::shared_ptr<const Type> item;                  // of a list; the T of `private T`
    /// Number of members and items, including those of nested types.  A type that is used twice
    /// counts twice.
    std::size_t size = 1;
    bool has_private = false;  // the type is private, or has private members or items
    bool has_common = false;   // one of these is not `private(owner)`
    bool has_own = false;      // one of these is
    int decimals = 0;
    std::shared_ptr<const TypeLimits> limits = {};  // may be null
    Party party = Party::none;
    std::vector<std::string> readers = {};  // those after `owner` in `private(owner, …)`, sorted

    [[nodiscard]] bool is(Kind other) const { return kind == other; }
    [[nodiscard]] bool is_quantity() const {
        return is(Kind::date) || is(Kind::instant) || is(Kind::decimal);
    }
    [[nodiscard]] bool is_word() const {
        return is(Kind::integer) || is(Kind::boolean) || is_quantity();
    }
};

struct Field {
    std::string name;
    Type type;
    bool optional = false;
};

/// A type as it is written in the source, with the limits for arguments, such as `int(0..100)`.
struct TypeExpr {
    Position position;
    /// A built-in type such as `int`, `ref` or `private`, or a declared type; "[]" for a list, "{}"
    /// for a record.
    std::string name;
    std::optional<std::int64_t> min;
    std::optional<std::int64_t> max;
    std::vector<std::string> choices;  // of a string: the allowed values
    std::vector<TypeExpr> item;        // of "[]" and `private`: exactly one
    struct Member;
    std::vector<Member> members;  // of "{}"
    bool is_for_owner = false;    // `private(owner)`
    int decimals = 0;             // of `decimal`
    std::string target = {};      // of `ref`
    RefOwner ref_owner = RefOwner::unsaid;
    std::vector<std::string> readers = {};  // as in Type
};
struct TypeExpr::Member {
    Position position;
    std::string name;
    TypeExpr type_expr;
    bool optional = false;
};

struct Expr {
    enum class Kind {
        integer,
        text,
        boolean,
        date,     // text, and its word in `number`; the checker also makes times of it
        decimal,  // the same
        port,     // made by the checker: the result of the port `number` for the operands parts…
        name,     // text
        member,   // parts[0] . text
        index,    // parts[0] [ parts[1] ]
        call,     // text ( parts… )
        object,   // { names[i]: parts[i], … }
        with,     // parts[0] with { names[i]: parts[i + 1], … }
        list,     // [ parts… ]; the checker also turns `none` into an empty list
        unary,    // text parts[0]
        binary,   // parts[0] text parts[1]
    };
    Kind kind = Kind::name;
    Position position;
    std::string text;
    std::int64_t number = 0;  // of an integer; 1 or 0 for a boolean
    std::vector<Expr> parts;
    std::vector<std::string> names;
    int depth = 1;
    TimeUnit unit = TimeUnit::none;
    // Set by the checker:
    Type type;
    int variable = -1;        // index in Function::variables, if this is the name of a variable
    bool collection = false;  // true if this is COLLECTION[KEY], a record
    std::string reader = {};  // of a record: the generated function that reads it, if it needs one
    bool is_optional_argument = false;  // it was the name of one, and is now a member of them all
};

struct Statement {
    enum class Kind {
        let,                 // let name = parts[0];
        assign,              // parts[0] = parts[1];
        delete_statement,    // delete parts[0];
        if_statement,        // if (parts[0]) { body } else { else_body }
        while_statement,     // while (parts[0]) { body }
        for_statement,       // for (name in parts[0]) { body }
        break_statement,     // break;
        continue_statement,  // continue;
        return_statement,    // return [parts[0]];
        require,             // require(parts[0], parts[1]);
        fail,                // fail(parts[0]);
        emit,                // emit(parts[0], parts[1]);
        call,                // parts[0];
    };
    Kind kind = Kind::call;
    Position position;
    std::string name;
    std::vector<Expr> parts;
    std::vector<Statement> body;
    std::vector<Statement> else_body;
    int variable = -1;  // of let and for: index in Function::variables, set by the checker
    /// Set by the checker: the generated function that writes or deletes the record, if it needs
    /// one.
    std::string writer = {};
    bool hands_over = false;  // it writes a whole record whose `owner` the source has set
};

struct Variable {
    std::string name;
    Type type;
};

struct Parameter {
    Position position;
    std::string name;
    TypeExpr type_expr;
    bool optional = false;  // of an action
};

/// An action or a function.
struct Function {
    Position position;
    std::string name;
    bool is_action = false;
    std::vector<Parameter> parameters;
    std::optional<TypeExpr> result;
    /// Of an action: callers need one of these roles.  If there are none, anyone may call it.
    std::vector<std::string> roles;
    std::optional<std::int64_t> gas;  // of an action
    bool for_any_owner = false;       // the action may change the records of all organisations
    /// `for owner, buyer`: it changes the records that name the caller's organisation in these.
    std::vector<Token> parties = {};
    bool needs_own_key = false;  // the action refuses a caller whose key a node holds
    std::vector<Statement> body;
    /// Of generated code: the collection for which it was made.
    std::string generated_for = {};
    bool writes_directly = false;  // to this collection, without its generated functions
    // Set by the checker:
    std::vector<Variable> variables;  // the parameters first
    Type result_type;

    /// Returns true if a parameter is or contains a `private(owner)` value.
    [[nodiscard]] bool takes_own_values() const {
        for (std::size_t i = 0; i < parameters.size(); ++i)
            if (variables.at(i).type.has_own) return true;
        return false;
    }
};

struct TypeDeclaration {
    Position position;
    std::string name;
    std::string base;  // of `type NAME = BASE with { … }`, otherwise empty
    std::vector<TypeExpr::Member> members;
};

/// An expression in which the name of a member means that member of a record.
struct Condition {
    std::vector<Token> tokens;
    std::string message;  // may be empty
};

/// The rules for a member of a declared collection.  Its type is in File::types.
struct MemberRules {
    Position position;
    std::string name;
    bool is_key = false;
    bool is_unique = false;
    bool is_initial = false;                     // `create` and `update` do not take it
    std::vector<std::string> former_names = {};  // the newest first
    std::optional<Expr> value = {};              // of `default` or `initial`, unless it is `none`
    std::string value_source = {};
    std::optional<Condition> formula = {};           // with values in place of constants
    std::optional<std::string> number_pattern = {};  // of a running number; it can be empty
    std::string successor = {};                      // of `replaced by`
    std::vector<Token> retired_choices = {};         // forms no longer offer them
    /// Of a running number that is not the key; it can be empty.
    std::optional<std::string> office_pattern = {};
};

/// `derived NAME: TYPE = FORMULA;`
struct DerivedDeclaration {
    Position position;
    std::string name;
    std::string after;  // the member or derived column before it
    std::optional<TypeExpr> type_expr = {};
    std::shared_ptr<const Term> formula = {};
    // Set by `resolve_derived_columns`:
    Type type = {};
    bool is_private = false;
    std::vector<std::string> reads = {};  // the collections of the linked records that it needs
};

/// A comparison in the condition of a view, a certificate or a `read` right.
struct MemberFilter {
    Token member;          // its text can be a path, such as `course.teacher`
    std::string relation;  // eq, ne, lt, le, gt, ge, in or empty; in a view also revoked
    Expr value;
};

/// `exists(COLLECTION by REFERENCE where FILTERS)` in the condition of a view or a `read` right.
struct RowSearch {
    Token collection;
    bool is_negated = false;
    std::optional<Token> reference = {};
    std::vector<MemberFilter> filters = {};
    std::vector<MemberFilter> negated_filters = {};  // `!(…)`
};

/// `from "A", "B" to "C"` and the label of a `step`.
struct StateChange {
    std::vector<Token> from;
    Token to;
    std::string label;  // may be empty
};

/// Who may call a generated action, or make some of the changes of `update`.
struct Right {
    Position position;
    std::string verb;  // create, update, delete, erase, recompute, sign or unsign
    std::vector<std::string> roles = {};
    bool for_any_owner = false;
    std::optional<Condition> condition = {};
    bool needs_reason = false;
    std::string sign_off = {};  // its name, for `sign` and `unsign`
    bool needs_own_key = false;
    bool is_inherited = false;        // an `erase` that the source does not declare
    std::vector<Token> columns = {};  // none for all; a step has one
    std::optional<StateChange> step = {};
};

/// `read COLUMNS by ROLES without history if CONDITION;`
struct ReadRight {
    Position position;
    std::vector<std::string> roles = {};
    std::vector<Token> columns = {};  // none for all
    std::vector<MemberFilter> filters = {};
    std::vector<RowSearch> searches = {};
    std::string condition = {};  // the source of both
    bool is_without_history = false;
    bool is_for_certificate = false;  // it opens the certificates of the records, and no column
};

/// `sign NAME "MEANING" by ROLE, not author, locks;`.  It also declares two rights and a member.
struct SignOff {
    Position position;
    std::string name;
    std::string meaning;
    std::vector<std::string> roles = {};
    bool excludes_authors = false;
    bool locks = false;
};

/// `keep history [N years]`
struct History {
    Position position;
    std::int64_t years = 0;  // 0: until the values are erased
};

/// The body of `collection NAME { … }`.
struct Declaration {
    std::string singular;
    std::string title;
    std::vector<MemberRules> members;
    std::vector<Token> removed;
    std::vector<Condition> checks;
    std::vector<Right> rights;  // one for each generated action
    std::vector<SignOff> sign_offs;
    std::optional<History> history;
    CollectionLineage lineage = {};  // includes this version; empty before generation 4
    std::vector<DerivedDeclaration> derived = {};
    /// Each `update` and `step`, if there are several or one names columns.  Then `update` is
    /// *divided*, and its item in `rights` admits the callers of all these.
    std::vector<Right> updates = {};
    std::vector<Right> state_creators = {};  // `create with any COLUMN by ROLES;`
    std::vector<ReadRight> reads = {};
};

struct Collection {
    Position position;
    std::string name;
    TypeExpr type_expr;
    Type type = {};             // set by the checker
    bool is_owned = false;      // each record belongs to an organisation
    bool is_shared = false;     // other contracts may read it
    bool is_foreign = false;    // it is not part of this contract, which only reads it
    bool is_hidden = false;     // the index behind `unique` and `ref`
    bool is_generated = false;  // for a certificate; only generated actions change it
    std::optional<Declaration> declared = {};
    // The generated functions through which all other code uses the records.  Each may be empty.
    std::string reader = {};
    std::string writer = {};
    std::string deleter = {};
    std::string numberer = {};  // gives the next running number
};

struct View {
    using Filter = MemberFilter;
    Position position;
    std::string name;
    Token collection;
    std::vector<Filter> filters = {};
    std::optional<Token> sort = {};
    bool is_descending = false;
    bool needs_attention = false;
    std::optional<Token> group = {};
    std::string group_period = {};  // `month`, `year` or empty
    std::vector<Token> columns = {};
    std::vector<Token> published = {};  // the columns that a node may show to anybody
    std::vector<RowSearch> searches = {};
    std::vector<std::string> roles = {};  // for whom it is meant; none means everyone
};

/// `form "NAME" = COLLECTION ask COLUMNS introduction "TEXT";`
struct Form {
    Position position;
    std::string name;
    Token collection = {};
    std::vector<Token> columns = {};  // each can be a path
    std::string introduction = {};
    std::string office = {};
    std::string declaration = {};
};

/// `show COLLECTION by REFERENCE where CONDITION: MEMBERS;` in a certificate
struct ShownRows {
    Token collection;
    Token reference = {};
    std::vector<View::Filter> filters = {};
    std::vector<std::vector<Token>> shown = {};
    std::vector<std::size_t> fallbacks = {};  // the places in `shown` that follow an `or`
};

/// `certificate "TITLE" for COLLECTION { … }`
struct Certificate {
    Position position;
    std::string title;
    Token collection;
    std::vector<std::vector<Token>> shown = {};  // each is a member, or a `ref` and a member
    std::vector<View::Filter> filters = {};      // of `while`
    std::optional<Token> until = {};
    std::vector<std::string> roles = {};
    std::optional<ShownRows> rows = {};  // with these, `shown` can also name derived columns
    std::vector<ReadRight> reads = {};
};

/// What people call a collection, member, choice, action, parameter, view or certificate.
struct Label {
    std::string language;  // empty for all
    std::vector<Token> path;
    std::string text;
    std::string comment = {};  // replaces that of the source in this language
};

struct Constant {
    Position position;
    std::string name;
    Expr value;
};

/// One statement of a test or an invariant.  In these, `names… in parts[0] where parts[1]` is a
/// call of `for`, `count` or `sum`.  `sum` adds parts[2].
struct Step {
    enum class Kind {
        given,   // given parts[0] = parts[1];
        call,    // parts[0] by "caller" of "organisation" as roles … fails "refusal";
        expect,  // expect parts[0];
        event,   // expect event parts[0] [, parts[1]];
        at,      // at parts[0];
        let,     // let name = parts[0];
        each,    // for (parts[0]) { body }
    };
    Kind kind = Kind::expect;
    Position position;
    std::vector<Expr> parts;
    std::string caller;
    std::string organisation;  // of the caller; may be empty
    std::vector<std::string> roles;
    std::optional<std::string> refusal;  // the message with which the call must fail
    std::string name = {};
    std::vector<Step> body = {};
    bool is_key_held = false;  // of the caller
};

struct Test {
    Position position;
    std::string name;
    std::vector<Step> steps;
};

struct File {
    std::string name;  // of `contract NAME`; if it is empty, the actions are single functions
    std::int64_t version = 1;
    int generation = kGeneration;  // of the compiler whose code it gets
    /// Single functions have their source in their tokens, and so have no parts.
    [[nodiscard]] bool has_parts() const { return generation >= 5 && !name.empty(); }
    OperandOrder operand_order = OperandOrder::right_first;
    std::optional<UtcOffset> utc_offset = {};
    std::vector<TypeDeclaration> types;
    std::vector<Collection> collections;
    std::vector<Constant> constants;
    std::vector<Function> functions;
    std::vector<Test> tests;
    std::vector<Test> invariants;
    std::vector<View> views;
    std::vector<Label> labels;
    std::vector<Certificate> certificates;
    std::vector<Form> forms = {};
};

}  // namespace lang
