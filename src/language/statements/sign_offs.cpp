// SPDX-License-Identifier: Apache-2.0
#include "statements/sign_offs.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "base/loose_json.hpp"

namespace statements {

namespace loose = base::loose;
using base::Json;

namespace {

bool has_signing_action(const Entry& entry, const std::string& sign_off, std::size_t first) {
    const auto names = entry.list_action_names();
    for (auto index = first; index < names.size(); ++index)
        if (names[index].starts_with("sign_") && names[index].ends_with('_' + sign_off))
            return true;
    return false;
}

}  // namespace

std::vector<std::string> list_differences(const Json& before, const Json& after, bool lists_all) {
    std::vector<std::string> names;
    for (const auto& [name, value] : loose::members_or_none(after))
        if (const Json* old = before.find(name); lists_all || old == nullptr || *old != value)
            names.push_back(name);
    for (const auto& member : loose::members_or_none(before))
        if (after.find(member.name) == nullptr) names.push_back(member.name);
    return names;
}

SignOffRules::SignOffRules(const registers::Table& table, bool is_format_1)
    : initial_{table.initial},
      renaming_{.former_names = table.lineage.former_names, .removed = table.lineage.removed},
      completing_{.defaults = table.lineage.defaults},
      is_format_1_{is_format_1} {
    for (const auto& sign_off : table.sign_offs) names_.insert(sign_off.name);
}

bool SignOffRules::is_content(const std::string& member) const {
    return member != "revision" && member != "owner" && !names_.contains(member);
}

bool SignOffRules::changes_signed(const Json& before, const Json& after) const {
    const auto changed =
        list_differences(completing_.current_form(before), completing_.current_form(after));
    return std::ranges::any_of(changed, [&](const std::string& member) {
        // Each write stores the defaults of its day, which need not be those of today.
        const bool fills_default = !is_format_1_ && before.find(member) == nullptr &&
                                   completing_.defaults.contains(member);
        return is_content(member) && !std::ranges::contains(initial_, member) && !fills_default;
    });
}

void SignOffRules::advance(SignedRecord& record, const Entry& entry, bool follows_gap) const {
    if (names_.empty() || entry.label.is_erasure) return;
    const Json before = std::exchange(
        record.last, renaming_.current_form(loose::member_or_null(entry.body, "value")));
    const Json& after = record.last;
    const bool is_unchanged = before.members() != nullptr && after.members() != nullptr &&
                              !(is_format_1_ && follows_gap) && !changes_signed(before, after);
    const auto wallet = loose::text_or_empty(entry.body, "wallet");
    for (const auto& name : names_) {
        const Json& claim = loose::member_or_null(after, name);
        const bool is_new = claim != loose::member_or_null(before, name);
        if (is_new || !is_unchanged) {
            record.sign_offs.erase(name);
            record.seen.erase(name);
        }
        if (wallet.empty() || loose::text_or_empty(claim, "by") != wallet) continue;
        // An action that signs must not also write, so an earlier one must explain each change.
        if ((is_new && is_unchanged && !follows_gap) ||
            (!is_format_1_ && has_signing_action(entry, name, follows_gap ? 0 : 1))) {
            record.sign_offs[name] = {wallet, entry.label.time,
                                      loose::number_or(entry.body, "height", 0), entry.number};
            record.seen[name] = after;
        }
    }
    if (is_format_1_) return;
    for (auto& [name, sign_off] : record.sign_offs) {
        sign_off.uncovered.clear();
        for (auto& member : list_differences(record.seen.at(name), completing_.current_form(after)))
            if (is_content(member)) sign_off.uncovered.insert(std::move(member));
    }
}

}  // namespace statements
