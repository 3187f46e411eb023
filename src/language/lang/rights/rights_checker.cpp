// SPDX-License-Identifier: Apache-2.0
#include "lang/rights/rights_checker.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "contract/contract.hpp"
#include "lang/registers/declarations.hpp"
#include "lang/registers/erasure.hpp"
#include "lang/registers/literals.hpp"
#include "lang/registers/presentation.hpp"
#include "lang/rights/columns.hpp"
#include "lang/rights/path_code.hpp"
#include "lang/rights/paths.hpp"
#include "lang/rights/rights_description.hpp"
#include "lang/rights/self_grants.hpp"
#include "lang/rights/view_conditions.hpp"

namespace lang {

namespace {

/// Of the rights of each kind in a collection, and of the roles and the comparisons of each right.
constexpr std::size_t kRightPartsMax = 64;
constexpr std::size_t kStepLabelLengthMax = 100;

class RightsChecker {
  public:
    RightsChecker(const Collection& collection, const File& file)
        : collection_{collection}, declared_{*collection.declared}, file_{file} {}

    std::vector<Diagnostic> run() && {
        for (const auto& right : list_single_rights(declared_))
            if (right.condition)
                if (auto error = find_path_error(*right.condition, collection_, file_))
                    return {std::move(*error)};
        if (declared_.updates.empty() && reads_.empty() && declared_.state_creators.empty())
            return {};
        check_collection();
        if (!errors_.empty()) return std::move(errors_);
        for (const auto* right : reads_) check_read(*right);
        for (const auto& right : declared_.updates) check_update(right);
        for (const auto& right : declared_.state_creators) check_creators(right);
        if (!errors_.empty()) return std::move(errors_);
        check_first_states();
        check_erase();
        return std::move(errors_);
    }

  private:
    void report(Position position, std::string message, std::string hint = {}) {
        errors_.push_back({position, std::move(message), std::move(hint)});
    }

    [[nodiscard]] const Type& type_of(const std::string& member) const {
        return find_field(collection_.type, member)->type;
    }

    void check_collection() {
        const auto at = collection_.position;
        if (collection_.is_foreign)
            report(at, "only the contract that owns a collection gives rights to it");
        const auto steps = static_cast<std::size_t>(std::ranges::count_if(
            declared_.updates, [](const Right& right) { return right.step.has_value(); }));
        if (std::max({reads_.size(), declared_.updates.size() - steps, steps,
                      declared_.state_creators.size()}) > kRightPartsMax)
            report(at, quoted(collection_.name) + " has too many rights",
                   "the limit is 64 of each kind; one right can name several roles");
        for (const auto& member : declared_.members)
            if (!find_column(collection_, member.name)->successor.empty())
                report(member.position, "rights cannot follow two replacements of one column",
                       "name the newest member after `replaced by`");
    }

    void check_roles(Position at, const std::vector<std::string>& roles) {
        if (roles.size() > kRightPartsMax) return report(at, "a right has at most 64 roles");
        for (const auto& role : roles) {
            if (!contract::is_name(role))
                report(at, quoted(role) + " is not a valid name for a role",
                       "use lower-case letters, digits and `_`, and begin with a letter");
            if (std::ranges::count(roles, role) > 1)
                report(at, "role " + quoted(role) + " is listed twice");
        }
    }

    /// Returns false after an error.
    bool check_columns(const std::vector<Token>& columns) {
        const auto known = errors_.size();
        std::set<std::string> named;
        for (const Token& name : columns) {
            if (!named.insert(name.text).second)
                report(name.position, quoted(name.text) + " is listed twice");
            if (errors_.size() > known) break;
            if (find_column(collection_, name.text) != nullptr) continue;
            if (const auto type = find_member_type(collection_.type, name); !type)
                errors_.push_back(type.error());
            else
                report(name.position, "a right cannot name " + quoted(name.text),
                       "it is public, and the contract sets it");
        }
        return errors_.size() == known;
    }

