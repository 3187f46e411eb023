// SPDX-License-Identifier: Apache-2.0
#include "statement_files/trail_copier.hpp"

#include <algorithm>
#include <ranges>

#include "base/loose_json.hpp"
#include "client/errors.hpp"
#include "statement_files/foreign_entries.hpp"
#include "statements/contents.hpp"
#include "statements/replay.hpp"
#include "statements/trail_fates.hpp"
#include "tables/exports/scratch_bytes.hpp"

namespace statement_files {

namespace loose = base::loose;
using base::Json;
using statements::Entry;
using statements::Label;
using statements::Line;
using statements::Scope;

namespace {

constexpr std::size_t kWaitingValuesMax = 1'000;
constexpr std::size_t kWaitingLinesMax = 4'000;

bool is_chosen(const DisclosureChoice& choice, const Scope& scope,
               const statements::DigestPlace& place) {
    if (choice.has_all) return true;
    if (place.is_reason) return choice.members.contains(kReasons);
    const auto column =
        scope.versions.find_column(place.member.empty() ? statements::kWholeValue : place.member);
    return std::ranges::any_of(choice.members, [&](const std::string& name) {
        return scope.versions.find_column(name) == column;
    });
}

/// A collection without a schema can have any member.
void check_chosen_members(const DisclosureChoice& choice,
                          const std::map<std::string, Scope>& scopes) {
    for (const auto& name : choice.members) {
        const auto has_it = [&](const Scope& scope) {
            const auto& table = scope.description;
            return table.columns.empty() || table.find(name) != nullptr ||
                   table.lineage.is_removed(name);
        };
        if (name != kReasons && std::ranges::none_of(scopes | std::views::values, has_it))
            throw client::UsageError{"These collections have no member " + name +
                                     " on that day, so it cannot be disclosed."};
    }
}

Json describe_value(const Entry& entry, std::size_t index) {
    auto value = Json::object({{"digest", entry.digests.at(index).digest},
                               {"height", loose::number_or(entry.body, "height", 0)},
                               {"key", entry.key}});
    if (!entry.is_seed()) value.set("transaction", *entry.body.find("transaction"));
    return value;
}

}  // namespace

std::map<std::string, archive::Part> TrailCopier::copy(const statements::Subject& subject,
                                                       const DisclosureChoice& choice) {
    std::map<std::string, archive::Part> parts;
    const Scope plain{subject.from, subject.at};
    const auto contracts =
        copy_lines(statements::kContractsTrail, false, [&](auto, const Line& line) {
            return plain.must_show(Label::parse(line.label));
        });
    parts[contracts.name] = contracts.part;
    const auto scopes = statements::read_scopes(
        subject, contracts, [this](const Entry& entry) { note_authors(entry); });
    check_chosen_members(choice, scopes);
    for (const auto& [name, scope] : scopes) parts[name] = copy_collection(name, scope, choice);
    const auto wallets = copy_lines(statements::kWalletsTrail, false, [&](auto, const Line& line) {
        return authors_.contains(Label::parse(line.label).key);
    });
    parts[wallets.name] = wallets.part;
    return parts;
}

statements::Trail TrailCopier::copy_lines(const std::string& name, bool is_draft,
                                          const LineFilter& shows) {
    archive::ZipWriter draft{draft_, UINT64_MAX};
    auto& zip = is_draft ? draft : zip_;
    const auto head = proven_.heads.at(name);
    zip.begin_part(statements::name_trail_part(name),
                   is_draft ? archive::Packing::stored : archive::Packing::deflated);
    node_.read_trail(name, head.count, [&](std::int64_t number, const Line& line) {
        zip.write(line.write(shows(number, line)));
    });
    return {is_draft ? draft_ : output_, zip.end_part(), name, head};
}

bool TrailCopier::choose_entry(const std::string& name, const Scope& scope, const Entry& entry,
                               bool is_needed, std::set<std::string>& keys) {
    const auto transaction = loose::text_or_empty(entry.body, "transaction");
    if (scope.is_foreign(entry.label) && scope.is_covered(entry.label))
        foreign_transactions_.push_back(std::hash<std::string>{}(transaction));
    // A foreign erasure can explain a missing value.
    if (!scope.must_show(entry.label) && !is_needed)
        return entry.label.is_erasure && keys.contains(entry.key);
    note_authors(entry);
    if (scope.is_replayed(entry.label)) last_transactions_[name] = transaction;
    if (scope.owner && !entry.digests.empty() && !entry.label.is_erasure) keys.insert(entry.key);
    return true;
}

archive::Part TrailCopier::copy_collection(const std::string& name, const Scope& scope,
                                           const DisclosureChoice& choice) {
    const bool discloses = choice.has_all || !choice.members.empty();
    ForeignEntries foreign{scope};
    std::set<std::string> keys;
    if (!discloses && !foreign.may_choose())
        return copy_lines(name, false,
                          [&](std::int64_t number, const Line& line) {
                              return choose_entry(name, scope, Entry::parse(number, line), false,
                                                  keys);
                          })
            .part;

    tables::ScratchBytes scratch;
    statements::Replay replay{scope, {&scratch}};
    std::vector<bool> shown;
    Wanted wanted;
    const auto want = [&](const statements::Secret& secret) {
        if (is_chosen(choice, scope, secret.place))
            wanted.emplace_back(static_cast<std::int32_t>(secret.number),
                                static_cast<std::uint32_t>(secret.index));
    };
    statements::Clearings clearings{scope.description};
    std::set<std::string> clearable;  // keys
    bool has_erasures = false;
    const auto choose = [&](const Entry& entry) {
        has_erasures = has_erasures || entry.label.is_erasure;
        const bool is_needed = foreign.is_chosen(entry.number);
        shown.push_back(choose_entry(name, scope, entry, is_needed, keys));
        if (!discloses) return;
        if (clearings.may_clear(entry)) clearable.insert(entry.key);
        if (is_needed || scope.must_show(entry.label)) replay.apply(entry).visit_new_secrets(want);
    };
    const auto trail = copy_lines(name, true, [&](std::int64_t number, const Line& line) {
        const auto entry = Entry::parse(number, line);
        foreign.may_choose() ? foreign.add(entry) : choose(entry);
        return true;
    });
    if (foreign.may_choose()) trail.read_entries(choose);
    const auto rows = std::move(replay).finish();
    for (const auto* table : {&rows.own, &rows.named})
        table->for_each([&](const std::string& /*key*/, const statements::Record& record) {
            record.visit_new_secrets(record.members, want);
        });
    if (!clearable.empty())
        trail.read_entries([&](const Entry& entry) {
            if (clearable.contains(entry.key)) clearings.add(entry);
        });
    // A withheld entry can have moved a value into the member that was erased.
    const auto fates = discloses && (has_erasures || clearings.has_any())
                           ? read_fates(trail, scope, proven_.time, false)
                           : statements::Fates{scope.retentions};
    return copy_draft(trail, shown, std::move(wanted), fates, clearings);
}

archive::Part TrailCopier::copy_draft(const statements::Trail& draft,
                                      const std::vector<bool>& shown, Wanted wanted,
                                      const statements::Fates& fates,
                                      const statements::Clearings& clearings) {
    std::ranges::sort(wanted);
    auto next = wanted.begin();
    std::vector<std::pair<std::string, std::size_t>> lines;  // with their numbers of `values`
    Json::Array values;
    const auto write_waiting = [&] {
        const auto texts = node_.request_disclosures(draft.name, std::exchange(values, {}));
        auto text = texts.begin();
        for (auto& [line, count] : std::exchange(lines, {})) {
            for (; count > 0; --count, ++text)
                if (!text->empty()) line.insert(line.size() - 1, '\t' + *text);
            zip_.write(line);
        }
    };
    zip_.begin_part(draft.part.name, archive::Packing::deflated);
    draft.read_lines([&](const Line& line, const ledger::TrailHead& now) {
        auto& waiting =
            lines.emplace_back(line.write(shown.at(static_cast<std::size_t>(now.count - 1))), 0);
        const auto is_wanted = [&] { return next != wanted.end() && next->first == now.count; };
        if (is_wanted())
            for (const auto entry = Entry::parse(now.count, line); is_wanted(); ++next) {
                // A node can still have an erased value for some days, but no new file should.
                using Kind = statements::Fate::Kind;
                const auto& place = entry.digests.at(next->second);
                const auto fate = fates.explain(entry.key, entry.number, place, proven_.time).kind;
                if (fate == Kind::erased ||
                    (fate == Kind::expired && clearings.follows(entry, place)))
                    continue;
                values.push_back(describe_value(entry, next->second));
                ++waiting.second;
            }
        if (values.size() >= kWaitingValuesMax || lines.size() >= kWaitingLinesMax) write_waiting();
    });
    write_waiting();
    return zip_.end_part();
}

void TrailCopier::note_authors(const Entry& entry) {
    for (auto& id : entry.list_authors()) authors_.insert(std::move(id));
}

std::map<std::string, std::string> TrailCopier::list_last_transactions() const {
    auto transactions = last_transactions_;
    std::erase_if(transactions, [this](const auto& one) {
        return one.second.empty() ||
               std::ranges::contains(foreign_transactions_, std::hash<std::string>{}(one.second));
    });
    return transactions;
}

}  // namespace statement_files
