// SPDX-License-Identifier: Apache-2.0
#include "statements/scope.hpp"

#include <algorithm>
#include <utility>

#include "base/loose_json.hpp"
#include "registers/parser/parser.hpp"
#include "registers/schema.hpp"

namespace statements {

namespace loose = base::loose;
using base::Json;

namespace {

void describe(Scope& scope, const Subject& subject, const std::string& name, const Json& contract) {
    if (const Json* declaration = find_declaration(contract, name))
        scope.description = registers::parse_table(name, *declaration);
    if (scope.description.is_owned) scope.owner = subject.owner;
    scope.may_show_foreign = subject.format > 1;
    for (const auto& [member, schema] : registers::list_member_schemas(scope.description.schema))
        if (loose::text_or_empty(schema, "format") == "organisation" && member != "owner")
            scope.parties.push_back(member);
    for (const auto& [named, labels] : registers::parse_labels(contract))
        if (auto text = labels.choose(subject.language); !text.empty())
            scope.labels[named] = std::move(text);
}

}  // namespace

bool Scope::is_foreign(const Label& label) const {
    const auto is_not_ours = [this](const std::optional<std::string>& id) {
        return !id || (!id->empty() && id != owner);
    };
    return owner && is_not_ours(label.before) && is_not_ours(label.after);
}

bool Scope::is_replayed(const Label& label) const {
    return is_covered(label) && !is_foreign(label);
}

bool Scope::is_hand_over(const Label& label) const {
    return owner && label.after && !label.after->empty() && label.after != owner;
}

bool Scope::is_change(const Entry& entry) const {
    return is_replayed(entry.label) && !entry.is_seed() && entry.label.time >= from;
}

bool Scope::follows_gap(const Label& label) const {
    return !is_covered(label) ||
           (owner && label.before && !label.before->empty() && label.before != owner);
}

bool Scope::names_owner(const Json& record) const {
    return std::ranges::any_of(parties, [&](const std::string& member) {
        return loose::text_or_empty(record, member) == owner;
    });
}

bool Scope::must_show(const Label& label) const {
    return !is_foreign(label) && (is_covered(label) || label.is_erasure);
}

void Scope::check_shown(const Trail& trail, const Entry& entry) const {
    if (must_show(entry.label) && entry.is_withheld())
        trail.refuse(entry.number, "is withheld, but the statement must show it.");
    const bool may_show = entry.label.is_erasure || (may_show_foreign && is_covered(entry.label));
    if (!must_show(entry.label) && !entry.is_withheld() && !may_show)
        trail.refuse(entry.number, "is shown, but is of a later time or of another owner.");
}

std::map<std::string, Scope> read_scopes(const Subject& subject, const Trail& contracts,
                                         const std::function<void(const Entry&)>& visit) {
    const Scope plain{subject.from, subject.at};
    std::map<std::string, Scope> scopes;
    std::map<std::string, Json> newest;  // the record of a contract, by collection
    for (const auto& name : subject.collections) scopes.emplace(name, plain);
    contracts.read_entries([&](const Entry& entry) {
        plain.check_shown(contracts, entry);
        if (entry.is_withheld()) return;
        visit(entry);
        const Json& contract = loose::member_or_null(entry.body, "value");
        for (auto& [name, scope] : scopes) {
            const Json* declaration = find_declaration(contract, name);
            if (declaration == nullptr) continue;
            scope.retentions.push_back(Retention::read(loose::number_or(entry.body, "height", 0),
                                                       registers::parse_table(name, *declaration)));
            const auto height = loose::number_or(contract, "height", 0);
            if (height < loose::number_or(newest[name], "height", 0)) continue;
            newest[name] = contract;
            scope.versions.add(height, *declaration);
        }
    });
    for (auto& [name, scope] : scopes) describe(scope, subject, name, newest[name]);
    return scopes;
}

}  // namespace statements
