// SPDX-License-Identifier: Apache-2.0
#include "statements/replay.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include "base/loose_json.hpp"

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

}  // namespace

void Change::visit_new_secrets(const std::function<void(const Secret&)>& visit) const {
    if (!is_listed) return;
    for (const Record* record : {before ? &*before : nullptr, after})
        if (record != nullptr && !record->secrets.empty())
            for (const auto& name : members)
                record->visit_new_secrets(loose::member_or_null(record->members, name), visit);
    reasons.visit_new_secrets(loose::member_or_null(entry.body, "actions"), visit);
}

std::set<std::string> list_sign_offs(const Scope& scope) {
    std::set<std::string> names;
    for (const Json& one : loose::items_or_none(loose::member_or_null(scope.declaration, "signs")))
        if (const auto* name = loose::member_or_null(one, "name").string()) names.insert(*name);
    return names;
}

Replay::Replay(const Scope& scope, std::function<Json(Json)> reshape)
    : scope_{scope},
      reshape_{std::move(reshape)},
      sign_offs_{list_sign_offs(scope)},
      unsigned_members_{sign_offs_} {
    if (!reshape_)
        reshape_ = [renaming = registers::CollectionDescription{
                        .former_names = scope.description.former_names}](Json value) {
            return renaming.current_form(std::move(value));
        };
    unsigned_members_.insert({"revision", "owner"});
    for (const auto& name : loose::list_texts(scope.declaration, "initial"))
        unsigned_members_.insert(name);
}

Change Replay::apply(const Entry& entry) {
    const auto& label = entry.label;
    Change change{entry,
                  scope_.is_change(entry) || (label.is_erasure && label.time >= scope_.from)};
    change.reasons.secrets = collect_secrets(entry, true, {});
    if (label.is_erasure) return change;
    auto position = rows_.lower_bound(entry.key);
    if (position != rows_.end() && position->first == entry.key) {
        change.before = std::move(position->second);
        position = rows_.erase(position);
    }
    const Json none;
    const Json& old = change.before ? change.before->members : none;
    if (entry.body.find("value") == nullptr) {
        change.members = list_differences(old, none, true);
        return change;
    }
    const bool leaves = scope_.is_hand_over(label);
    auto after = make_record(entry, change.before ? &*change.before : nullptr);
    change.members = list_differences(old, after.members, leaves);
    if (change.before && !leaves && !sign_offs_.empty()) carry_sign_offs(change, after);
    change.after = leaves ? &(handed_over_ = std::move(after))
                          : &rows_.emplace_hint(position, entry.key, std::move(after))->second;
    return change;
}

Record Replay::make_record(const Entry& entry, const Record* before) const {
    const Secrets none;
    Record record{.members = reshape_(*entry.body.find("value")),
                  .may_name_files = entry.may_name_files,
                  .height = loose::number_or(entry.body, "height", 0),
                  .secrets =
                      collect_secrets(entry, false, before != nullptr ? before->secrets : none)};
    record.is_object = record.members.members() != nullptr;
    if (!record.is_object) record.members = Json::object({{kWholeValue, record.members}});
    return record;
}

bool Replay::differs_in_current_form(const Record& before, const Record& after,
                                     const std::string& member) const {
    const auto& description = scope_.description;
    if (std::ranges::count(description.removed, member) > 0) return false;
    const Json* old = before.members.find(member);
    const Json* now = after.members.find(member);
    const auto preset = description.defaults.find(member);
    if ((old != nullptr && now != nullptr) || preset == description.defaults.end()) return true;
    return *(old != nullptr ? old : now) != preset->second;
}

void Replay::carry_sign_offs(const Change& change, Record& after) const {
    const auto wallet = loose::text_or_empty(change.entry.body, "wallet");
    auto counting = change.before->sign_offs;
    for (const auto& member : change.members) {
        if (!differs_in_current_form(*change.before, after, member)) continue;
        if (!unsigned_members_.contains(member)) return;
        counting.erase(member);
        if (sign_offs_.contains(member) && !wallet.empty() &&
            loose::text_or_empty(loose::member_or_null(after.members, member), "by") == wallet)
            counting[member] = {wallet, change.entry.label.time, after.height};
    }
    after.sign_offs = std::move(counting);
}

Rows Replay::finish() && {
    const registers::CollectionDescription completing{.removed = scope_.description.removed,
                                                      .defaults = scope_.description.defaults};
    for (auto& [key, record] : rows_)
        if (record.is_object) record.members = completing.current_form(std::move(record.members));
    return std::move(rows_);
}

}  // namespace statements