    void check_reading_role(Position at, const std::string& role) {
        if (role == "admin" || role == "miner" || role == "witness")
            report(at, "the role " + quoted(role) + " cannot have a `read` right",
                   "it runs the network, and must not open private values along the way; give "
                   "the readers a role of their own");
        if (role == "reads_" + collection_.name)
            report(at, quoted(role) + " opens all private values, and no right can limit it",
                   "give these readers another role");
    }

    void check_read(const ReadRight& right) {
        constexpr const char* kPublicHint =
            "every wallet can get the blocks, which have all public columns; make the column "
            "private, or leave it out";
        check_roles(right.position, right.roles);
        for (const auto& role : right.roles) check_reading_role(right.position, role);
        if (right.filters.size() > kRightPartsMax)
            return report(right.position, "a condition has at most 64 comparisons");
        if (right.searches.size() > kRowSearchesMax)
            return report(right.position, "a right searches other collections at most 4 times");
        if (const auto where = describe_where(right, collection_, file_); !where)
            errors_.push_back(where.error());
        for (const auto& filter : right.filters)
            if (const auto* rules = find_rules(collection_, filter.member.text);
                rules != nullptr && !rules->successor.empty())
                report(filter.member.position, quoted(filter.member.text) + " is being replaced",
                       "let the condition name " + quoted(rules->successor));
        if (right.is_for_certificate) return check_certificate_read(right);
        if (right.columns.empty() && !collection_.type.has_private)
            report(right.position,
                   quoted(collection_.name) + " has only public columns, which no right can hide",
                   "every wallet can get the blocks, which have them; make a column private");
        if (!check_columns(right.columns)) return;
        for (const Token& name : right.columns)
            if (std::ranges::none_of(list_column_members(collection_, {name}),
                                     [&](auto& member) { return type_of(member).has_private; }))
                report(name.position, quoted(name.text) + " is public, so no right can hide it",
                       kPublicHint);
    }

    /// The path from a certificate to its record counts as a reference.
    void check_certificate_read(const ReadRight& right) {
        if (!right.columns.empty() || !right.searches.empty() || right.is_without_history)
            report(right.position, "the `read` of a certificate has only roles and comparisons",
                   "write `read by student if account == caller;`");
        for (const auto& filter : right.filters)
            if (split_path(filter.member.text).size() > kPathReferencesMax)
                report(filter.member.position,
                       "the `read` of a certificate follows at most one reference");
    }

    void check_update(const Right& right) {
        check_roles(right.position, right.roles);
        if (right.for_any_owner != declared_.updates.front().for_any_owner)
            report(right.position, "the rights of one `update` cannot differ in `for any owner`",
                   "they and the steps are one action; write it in all of them, or in none");
        if (!check_columns(right.columns)) return;
        for (const Token& name : right.columns) {
            const auto& column = *find_column(collection_, name.text);
            if (column.is_key || !is_taken_by("update", column))
                report(name.position, "`update` never changes " + quoted(name.text),
                       column.is_initial ? "write `default` in the place of `initial`"
                       : column.is_key   ? "it is a key"
                                         : "it is computed, so name the columns of its formula");
            else if (right.step)
                check_step(*right.step, name, column);
            else if (has_steps(collection_, column.name))
                report(name.position, quoted(name.text) + " changes only by its steps",
                       "give the role a `step`");
        }
    }

    void check_step(const StateChange& step, const Token& name, const MemberRules& column) {
        const Type& type = type_of(column.name);
        if (type.has_private)
            return report(name.position, quoted(name.text) + " is private, so it cannot have steps",
                          "a contract cannot read a private value; make the column public");
        if (!type.is(Type::Kind::text) || !type.limits || type.limits->choices.empty())
            return report(name.position, "only a column with choices can have steps",
                          R"(write `status: string("applied", "granted");`)");
        if (column.value && !read_typed_literal(*column.value, type, file_))
            report(column.position, "the first state must be a literal or a constant");
        if (base::code_points(step.label) > kStepLabelLengthMax)
            report(name.position, "the label of a step has at most 100 characters");
        auto states = step.from;
        states.push_back(step.to);
        std::set<std::string> named;
        for (const Token& state : states) {
            if (!std::ranges::contains(type.limits->choices, state.text))
                return report(state.position,
                              quoted(state.text) + " is not one of the allowed values",
                              suggest_name(state.text, type.limits->choices));
            if (!named.insert(state.text).second)
                return report(state.position, "this step names " + quoted(state.text) + " twice");
        }
    }

