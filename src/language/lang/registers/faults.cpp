// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/faults.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "lang/builtins.hpp"
#include "lang/handovers.hpp"
#include "lang/ownership.hpp"
#include "lang/parser.hpp"
#include "lang/registers/declarations.hpp"
#include "lang/registers/erasure.hpp"
#include "lang/registers/expansion.hpp"
#include "lang/registers/formulas.hpp"
#include "lang/registers/reasons.hpp"
#include "lang/rights/columns.hpp"
#include "lang/types.hpp"

namespace lang {

namespace {

bool is_unsaid_ref(const Type& type) {
    return is_ref(type) && type.limits->ref_owner == RefOwner::unsaid;
}

class FaultSearch {
  public:
    explicit FaultSearch(File& file) : file_{file} {}

    std::vector<RightsFault> run() && {
        for (const auto& function : file_.functions)
            if (function.is_action && function.for_any_owner)
                check_any_owner(function.position, function.roles);
        for (const auto& collection : file_.collections) check_collection(collection);
        collection_.clear();
        if (file_.generation < 2)
            for (const auto* write : find_handovers(file_))
                add(Kind::old_code, write->position,
                    "this write ignores the `owner` that the source sets");
        for (const auto& action : file_.functions)
            if (file_.generation == 3 && needs_public_reason(action))
                add(Kind::old_code, action.position, "a space passes as a reason");
        return std::move(faults_);
    }

  private:
    using Kind = RightsFault::Kind;

    void add(Kind kind, Position position, std::string message, std::string hint = {},
             std::string member = {}) {
        // The verbs of one statement share its position.
        if (std::ranges::any_of(faults_, [&](const RightsFault& known) {
                return known.diagnostic.position == position && known.diagnostic.message == message;
            }))
            return;
        const bool is_warning = kind == Kind::unsaid_reference || kind == Kind::unsaid_erase;
        faults_.push_back({kind,
                           {position, std::move(message), std::move(hint), is_warning},
                           collection_,
                           std::move(member)});
    }

    void check_collection(const Collection& collection) {
        collection_ = collection.name;
        if (collection.is_owned && !collection.is_foreign)
            check_references(collection, collection.type, collection.name);
        if (!collection.declared) return;
        for (const auto& check : collection.declared->checks) check_names(collection, check);
        for (const auto& right : list_single_rights(*collection.declared)) {
            if (right.for_any_owner) check_any_owner(right.position, right.roles);
            if (right.condition) check_names(collection, *right.condition);
        }
        check_erase(collection);
        if (file_.generation < 2) check_old_code(collection);
        if (file_.generation == 3 && !collection.is_foreign) check_third_generation(collection);
    }

    void check_any_owner(Position position, const std::vector<std::string>& roles) {
        if (!roles.empty() && !std::ranges::contains(roles, "admin")) return;
        add(Kind::any_owner_without_role, position,
            fmt::format("`for any owner` lets {} change the records of all organisations",
                        roles.empty() ? "every wallet" : "one admin alone"),
            "give it a role of its own, as in `by auditor for any owner`");
    }

    void check_names(const Collection& collection, const Condition& condition) {
        for (const auto index : find_member_uses(condition, collection))
            if (const Token& name = condition.tokens[index]; is_builtin_value(name.text))
                add(Kind::ambiguous_name, name.position,
                    fmt::format("{} is both a member of {} and a built-in value", quoted(name.text),
                                quoted(collection.name)),
                    "give the member another name, and add " + quoted("was " + name.text) +
                        "; use the new name where the condition means the member",
                    name.text);
    }

    /// Anyone who may update or delete a record freely can destroy its values anyway.
    void check_erase(const Collection& collection) {
        const int generation = std::exchange(file_.generation, kGeneration);
        const auto erase = derive_erase_right(collection, file_);
        file_.generation = generation;
        if (!erase || !erase->roles.empty() || erase->condition || collection.is_owned) return;
        const auto* model = find_erase_model(collection, file_);
        if (model == nullptr || (!model->condition && model->verb != "create")) return;
        add(model->condition ? Kind::erase_for_anyone : Kind::unsaid_erase, erase->position,
            "every wallet could erase the private values of " + quoted(collection.name),
            "say who may do that, as in `erase by clerk;`");
    }

