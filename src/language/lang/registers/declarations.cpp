// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/declarations.hpp"

#include <algorithm>
#include <set>

#include "lang/cursor.hpp"
#include "lang/registers/erasure.hpp"
#include "lang/registers/file_types.hpp"
#include "lang/registers/formulas.hpp"
#include "lang/registers/literals.hpp"
#include "lang/registers/parse_register.hpp"
#include "lang/registers/reasons.hpp"
#include "lang/rights/columns.hpp"
#include "lang/types.hpp"

namespace lang {

namespace {

/// A refusal has at most 256 bytes.
constexpr std::size_t kConditionMessageBytesMax = 256;
/// The gas of a generated `update` grows with the square of the members.
constexpr std::size_t kDeclaredMembersMax = 128;
/// A generated `erase` lists them as the allowed values of a string.
constexpr std::size_t kPrivateMembersMax = 64;

class DeclarationChecker {
  public:
    DeclarationChecker(const Collection& collection, const File& file,
                       std::vector<Diagnostic>& diagnostics)
        : collection_{collection},
          declared_{*collection.declared},
          file_{file},
          diagnostics_{diagnostics} {}

    void run() {
        for (const auto& member : declared_.members) {
            check_member(member, *find_field(collection_.type, member.name));
            if (member.number_pattern) check_number(member);
            if (member.office_pattern) check_office_number(member);
            if (!member.successor.empty()) check_successor(member);
            check_retired_choices(member);
            for (const auto& name : member.former_names) add_former_name(name, member.position);
        }
        for (const auto& name : declared_.removed) add_former_name(name.text, name.position);
        for (const auto& check : declared_.checks) check_message(check);
        for (const auto& right : declared_.updates)
            if (right.condition) check_message(*right.condition);
        check_size();
        check_rights();
        check_title();
        if (declared_.history) check_history(*declared_.history);
    }

  private:
    void report(Position position, std::string message, std::string hint = {}) {
        diagnostics_.push_back({position, std::move(message), std::move(hint)});
    }

    void check_member(const MemberRules& member, const Field& field) {
        const auto at = member.position;
        const Type& type = field.type;
        const bool is_simple = type.is_word() || type.is(Type::Kind::text);
        if (type.has_private && (member.is_key || member.is_unique || member.value))
            return report(
                at, "a private member cannot be a key, be `unique`, or have a value in the source",
                "a contract cannot read a private value; make the member public, or remove the "
                "rule");
        if (member.is_key &&
            (!is_simple || type.is(Type::Kind::decimal) || type.is(Type::Kind::boolean)))
            report(at, "a key must be a string, a ref, an int or a date");
        if (member.is_key && (field.optional || member.value || member.is_initial))
            report(at, "a key cannot be optional, or have a `default` or `initial` value");
        if (member.is_key && (is_keyword(member.name) || member.name == "erased"))
            report(at, quoted(member.name) + " cannot be the name of a key", "choose another name");
        if (member.name == contract::kRemoveFilesMember)
            report(at, "generated actions use the name " + quoted(member.name),
                   "choose another name");
        if (member.is_unique && !is_simple) report(at, "a list or a record cannot be `unique`");
        if (member.is_initial && !member.value && !field.optional)
            report(at, "only an optional member can begin as `none`",
                   "write " + quoted(member.name + "?:"));
        if (member.value && field.optional)
            report(at, "a member with a `default` or `initial` value is never absent",
                   "remove the `?`");
        if (const auto target = std::ranges::find(file_.collections, type.name, &Collection::name);
            type.is(Type::Kind::record) && target != file_.collections.end() && target->declared)
            report(at, "this member would be a copy of a record of " + quoted(type.name),
                   "write " + quoted("ref " + type.name));
        if (!member.value) return;
        if (auto misfit = find_misfit(resolve_constant(*member.value, file_), type, true))
            diagnostics_.push_back(std::move(*misfit));
    }

    void check_number(const MemberRules& member) {
        if (std::ranges::count_if(declared_.members, &MemberRules::is_key) > 1)
            report(member.position, "a running number must be the whole key");
    }

    void check_office_number(const MemberRules& member) {
        if (!member.is_unique || member.value || member.is_initial || member.formula)
            report(member.position,
                   "a number beside the key is `unique`, and has no other value in the source",
                   "write " + quoted(member.name + R"(?: number "INV-{0000}" unique;)"));
    }