    void check_creators(const Right& right) {
        check_roles(right.position, right.roles);
        if (const Token& name = right.columns.front();
            check_columns(right.columns) && !has_steps(collection_, name.text))
            report(name.position, quoted(name.text) + " has no steps",
                   "a new record can have any value there already, so remove this line");
    }

    void check_first_states() {
        for (const auto& column : list_state_columns(collection_, file_))
            for (const Token& choice : column.member->retired_choices)
                if (choice.text == column.first)
                    report(choice.position, "this is the first state, so it cannot be retired");
    }

    /// Without a divided `update`, `erase` drops the condition of its model.  That must not widen
    /// the rights of a role that reads only a part.
    void check_erase() {
        if (!derive_erase_right(collection_, file_)) return;
        const Right* model = find_erase_model(collection_, file_);
        const auto shares_role = [&](const ReadRight& read) {
            return std::ranges::find_first_of(read.roles, model->roles) != read.roles.end();
        };
        if (model == nullptr
                ? !declared_.updates.empty()
                : model->condition && std::ranges::any_of(declared_.reads, shares_role))
            report(collection_.position,
                   "nobody may erase the private values of " + quoted(collection_.name),
                   "only a `delete` or `update` without columns and condition includes that; say "
                   "who may, as in `erase by officer;`");
    }

    const Collection& collection_;
    const Declaration& declared_;
    const File& file_;
    std::vector<const ReadRight*> reads_ = list_read_rights(collection_, file_);
    std::vector<Diagnostic> errors_;
};

/// An empty `member` is the whole record.
bool is_protected_by_rights(const Collection& collection, const std::string& member,
                            const File& file) {
    const auto& declared = *collection.declared;
    if (const auto reached = list_reached_members(collection, file);
        member.empty() ? !reached.empty() : reached.contains(member))
        return true;
    if (member.empty()) return !declared.updates.empty() || !declared.reads.empty();
    const auto* rules = find_rules(collection, member);
    if (!declared.updates.empty() && rules != nullptr && !rules->is_initial) return true;
    return std::ranges::any_of(declared.reads, [&](const ReadRight& right) {
        return std::ranges::any_of(right.filters, [&](auto& filter) {
            return split_path(filter.member.text).front() == member;
        });
    });
}

void warn_of_unbound_writes(const std::vector<Statement>& body, const File& file,
                            std::vector<Diagnostic>& warnings) {
    for (const auto& statement : body) {
        warn_of_unbound_writes(statement.body, file, warnings);
        warn_of_unbound_writes(statement.else_body, file, warnings);
        if (statement.writer.empty()) continue;
        std::string member;
        const Expr* record = &statement.parts.front();
        for (; record->kind == Expr::Kind::member; record = &record->parts.front())
            member = record->text;
        const auto& name = record->parts.front().text;
        const auto& collection = *std::ranges::find(file.collections, name, &Collection::name);
        if (collection.declared && is_protected_by_rights(collection, member, file))
            warnings.push_back(
                {statement.position,
                 "the rights and steps of " + quoted(name) + " do not bind this write",
                 "they hold for generated actions, so check the roles of this one", true});
    }
}

}  // namespace

void check_rights(const File& file, std::vector<Diagnostic>& diagnostics) {
    for (const auto& collection : file.collections)
        if (collection.declared && diagnostics.empty())
            diagnostics = RightsChecker{collection, file}.run();
    for (const auto& collection : file.collections)
        if (collection.declared && diagnostics.empty())
            diagnostics = find_self_grants(collection, file);
}

std::vector<Diagnostic> find_unbound_writes(const File& file) {
    std::vector<Diagnostic> warnings;
    for (const auto& function : file.functions)
        if (function.generated_for.empty()) warn_of_unbound_writes(function.body, file, warnings);
    return warnings;
}

}  // namespace lang