    void check_references(const Collection& collection, const Type& type, const std::string& path) {
        if (!has_part(type, is_unsaid_ref)) return;
        if (type.is(Type::Kind::list)) return check_references(collection, *type.item, path);
        if (type.is(Type::Kind::record)) {
            for (const Field& field : *type.fields)
                check_references(collection, field.type, path + '.' + field.name);
            return;
        }
        const auto& target = type.limits->target;
        if (std::ranges::find(file_.collections, target, &Collection::name)->is_owned)
            add(Kind::unsaid_reference, collection.position,
                quoted(path) + " can refer to the record of another organisation, which then "
                               "cannot delete it",
                fmt::format("write `ref(owner) {0}`, or `ref(any) {0}` if you want that", target));
    }

    /// Compares what the first generation has made with what the newest one makes.
    void check_old_code(const Collection& collection) {
        const auto& rights = collection.declared->rights;
        const auto add_old = [&](const char* problem) {
            add(Kind::old_code, collection.position,
                fmt::format(fmt::runtime(problem), name_record(collection)));
        };
        const auto has_right = [&](const char* verb) {
            return std::ranges::contains(rights, verb, &Right::verb);
        };
        if (has_right("update") && has_right("delete"))
            add_old("an outdated update can change a new {} that has the key of a deleted one");
        const auto old_members = list_erasable_members(collection, file_);
        const auto old_erase = derive_erase_right(collection, file_);
        const int generation = std::exchange(file_.generation, kGeneration);
        const auto members = list_erasable_members(collection, file_);
        const auto erase = derive_erase_right(collection, file_);
        file_.generation = generation;
        if (!rights.empty() && old_members != members)
            add_old("the private values in the lists and nested members of a {} cannot be erased");
        if (!old_erase || !erase) return;
        if (old_erase->for_any_owner && !erase->for_any_owner)
            add_old("the owner of a {} cannot erase its private values");
        if (erase->condition)
            add_old("erasing the private values of a {} ignores the condition about the caller");
    }

    void check_third_generation(const Collection& collection) {
        const auto& declared = *collection.declared;
        auto rights = declared.rights;
        const auto erase = derive_erase_right(collection, file_);
        if (erase) rights.push_back(*erase);
        for (const auto& right : rights)
            if (right.needs_reason && !has_private_reason(right, collection))
                add(Kind::old_code, right.position, "a space passes as a reason");
        for (const auto& sign_off : declared.sign_offs) {
            const auto at = sign_off.position;
            if (sign_off.excludes_authors) add(Kind::old_code, at, "an earlier author can sign");
            if (sign_off.locks && erase)
                add(Kind::old_code, at,
                    "an `erase` that the source does not declare lifts the lock");
            if (!declared.checks.empty() || (sign_off.locks && has_formulas(collection)))
                add(Kind::old_code, at, "a check or a formula can prevent a withdrawal");
        }
        const auto can_be_unsigned = [&](const std::vector<Token>& path) {
            const auto* rules = find_rules(collection, path.front().text);
            return path.size() > 1 || (rules != nullptr && rules->value && !rules->is_initial);
        };
        for (const auto& certificate : file_.certificates)
            if (certificate.collection.text == collection.name && !declared.sign_offs.empty() &&
                std::ranges::any_of(certificate.shown, can_be_unsigned))
                add(Kind::old_code, certificate.position,
                    "a certificate can show values that were not signed");
    }

    File& file_;
    std::string collection_;  // that is being checked
    std::vector<RightsFault> faults_;
};

}  // namespace

std::vector<RightsFault> find_rights_faults(File& file) { return FaultSearch{file}.run(); }

std::vector<RightsFault> find_rights_faults(std::string_view source, int generation) {
    std::vector<Diagnostic> errors;
    auto file = parse(source, errors);
    if (!errors.empty()) return {};
    file.generation = generation;
    TypeTable types{file, errors};
    resolve_collections(file, types);
    return errors.empty() ? find_rights_faults(file) : std::vector<RightsFault>{};
}

}  // namespace lang