    void check_successor(const MemberRules& member) {
        const auto at = member.position;
        if (member.successor == member.name || find_rules(collection_, member.successor) == nullptr)
            report(at, "`replaced by` must name another member",
                   suggest_name(member.successor, list_field_names(collection_.type)));
        if (member.is_key || member.formula)
            report(at, "a key or a computed member cannot be replaced");
        else if (!member.is_initial && !find_field(collection_.type, member.name)->optional)
            report(at, "new records lack a replaced member", "write " + quoted(member.name + "?:"));
    }

    void check_retired_choices(const MemberRules& member) {
        const Type* type = &find_field(collection_.type, member.name)->type;
        while (type->item) type = type->item.get();
        auto offered = type->limits ? type->limits->choices : std::vector<std::string>{};
        for (const Token& choice : member.retired_choices) {
            if (std::erase(offered, choice.text) == 0)
                report(choice.position, quoted(choice.text) + " is not a choice that is offered",
                       "a retired choice stays in the type, and is retired once");
            else if (offered.empty())
                report(choice.position, "at least one choice must remain");
            else if (member.value && resolve_constant(*member.value, file_).text == choice.text)
                report(choice.position, "new records get this choice, so it cannot be retired");
        }
    }

    void add_former_name(const std::string& name, Position position) {
        if (find_field(collection_.type, name) != nullptr || !former_names_.insert(name).second)
            report(position, "the former name " + quoted(name) + " is used again",
                   "old records still have it, so choose another name for the new member");
    }

    void check_message(const Condition& condition) {
        if (condition.message.size() > kConditionMessageBytesMax)
            report(condition.tokens.front().position, "this message has more than 256 bytes");
    }

    void check_size() {
        if ((!declared_.rights.empty() || !declared_.reads.empty()) &&
            (declared_.members.size() > kDeclaredMembersMax ||
             list_erasable_members(collection_, file_).size() > kPrivateMembersMax))
            report(collection_.position, quoted(collection_.name) + " has too many members",
                   "the limit is 128, of which 64 can be private; move some to another collection");
    }

    void check_rights() {
        std::set<std::string> verbs;
        if (has_formulas(collection_) && !collection_.is_foreign &&
            find_recompute_model(collection_) == nullptr)
            report(collection_.position,
                   "nobody could apply a new formula to the records of " + quoted(collection_.name),
                   "say who may, as in `recompute by clerk;`");
        for (const auto& right : declared_.rights) {
            if (std::ranges::none_of(declared_.members, &MemberRules::is_key))
                return report(right.position, "generated actions need a key",
                              "add one, as in `key id: string(1..32);`");
            if (!verbs.insert(right.verb + ' ' + right.sign_off).second)
                report(right.position, quoted(right.verb) + " is declared twice");
            if (right.verb == "erase" && list_erasable_names(collection_, file_).empty())
                report(right.position,
                       quoted(collection_.name) + " has no private member to erase");
            if (right.verb == "recompute" && !has_formulas(collection_))
                report(right.position, quoted(collection_.name) + " has no computed member");
            if (right.needs_reason && !takes_reason(right, collection_, file_))
                report(right.position, "this needs a reason, but a key has the name `reason`",
                       "give the key another name, and add `was reason`");
            if (right.condition) check_message(*right.condition);
        }
    }

    /// Only `erase` ends a history early, so it must exist and reach deleted records.
    void check_history(const History& history) {
        const auto erase = std::ranges::find(declared_.rights, "erase", &Right::verb);
        if (collection_.is_foreign)
            report(history.position, "only the contract that owns a collection keeps its history");
        else if (erase == declared_.rights.end() && collection_.type.has_private)
            report(history.position,
                   quoted(collection_.name) + " keeps private values, but nobody may erase them",
                   "say who may, as in `erase by officer;`");
        if (erase != declared_.rights.end() && erase->condition &&
            !find_member_uses(*erase->condition, collection_).empty())
            report(erase->position, "with `keep history`, this condition cannot name a member",
                   "a deleted record has none, and its values must be erasable too");
    }

    void check_title() {
        const auto& title = declared_.title;
        for (auto open = title.find('{'); open != std::string::npos;
             open = title.find('{', open + 1)) {
            const auto close = title.find('}', open);
            const auto name = title.substr(open + 1, close - open - 1);
            if (close == std::string::npos)
                return report(collection_.position, "a `}` is missing in the title");
            if (find_field(collection_.type, name) == nullptr)
                return report(collection_.position,
                              "the title names " + quoted(name) + ", which is not a member",
                              suggest_name(name, list_field_names(collection_.type)));
        }
    }

