// SPDX-License-Identifier: Apache-2.0
#include "statement_files/trail_copier.hpp"

#include <algorithm>
#include <ranges>

#include "base/loose_json.hpp"
#include "client/errors.hpp"
#include "statements/contents.hpp"
#include "statements/replay.hpp"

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
    return choice.members.contains(place.member.empty()
                                       ? statements::kWholeValue
                                       : scope.description.current_name(place.member));
}

/// A collection without a schema can have any member.
void check_chosen_members(const DisclosureChoice& choice,
                          const std::map<std::string, Scope>& scopes) {
    for (const auto& name : choice.members) {
        const auto has_it = [&](const Scope& scope) {
            const auto& description = scope.description;
            return description.members.empty() ||
                   std::ranges::count(description.members, name) > 0 ||
                   std::ranges::count(description.removed, name) > 0;
        };
        if (name != kReasons && std::ranges::none_of(scopes | std::views::values, has_it))
            throw client::UsageError{"These collections have no member " + name +
                                     " on that day, so it cannot be disclosed."};
    }
}

/// A node can still have an erased value for some days, but no new file should.
bool is_erased(statements::Format1Fates* fates, const Entry& entry, std::size_t index) {
    return fates != nullptr && fates->explain(entry.key, {entry.number, index, entry.label.time,
                                                          entry.digests.at(index)})
                                       .kind == statements::Fate::Kind::erased;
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
    archive::ZipWriter draft{draft_};
    auto& zip = is_draft ? draft : zip_;
    const auto head = proven_.heads.at(name);
    zip.begin_part(statements::name_trail_part(name), archive::Packing::deflated);
    node_.read_trail(name, head.count, [&](std::int64_t number, const Line& line) {
        zip.write(line.write(shows(number, line)));
    });
    return {is_draft ? draft_ : output_, zip.end_part(), name, head};
}

archive::Part TrailCopier::copy_collection(const std::string& name, const Scope& scope,
                                           const DisclosureChoice& choice) {
    const bool discloses = choice.has_all || !choice.members.empty();
    statements::Replay replay{scope};
    Wanted wanted;
    const auto want = [&](const statements::Secret& secret) {
        if (is_chosen(choice, scope, secret.place))
            wanted.emplace_back(secret.number, secret.index);
    };
    bool has_erasures = false;
    std::set<std::string> own_keys;  // whose erasures explain a missing value
    const auto trail = copy_lines(name, discloses, [&](std::int64_t number, const Line& line) {
        const auto entry = Entry::parse(number, line);
        const auto transaction = loose::text_or_empty(entry.body, "transaction");
        if (scope.is_foreign(entry.label) && scope.is_covered(entry.label))
            foreign_transactions_.push_back(std::hash<std::string>{}(transaction));
        has_erasures = has_erasures || entry.label.is_erasure;
        if (!scope.must_show(entry.label))
            return entry.label.is_erasure && own_keys.contains(entry.key);
        note_authors(entry);
        if (scope.is_covered(entry.label)) last_transactions_[name] = transaction;
        if (scope.owner && !entry.digests.empty() && !entry.label.is_erasure)
            own_keys.insert(entry.key);
        if (discloses) replay.apply(entry).visit_new_secrets(want);
        return true;
    });
    if (!discloses) return trail.part;
    for (const auto& [key, record] : std::move(replay).finish())
        record.visit_new_secrets(record.members, want);
    statements::Format1Fates fates{trail, scope, proven_.time};
    return add_disclosures(trail, std::move(wanted), has_erasures ? &fates : nullptr);
}

archive::Part TrailCopier::add_disclosures(const statements::Trail& draft, Wanted wanted,
                                           statements::Format1Fates* fates) {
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
        auto& waiting = lines.emplace_back(line.write(true), 0);
        const auto is_wanted = [&] { return next != wanted.end() && next->first == now.count; };
        if (is_wanted())
            for (const auto entry = Entry::parse(now.count, line); is_wanted(); ++next) {
                if (is_erased(fates, entry, next->second)) continue;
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
               std::ranges::count(foreign_transactions_, std::hash<std::string>{}(one.second)) > 0;
    });
    return transactions;
}

}  // namespace statement_files
