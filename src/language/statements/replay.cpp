// SPDX-License-Identifier: Apache-2.0
#include "statements/replay.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include "base/loose_json.hpp"
#include "registers/cell_history.hpp"

namespace statements {

namespace loose = base::loose;
using base::Json;

namespace {

Secrets collect_secrets(const Entry& entry, bool of_reasons, const Secrets& earlier) {
    Secrets secrets;
    for (std::size_t index = 0; index < entry.digests.size(); ++index) {
        const auto& place = entry.digests[index];
        if (place.is_reason != of_reasons || secrets.contains(place.digest)) continue;
        const auto known = earlier.find(place.digest);
        auto secret =
            known != earlier.end()
                ? known->second
                : std::make_shared<Secret>(Secret{entry.number, index, entry.label.time, place});
        if (const auto found = entry.disclosed.find(place.digest); found != entry.disclosed.end())
            secret->value = found->second;
        secrets.emplace(place.digest, std::move(secret));
    }
    return secrets;
}

bool is_erasing_action(const std::string& name) { return name.starts_with("erase_"); }

bool is_outdated_after(const Scope& scope, const Entry& entry, const Record& record,
                       bool was_outdated) {
    if (entry.is_seed()) return scope.versions.is_outdated(record.height + 1);
    const auto locks = [&](const registers::SignOff& sign_off) {
        return sign_off.locks && record.stored().find(sign_off.name) != nullptr;
    };
    const bool is_locked = std::ranges::any_of(scope.description.sign_offs, locks);
    const auto computes = [&](const std::string& action) {
        return is_locked ? action.starts_with("sign_") || action.starts_with("recompute_")
                         : !is_erasing_action(action) && !action.starts_with("unsign_");
    };
    return std::ranges::any_of(entry.list_action_names(), computes)
               ? scope.versions.is_outdated(record.height)
               : was_outdated;
}

bool has_digest(const Json& value) {
    bool has_one = false;
    registers::for_each_digest(value, [&](const std::string& /*digest*/) { has_one = true; });
    return has_one;
}

}  // namespace

void Change::visit_new_secrets(const std::function<void(const Secret&)>& visit) const {
    if (!is_listed) return;
    for (const Record* record : {before ? &*before : nullptr, after})
        if (record != nullptr && !record->secrets.empty())
            for (const auto& name : members)
                record->visit_new_secrets(loose::member_or_null(record->members, name), visit);
    reasons.visit_new_secrets(loose::member_or_null(entry.body, "actions"), visit);
}

Replay::Replay(const Scope& scope, const RowLimit& limit, std::function<Json(Json)> reshape)
    : scope_{scope},
      reshape_{std::move(reshape)},
      rules_{scope.description, scope.imitates_format_1},
      rows_{limit} {
    if (!reshape_)
        reshape_ = [renaming =
                        registers::Lineage{.former_names = scope.description.lineage.former_names}](
                       Json value) { return renaming.current_form(std::move(value)); };
}

void Replay::put_newest() {
    if (newest_) rows_.put(std::move(newest_->first), std::move(newest_->second));
    newest_.reset();
}

Change Replay::apply(const Entry& entry) {
    put_newest();
    const auto& label = entry.label;
    Change change{entry,
                  scope_.is_change(entry) || (label.is_erasure && label.time >= scope_.from)};
    change.reasons.secrets = collect_secrets(entry, true, {});
    if (label.is_erasure) {
        if (scope_.is_covered(label)) note_erasure(entry);
        return change;
    }
    SignedRecord signing;
    bool was_outdated = scope_.versions.is_outdated(0);
    if (auto old = rows_.take(entry.key); old && label.before) {
        signing = std::exchange(old->signing, {});
        was_outdated = old->is_outdated;
        // Otherwise the maker could choose the old value of a change.
        if (!old->is_foreign || scope_.is_foreign(label)) change.before = std::move(old);
    }
    const Json none;
    const Json& old = change.before ? change.before->members : none;
    if (entry.body.find("value") == nullptr) {
        change.members = list_differences(old, none, true);
        return change;
    }
    auto after = make_record(entry, change.before ? &*change.before : nullptr);
    rules_.advance(signing, entry, scope_.follows_gap(label));
    after.signing = std::move(signing);
    after.is_outdated = is_outdated_after(scope_, entry, after, was_outdated);
    change.members = list_differences(old, after.members, after.is_foreign);
    change.after = &newest_.emplace(entry.key, std::move(after)).second;
    return change;
}

Record Replay::make_record(const Entry& entry, const Record* before) const {
    const Secrets none;
    auto value = reshape_(*entry.body.find("value"));
    Record record{.is_object = value.members() != nullptr,
                  .may_name_files = entry.may_name_files,
                  .height = loose::number_or(entry.body, "height", 0),
                  .secrets =
                      collect_secrets(entry, false, before != nullptr ? before->secrets : none),
                  .is_foreign = scope_.is_hand_over(entry.label)};
    if (!record.is_object) {
        record.members.set(kWholeValue, std::move(value));
        return record;
    }
    set_members(record, std::move(value));
    if (!scope_.imitates_format_1) note_vacancies(entry, before, record);
    return record;
}

void Replay::set_members(Record& record, Json members) const {
    record.unjoined.reset();
    if (!scope_.versions.has_former_names()) {
        record.members = std::move(members);
        return;
    }
    record.members = scope_.versions.join_columns(members);
    if (record.members != members) record.unjoined = std::move(members);
}

void Replay::note_vacancies(const Entry& entry, const Record* before, Record& after) const {
    if (before == nullptr) {
        if (!entry.label.before && !entry.is_seed()) return;
        const Json& schemas = loose::member_or_null(scope_.description.schema, "properties");
        for (const auto& [name, value] : *after.members.members())
            if (is_empty_cell(&value) &&
                loose::part_or_null(schemas, {name, "items", "properties"}).find("...") != nullptr)
                after.vacancies[name] = Vacancy::unknown;
        return;
    }
    for (const auto& [name, vacancy] : before->vacancies)
        if (vacancy != Vacancy::cleared && is_empty_cell(after.members.find(name)))
            after.vacancies[name] = vacancy;
    if (!before->is_object) return;
    // Before generation 3, `erase` adds no erasure to the trail.
    const bool erases = std::ranges::any_of(entry.list_action_names(), is_erasing_action);
    for (const auto& [name, value] : *before->members.members()) {
        const Json* cell = after.members.find(name);
        if (!is_empty_cell(cell) || !has_digest(value) || scope_.versions.find_column(name) != name)
            continue;
        // Every write drops the former member of a column whose type has changed.
        const bool is_dropped = cell == nullptr && before->stored().find(name) == nullptr;
        after.vacancies[name] = erases && !is_dropped ? Vacancy::erased : Vacancy::cleared;
    }
}

void Replay::note_erasure(const Entry& entry) {
    auto row = rows_.take(entry.key);
    if (!row) return;
    auto& vacancies = row->vacancies;
    for (const auto& name : loose::list_texts(entry.body, "erased"))
        if (const auto found = vacancies.find(scope_.versions.find_column(name));
            found != vacancies.end())
            found->second = Vacancy::erased;
    rows_.put(entry.key, std::move(*row));
}

FinalRows Replay::finish() && {
    const registers::Lineage completing{.removed = scope_.description.lineage.removed,
                                        .defaults = scope_.description.lineage.defaults};
    put_newest();
    FinalRows rows{rows_.make_sibling(), rows_.make_sibling()};
    while (!rows_.empty()) {
        auto key = rows_.first_key();
        auto record = rows_.take(key).value();
        if (record.is_object) set_members(record, completing.current_form(record.stored()));
        std::erase_if(record.vacancies, [&](const auto& one) {
            return one.second == Vacancy::cleared ||
                   std::ranges::contains(completing.removed, one.first);
        });
        if (!record.is_foreign)
            rows.own.put(std::move(key), std::move(record));
        else if (scope_.may_show_foreign && scope_.names_owner(record.stored()))
            rows.named.put(std::move(key), std::move(record));
    }
    return rows;
}

}  // namespace statements