    const Collection& collection_;
    const Declaration& declared_;
    const File& file_;
    std::vector<Diagnostic>& diagnostics_;
    std::set<std::string> former_names_;
};

void refuse_partial_rights(const File& file, std::vector<Diagnostic>& diagnostics) {
    for (const auto& collection : file.collections) {
        if (!collection.declared) continue;
        for (const auto* right : list_read_rights(collection, file))
            diagnostics.push_back(describe_missing_protocol(right->position, "read"));
        const auto& updates = collection.declared->updates;
        for (const auto& right : updates)
            if (!right.columns.empty() || &right != &updates.front())
                diagnostics.push_back(
                    describe_missing_protocol(right.position, right.step ? "step" : "update …"));
    }
}

}  // namespace

const MemberRules* find_rules(const Collection& collection, const std::string& member) {
    if (!collection.declared) return nullptr;
    const auto& members = collection.declared->members;
    const auto found = std::ranges::find(members, member, &MemberRules::name);
    return found == members.end() ? nullptr : &*found;
}

bool is_taken_by(std::string_view verb, const MemberRules& member) {
    return !member.is_initial && !member.formula && (verb == "update" || member.successor.empty());
}

void check_generation(const File& file, std::vector<Diagnostic>& diagnostics) {
    if (file.generation < 4) refuse_partial_rights(file, diagnostics);
    if (file.generation >= 3) return;
    const auto refuse = [&](Position position, const std::string& words) {
        diagnostics.push_back(describe_missing_protocol(position, words));
    };
    for (const auto& function : file.functions) {
        for (const auto& parameter : function.parameters)
            if (parameter.optional) refuse(parameter.position, parameter.name + '?');
        for (const Token& party : function.parties) refuse(party.position, "for " + party.text);
        if (function.needs_own_key) refuse(function.position, "with own key");
    }
    for (const auto& form : file.forms) refuse(form.position, "form");
    for (const auto& view : file.views) {
        if (view.needs_attention) refuse(view.position, "attention");
        if (view.group) refuse(view.group->position, "group");
        if (!view.columns.empty()) refuse(view.columns.front().position, "show");
        if (!view.published.empty()) refuse(view.published.front().position, "publish");
    }
    for (const auto& collection : file.collections) {
        if (!collection.declared) continue;
        const auto& declared = *collection.declared;
        if (declared.history) refuse(declared.history->position, "keep history");
        for (const auto& column : declared.derived) refuse(column.position, "derived");
        for (const auto& member : declared.members) {
            if (member.formula) refuse(member.position, member.name + " = …");
            if (member.number_pattern || member.office_pattern) refuse(member.position, "number");
            if (!member.successor.empty()) refuse(member.position, "replaced by");
        }
        for (const auto& right : declared.rights) {
            if (right.needs_reason)
                refuse(right.position, right.sign_off.empty() ? "with reason" : "sign");
            if (right.needs_own_key) refuse(right.position, "with own key");
        }
    }
}

void check_declaration(const Collection& collection, const File& file,
                       std::vector<Diagnostic>& diagnostics) {
    DeclarationChecker{collection, file, diagnostics}.run();
}

base::Json list_source_defaults(const Collection& collection, const File& file) {
    auto defaults = base::Json::object({{kRevisionMember, 0}});
    for (const auto& member : collection.declared->members) {
        if (!member.value) continue;
        if (auto value = read_typed_literal(*member.value,
                                            find_field(collection.type, member.name)->type, file))
            defaults.set(member.name, std::move(*value));
    }
    return defaults;
}

base::Json list_defaults(const Collection& collection, const File& file) {
    auto defaults = list_source_defaults(collection, file);
    for (const auto& member : collection.declared->members)
        if (const auto* inherited = collection.declared->lineage.find_default(member.name);
            inherited != nullptr && defaults.find(member.name) != nullptr)
            defaults.set(member.name, *inherited);
    return defaults;
}

Type type_of_any_version(const Collection& collection, const File& file) {
    const auto defaults = list_defaults(collection, file);
    std::vector<Field> fields;
    for (Field field : *collection.type.fields) {
        if (const auto* rules = find_rules(collection, field.name))
            for (const auto& name : rules->former_names) {
                fields.push_back({name, field.type, true});
                field.optional = true;
            }
        field.optional = field.optional || defaults.find(field.name) != nullptr;
        fields.push_back(std::move(field));
    }
    for (const auto& name : collection.declared->removed)
        fields.push_back({name.text, basic_type(Type::Kind::value), true});
    return make_record_type(std::move(fields), collection.type.name);
}

}  // namespace lang
