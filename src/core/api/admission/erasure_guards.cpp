// SPDX-License-Identifier: Apache-2.0
#include "api/admission/erasure_guards.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <ranges>
#include <set>

#include "api/json_response.hpp"
#include "api/records/called_record.hpp"
#include "api/records/private_values.hpp"
#include "base/loose_json.hpp"
#include "ledger/private_values/index_entries.hpp"
#include "private_data/snapshot.hpp"
#include "registers/catalog.hpp"
#include "text/search.hpp"
#include "text/search_folding.hpp"

namespace api {

namespace loose = base::loose;
using base::Json;
using Kind = ledger::DigestChange::Kind;

namespace {

constexpr registers::Wording kErasesReasonsWording{
    "doubt.erases_reasons", "The erasure also deletes the private reasons of all earlier changes "
                            "of {}, also those of other columns."};
constexpr registers::Wording kRevealingReasonWording{
    "doubt.revealing_reason", "The reason is never private, and has a word of {} of {}, "
                              "which this change removes."};

/// The values that a transaction removes, by record and by the name under which they are stored.
using RemovedValues = std::map<ledger::RecordKey, std::multimap<std::string, ledger::ValueId>>;

std::vector<std::string> split_into_words(std::string_view text) {
    std::string words;
    text::append_search_words(text, words);
    return std::views::split(words, ' ') | std::ranges::to<std::vector<std::string>>();
}

/// A year, an initial or `van` does not tell who is meant.
bool is_telling_word(const std::string& word) {
    constexpr std::array kCommon{"and", "das", "del", "den", "der", "des",
                                 "die", "for", "the", "und", "van", "von"};
    const bool is_number = word.find_first_not_of("0123456789") == std::string::npos;
    return word.size() >= (is_number ? 5 : 3) && !std::ranges::contains(kCommon, word);
}

/// The words of a long note are also those of any reason.
bool is_named_in(const std::vector<std::string>& reason, const Json& value) {
    constexpr std::size_t kWordsMax = 8;
    const auto is_named = [&reason](const Json& part) { return is_named_in(reason, part); };
    if (const auto* items = value.array()) return std::ranges::any_of(*items, is_named);
    if (const auto* members = value.members())
        return std::ranges::any_of(*members, is_named, &base::JsonMember::value);
    if (value.string() == nullptr) return false;
    auto words = split_into_words(value.string()->substr(0, value.string()->find('@')));
    std::erase(words, "");
    // A name such as Li Wu counts only as a whole.
    if (words.size() > 1 && std::ranges::contains_subrange(reason, words)) return true;
    std::erase_if(words, std::not_fn(is_telling_word));
    return words.size() <= kWordsMax && std::ranges::any_of(words, [&](const std::string& word) {
               return std::ranges::any_of(reason, [&](const std::string& other) {
                   return text::is_unspaced(word) ? other.contains(word) : other == word;
               });
           });
}

std::string join_public_reasons(const Json::Array& actions) {
    std::set<std::string> reasons;
    for (const Json& action : actions) reasons.insert(loose::text_or_empty(action, "reason"));
    reasons.erase("");
    return reasons | std::views::join_with(' ') | std::ranges::to<std::string>();
}

RemovedValues list_removed_values(const ledger::Receipt& receipt,
                                  const ledger::DigestIndex& digests) {
    RemovedValues removed;
    for (const auto& change : receipt.digests) {
        if (change.kind == Kind::erased)
            for (const auto& id : digests.list_kept(change.record, change.member))
                removed[change.record].emplace(change.member, id);
        if (change.kind == Kind::removed && change.from.collection.empty())
            if (const auto id = digests.find_id(change.record, change.digest))
                removed[change.record].emplace(change.member, *id);
    }
    return removed;
}

/// Returns the key and the column of each record that the reason names.
Json::Array list_named_cells(const RemovedValues& removed, const std::string& reason,
                             const GuardReader& who, const engine::View& view, Queries* queries) {
    const auto words = split_into_words(reason);
    Json::Array named;
    for (const auto& [record, values] : removed) {
        const PrivateReader reader{view, who.caller, record.collection, queries, who.person};
        if (reader.refuse()) continue;
        const auto table = registers::find_table(view.tip->state, record.collection);
        for (const auto& [member, id] : values) {
            const auto column = table->lineage.find_column(member);
            if (!table->type_of(column).choices.empty() || !reader.may_show_in(record, id))
                continue;
            const auto stored = contract::parse_disclosure(
                view.private_values->values.read_disclosure(id).value_or(""));
            if (!stored || !is_named_in(words, stored->value)) continue;
            named.push_back(Json::object(
                {{"collection", record.collection}, {"column", column}, {"key", record.key}}));
            break;
        }
    }
    return named;
}

/// Only the read model can decide about a `read` right.
Json::Array find_named_cells(const RemovedValues& removed, const std::string& reason,
                             const GuardReader& who, const engine::View& view) {
    const auto& state = view.tip->state;
    const auto partly =
        list_partly_readable(state, who.person ? ledger::find_wallet(state, *who.person)
                                               : find_caller_wallet(view, who.caller));
    if (std::ranges::any_of(
            removed, [&](const auto& one) { return partly.contains(one.first.collection); })) {
        const auto answer = who.ask(
            who.caller, {[=](Queries& queries, const engine::View& now) {
                return json_response(Json(list_named_cells(removed, reason, who, now, &queries)));
            }});
        if (answer.status == 200) return *base::parse_json(answer.body).value().array();
    }
    return list_named_cells(removed, reason, who, view, nullptr);
}

bool keeps_reasons(const ledger::RecordKey& record, const chain::ValidBlock& tip) {
    return std::ranges::any_of(
        tip.digests.list_kept(record, ledger::digest_entries::kReasonsMember),
        [&tip](const ledger::ValueId& id) {
            const auto value = tip.digests.find(id);
            return value && !value->is_removed_at(tip.header().iat);
        });
}

/// Who erases all private values of a record expects its reasons to go too.
bool keeps_private_values(const ledger::RecordKey& record, const ledger::Receipt& receipt,
                          const ledger::State& state) {
    const auto changed = receipt.changes.find(record);
    const auto text = changed != receipt.changes.end()
                          ? changed->second.value_or("")
                          : std::string{state.get(record).value_or("")};
    return !contract::find_digests(text).empty();
}

}  // namespace

bool may_have_erasure_doubts(const Json::Array& actions) {
    return std::ranges::any_of(actions, [](const Json& action) {
        return action.find("erased") != nullptr || !loose::text_or_empty(action, "reason").empty();
    });
}

Doubts find_erasure_doubts(const Json::Array& actions, const ledger::Receipt& receipt,
                           const engine::View& view, const std::optional<GuardReader>& reader) {
    const auto& tip = *view.tip;
    Doubts doubts;
    std::map<ledger::RecordKey, std::size_t> callers;  // the index of the action about each record
    for (std::size_t index = 0; index < actions.size(); ++index) {
        const auto record = find_called_record(tip.state, actions[index]);
        if (!record) continue;
        callers.emplace(*record, index);
        const auto erases = [&record](const ledger::DigestChange& change) {
            return change.kind == Kind::erased && change.record == *record;
        };
        if (actions[index].find("erased") != nullptr &&
            std::ranges::any_of(receipt.digests, erases) && keeps_reasons(*record, tip) &&
            keeps_private_values(*record, receipt, tip.state))
            doubts.push_back({kErasesReasons,
                              registers::make_sentence(kErasesReasonsWording, record->key), *record,
                              "", index});
    }
    const auto reason = join_public_reasons(actions);
    if (!reader || reason.empty()) return doubts;
    const auto removed = list_removed_values(receipt, tip.digests);
    for (const Json& cell : find_named_cells(removed, reason, *reader, view)) {
        const ledger::RecordKey record{loose::text_or_empty(cell, "collection"),
                                       loose::text_or_empty(cell, "key")};
        const auto column = loose::text_or_empty(cell, "column");
        doubts.push_back({kRevealingReason,
                          registers::make_sentence(kRevealingReasonWording, column, record.key),
                          record, column});
        if (callers.contains(record)) doubts.back().action = callers.at(record);
    }
    return doubts;
}

}  // namespace api
