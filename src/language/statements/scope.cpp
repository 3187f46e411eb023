// SPDX-License-Identifier: Apache-2.0
#include "statements/scope.hpp"

#include <algorithm>
#include <utility>

#include "base/loose_json.hpp"
#include "registers/labels.hpp"

namespace statements {

namespace loose = base::loose;
using base::Json;

namespace {

std::int64_t read_keep_seconds(const Json& declaration) {
    constexpr std::int64_t kYearSeconds = 31'557'600;
    const Json& history = loose::member_or_null(declaration, "history");
    if (history.members() == nullptr) return 0;
    const auto years = loose::number_or(history, "years", 0);
    return years >= 1 && years <= 100 ? years * kYearSeconds : kEndlessPeriod;
}

void describe(Scope& scope, const Subject& subject, const std::string& name, const Json& contract) {
    scope.declaration = loose::part_or_null(contract, {"collections", name});
    scope.description = registers::CollectionDescription::parse(scope.declaration);
    if (scope.description.is_owned) scope.owner = subject.owner;
    // The labels for all languages come first.
    for (auto& label : registers::list_labels(contract, {}))
        if ((label.language.empty() || label.language == subject.language) && !label.text.empty())
            scope.labels[label.subject] = std::move(label.text);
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

bool Scope::must_show(const Label& label) const {
    return !is_foreign(label) && (is_covered(label) || label.is_erasure);
}

void Scope::check_shown(const Trail& trail, const Entry& entry) const {
    if (must_show(entry.label) && entry.is_withheld())
        trail.refuse(entry.number, "is withheld, but the statement must show it.");
    if (!must_show(entry.label) && !entry.is_withheld() && !entry.label.is_erasure)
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
            const Json& declaration = loose::part_or_null(contract, {"collections", name});
            if (declaration.members() == nullptr) continue;
            scope.keep_seconds = std::max(scope.keep_seconds, read_keep_seconds(declaration));
            if (loose::number_or(contract, "height", 0) >=
                loose::number_or(newest[name], "height", 0))
                newest[name] = contract;
        }
    });
    for (auto& [name, scope] : scopes) describe(scope, subject, name, newest[name]);
    return scopes;
}

}  // namespace statements
