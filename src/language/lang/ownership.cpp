// SPDX-License-Identifier: Apache-2.0
#include "lang/ownership.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "lang/types.hpp"

namespace lang {

namespace {

constexpr const char* kOneKindHint = "use either `private` or `private(owner)` for all of them";

class OwnershipChecker {
  public:
    OwnershipChecker(const File& file, std::vector<Diagnostic>& diagnostics)
        : file_{file}, diagnostics_{diagnostics} {}

    void check_collection(const Collection& collection) {
        const auto& type = collection.type;
        const auto at = collection.position;
        const bool is_own = collection.is_owned || collection.is_shared;
        if (file_.name.empty() && (is_own || collection.is_foreign || type.has_own))
            return report(at, "only a contract can say who owns or reads a collection",
                          kContractHint);
        if (collection.is_foreign && collection.is_shared)
            report(at, "only the contract that owns a collection can share it");
        if (type.has_own && type.has_common)
            report(at, quoted(collection.name) + " has two kinds of private values", kOneKindHint);
        if (type.has_own && !collection.is_owned)
            report(at, "`private(owner)` needs records that have an owner",
                   "write `collection " + collection.name + " owned: …`");
        if (!collection.is_owned && has_part(type, is_own_ref))
            report(at, "`ref(owner)` needs records that have an owner",
                   "write `collection " + collection.name + " owned`");
        if (!collection.is_owned || type.is(Type::Kind::unknown)) return;
        if (!type.is(Type::Kind::record))
            return report(at, "the values of an `owned` collection must be records");
        if (!find_field(type, kOwnerMember)->type.is(Type::Kind::text))
            report(at, "the member `owner` of an `owned` collection must be a string");
    }

    void check_function(const Function& function) {
        const auto at = function.position;
        is_generated_ = !function.generated_for.empty();
        check_writes(function.body);
        for (const Token& party : function.parties) check_party(function, party);
        if (function.for_any_owner && !function.is_action)
            return report(at, "only actions can be `for any owner`");
        if (!function.is_action || !(function.for_any_owner || function.takes_own_values())) return;
        if (file_.name.empty()) return report(at, "only a contract knows owners", kContractHint);
        if (!function.takes_own_values()) return;
        if (function.for_any_owner)
            report(at, "an action `for any owner` cannot take a `private(owner)` value",
                   "the value would belong to the caller's organisation, not to the owner");
        for (std::size_t i = 0; i < function.parameters.size(); ++i)
            if (function.variables.at(i).type.has_common)
                return report(at, quoted(function.name) + " takes two kinds of private values",
                              kOneKindHint);
    }

  private:
    void report(Position position, std::string message, std::string hint = {}) {
        diagnostics_.push_back({position, std::move(message), std::move(hint)});
    }

    void check_party(const Function& function, const Token& party) {
        const auto has_party = [&](const Collection& collection) {
            return collection.is_owned && has_organisation_member(collection.type, party.text);
        };
        if (!function.is_action)
            report(party.position, "only an action can say whose records it changes");
        else if (party.text != kOwnerMember && std::ranges::none_of(file_.collections, has_party))
            report(
                party.position, "no `owned` collection has the organisation " + quoted(party.text),
                "declare " + quoted(party.text + ": organisation;") + ", or write `for any owner`");
    }

    void check_writes(const std::vector<Statement>& body) {
        for (const auto& statement : body) {
            if (statement.kind == Statement::Kind::assign ||
                statement.kind == Statement::Kind::delete_statement)
                check_target(statement.parts.front());
            check_writes(statement.body);
            check_writes(statement.else_body);
        }
    }

    void check_target(const Expr& target) {
        if (target.kind == Expr::Kind::member) return check_target(target.parts.front());
        if (!target.collection) return;
        const auto& name = target.parts.front().text;
        const auto collection = std::ranges::find(file_.collections, name, &Collection::name);
        if (collection->is_generated && !is_generated_)
            report(target.position, quoted(name) + " belongs to a certificate",
                   "only the actions that the certificate generates can change it");
        if (collection->is_foreign)
            report(target.position, quoted(name) + " is `foreign`, so it cannot be changed",
                   "only the contract that owns a collection can change it");
    }

    const File& file_;
    std::vector<Diagnostic>& diagnostics_;
    bool is_generated_ = false;  // the function that is being checked
};

}  // namespace

Type with_owner(const Type& type) {
    if (!type.is(Type::Kind::record) || find_field(type, kOwnerMember) != nullptr) return type;
    auto fields = *type.fields;
    fields.push_back({kOwnerMember, basic_type(Type::Kind::text), true});
    return make_record_type(std::move(fields), type.name);
}

std::string name_record(const Collection& collection) {
    auto noun = collection.declared ? collection.declared->singular : "record";
    std::ranges::replace(noun, '_', ' ');
    return noun;
}

bool has_organisation_member(const Type& record, const std::string& name) {
    const Field* field = record.is(Type::Kind::record) ? find_field(record, name) : nullptr;
    return field != nullptr && field->type.party == Party::organisation;
}

std::vector<std::string> list_parties(const Function& action, const Collection& collection) {
    std::vector<std::string> names;
    for (const Token& party : action.parties)
        if (party.text == kOwnerMember || has_organisation_member(collection.type, party.text))
            names.push_back(party.text);
    if (std::ranges::count(names, kOwnerMember) == std::ssize(names)) names.clear();
    return names;
}

void check_ownership(const File& file, std::vector<Diagnostic>& diagnostics) {
    OwnershipChecker checker{file, diagnostics};
    for (const auto& collection : file.collections) checker.check_collection(collection);
    for (const auto& function : file.functions) checker.check_function(function);
}

}  // namespace lang
