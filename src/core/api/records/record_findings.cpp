// SPDX-License-Identifier: Apache-2.0
#include "api/records/record_findings.hpp"

#include <algorithm>
#include <cstddef>
#include <set>
#include <utility>
#include <vector>

#include "api/records/list_answers.hpp"
#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/contracts/records.hpp"
#include "registers/catalog.hpp"
#include "statements/clearings.hpp"
#include "statements/fates.hpp"

namespace api {

namespace loose = base::loose;
using base::Json;

namespace {

Json parse_or_null(const std::string& text) { return base::parse_json(text).value_or(Json{}); }

/// The entries have the numbers from 1 on.
std::vector<statements::Entry> make_trail_entries(const std::string& key,
                                                  const RecordEntries& found) {
    std::vector<statements::Entry> entries;
    for (const auto& [version, erased] : found.entries) {
        auto body = Json::object({{"actions", parse_or_null(version.actions)},
                                  {"height", version.height.value},
                                  {"key", key},
                                  {"transaction", version.transaction},
                                  {"wallet", version.wallet}});
        if (version.text) body.set("value", parse_or_null(*version.text));
        if (!erased.empty()) body.set("erased", parse_or_null(erased));
        entries.push_back(statements::Entry::from_body(
            std::ssize(entries) + 1, {.time = version.time, .is_erasure = !erased.empty()},
            std::move(body)));
    }
    return entries;
}

/// A contract can take over the collection of a retired one.
std::vector<statements::Retention> read_retentions(Queries& queries,
                                                   const std::string& collection) {
    const auto read = [&](const ledger::RecordKey& key) {
        return queries.list_entries(key, queries.height(), false).entries;
    };
    std::set<std::string> contracts;
    for (const auto& owner : read(ledger::collection_owner_key(collection)))
        contracts.insert(
            loose::text_or_empty(parse_or_null(owner.version.text.value_or("")), "contract"));
    std::vector<statements::Retention> retentions;
    for (const auto& name : contracts)
        for (const auto& one : read(ledger::contract_key(name))) {
            const auto table = registers::share_earlier_table(one.version.text.value_or(""),
                                                              collection, queries.block().state);
            if (!table->name.empty())
                retentions.push_back(statements::Retention::read(one.version.height.value, *table));
        }
    std::ranges::stable_sort(retentions, {}, &statements::Retention::height);
    return retentions;
}

/// Writes the member `fates` for the entries of one record.
class FateWriter {
  public:
    FateWriter(const std::vector<statements::Entry>& entries, bool is_complete,
               std::vector<statements::Retention> retentions, const registers::Table& description)
        : fates_{std::move(retentions)}, clearings_{description} {
        for (const auto& entry : entries) {
            fates_.add(entry, entry.number == 1 && !is_complete);
            clearings_.add(entry);
        }
    }

    [[nodiscard]] Json::Array write(const statements::Entry& entry, base::Time now) const {
        using Kind = statements::Fate::Kind;
        Json::Array items;
        for (const auto& place : entry.digests) {
            const auto kind = fates_.explain(entry.key, entry.number, place, now).kind;
            auto& item = items.emplace_back(Json::object(
                {{"digest", place.digest},
                 {"fate", kind == Kind::withheld ? "kept" : statements::name_fate(kind)}}));
            if (place.is_reason) continue;
            item.set("member", place.member);
            if (kind == Kind::expired && clearings_.follows(entry, place))
                item.set("cleared", true);
        }
        return items;
    }

  private:
    statements::Fates fates_;
    statements::Clearings clearings_;
};

Json describe_sign_offs(const statements::SignOffs& sign_offs, const ledger::State& state) {
    auto all = Json::object();
    for (const auto& [name, one] : sign_offs) {
        auto item =
            Json::object({{"height", one.height},
                          {"iat", one.time.seconds},
                          {"uncovered", Json::Array(one.uncovered.begin(), one.uncovered.end())}});
        set_sender(item, one.wallet, {one.height}, state);
        all.set(name, std::move(item));
    }
    return all;
}

}  // namespace

RecordFindings::RecordFindings(Queries& queries, std::string collection)
    : queries_{queries},
      collection_{std::move(collection)},
      table_{registers::find_table(queries.block().state, collection_)},
      rules_{*table_} {}

bool RecordFindings::claims_sign_off(const Json& item) const {
    return std::ranges::any_of(rules_.names(), [&](const std::string& name) {
        return loose::member_or_null(item, "value").find(name) != nullptr;
    });
}

std::vector<statements::Entry> RecordFindings::read_writes(const Json& row) const {
    const auto key = loose::text_or_empty(row, "key");
    const base::Height height{loose::number_or(row, "height", 0)};
    return make_trail_entries(key, queries_.list_entries({collection_, key}, height, false));
}

void RecordFindings::add_sign_offs(Json& row) const {
    if (!claims_sign_off(row)) return;
    statements::SignedRecord record;
    for (const auto& entry : read_writes(row)) rules_.advance(record, entry);
    row.set("sign_offs", describe_sign_offs(record.sign_offs, queries_.block().state));
}

void RecordFindings::add_to_versions(const std::string& key,
                                     const std::map<std::int64_t, Json*>& versions) const {
    if (contract::is_protocol_collection(collection_) ||
        std::ranges::none_of(versions, [&](const auto& one) {
            return claims_sign_off(*one.second) ||
                   !contract::find_digests(base::write_json(*one.second)).empty();
        }))
        return;
    const auto& block = queries_.block();
    const auto found = queries_.list_entries({collection_, key}, queries_.height(), true);
    const auto entries = make_trail_entries(key, found);
    const FateWriter fates{entries, found.is_complete, read_retentions(queries_, collection_),
                           *table_};
    statements::SignedRecord record;
    for (std::size_t i = 0; i < entries.size(); ++i) {
        rules_.advance(record, entries[i]);
        const auto wanted = versions.find(found.entries[i].version.position);
        if (wanted == versions.end() || entries[i].label.is_erasure) continue;
        Json& item = *wanted->second;
        if (claims_sign_off(item))
            item.set("sign_offs", describe_sign_offs(record.sign_offs, block.state));
        if (!entries[i].digests.empty())
            item.set("fates", fates.write(entries[i], block.header().iat));
    }
}

}  // namespace api
