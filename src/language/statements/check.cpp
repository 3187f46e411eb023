// SPDX-License-Identifier: Apache-2.0
#include "statements/check.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "base/assert.hpp"
#include "base/base64url.hpp"
#include "base/loose_json.hpp"
#include "registers/service_name.hpp"
#include "statements/refusal.hpp"
#include "statements/workbook.hpp"

namespace statements {

namespace loose = base::loose;
using base::Json;

namespace {

/// Adds each value inside as a member whose name is its path, so that a change lists only those
/// that differ.
void add_flat(Json& flat, const std::string& path, const Json& value) {
    if (loose::members_or_none(value).empty()) return flat.set(path, value);
    for (const auto& member : *value.members())
        add_flat(flat, path + '.' + member.name, member.value);
}

/// Keeps only the descriptions that concern the collections of the statement.
Json shorten_contract(Json contract, const Subject& subject) {
    if (contract.members() == nullptr) return contract;
    const Json whole = contract;
    for (const char* member : {"collections", "description"}) contract.erase(member);
    bool is_ours = false;
    for (const auto& name : subject.collections)
        if (const Json* declaration = loose::member_or_null(whole, "collections").find(name)) {
            add_flat(contract, "collections." + name, *declaration);
            is_ours = true;
        }
    if (const Json* description = whole.find("description"); description != nullptr && is_ours)
        add_flat(contract, "description", *description);
    return contract;
}

/// Replaces the key by its thumbprint (RFC 7638).
Json shorten_wallet(Json wallet) {
    if (const Json* key = wallet.find("jwk")) {
        wallet.set("key", base::base64url(base::view(base::sha256(base::write_json(*key)))));
        wallet.erase("jwk");
    }
    return wallet;
}

std::int64_t count_undisclosed(const Change& change) {
    return std::ranges::count_if(change.entry.digests, [&](const DigestPlace& place) {
        const Record* holder = place.is_reason ? &change.reasons : change.after;
        JOT_ASSERT(holder != nullptr);  // any other digest is in a value, which no erasure has
        return !holder->secrets.at(place.digest)->value;
    });
}

class Checker {
  public:
    Checker(const Contents& contents, const Proven& proven, const CheckOptions& options)
        : contents_{contents},
          proven_{proven},
          options_{options},
          words_{contents.subject.language == "de", contents.subject.zone},
          people_{find_trail(kWalletsTrail)} {
        if (options.workbook != nullptr) workbook_.emplace(*options.workbook, words_);
    }

    Findings run() {
        const auto& subject = contents_.subject;
        const auto contracts = find_trail(kContractsTrail);
        auto scopes = read_scopes(subject, contracts, [&](const Entry& entry) {
            people_.check_authors(contracts, entry);
        });
        Findings findings{subject, proven_};
        for (auto& [name, scope] : scopes) {
            scope.imitates_format_1 = workbook_ && subject.format == 1;
            if (scope.imitates_format_1) scope.versions = {};
            findings.collections.push_back(check_collection(find_trail(name), scope));
        }
        check_files();
        findings.files = contents_.files.size();
        findings.missing_files = missing_files_.size();
        if (!workbook_) return findings;
        list_changes(contracts,
                     [&](Json value) { return shorten_contract(std::move(value), subject); });
        list_changes(find_trail(kWalletsTrail), shorten_wallet);
        workbook_->finish(findings);
        return findings;
    }

  private:
    [[nodiscard]] Trail find_trail(const std::string& name) const {
        return open_trail(contents_, proven_, name);
    }

    CollectionFindings check_collection(const Trail& trail, const Scope& scope) {
        CollectionFindings found{.name = trail.name,
                                 .entries = trail.head.count,
                                 .is_for_owner = scope.owner.has_value()};
        TrailFates fates{trail, scope, proven_.time};
        const CellWriter cells{contents_, people_, words_, trail.name, scope, fates};
        Replay replay{scope, options_.row_limit};
        NumberGaps numbers{scope};
        if (workbook_) workbook_->begin_changes(cells);
        trail.read_entries([&](const Entry& entry) {
            scope.check_shown(trail, entry);
            if (scope.is_covered(entry.label)) ++found.covered;
            if (entry.is_withheld()) {
                ++found.withheld;
                return;
            }
            if (!scope.is_foreign(entry.label) || !entry.label.is_erasure)
                people_.check_authors(trail, entry);
            if (!entry.label.is_erasure) numbers.add_key(entry.key);
            const auto change = replay.apply(entry);
            count_change(scope, change, found);
            change.visit_new_secrets(count_secrets(fates, entry.key, found));
            if (workbook_ && change.is_listed) workbook_->add_change(cells, change);
        });
        if (workbook_) workbook_->end_changes();
        const auto rows = std::move(replay).finish();
        for (const Rows* table : {&rows.own, &rows.named})
            table->for_each([&](const std::string& key, const Record& record) {
                record.visit_new_secrets(record.members, count_secrets(fates, key, found));
                note_shown_files(record);
            });
        count_rows(scope, rows, found);
        found.gaps = numbers.list();
        if (workbook_) workbook_->add_rows(cells, rows.own, found.totals);
        if (workbook_ && !rows.named.empty())
            workbook_->add_rows(cells, rows.named, add_up(scope, rows.named), true);
        if (options_.reports_rows)
            found.report = report_table(scope, rows, std::exchange(reported_fates_, {}));
        return found;
    }

    void count_rows(const Scope& scope, const FinalRows& rows, CollectionFindings& found) const {
        const SignOffRules rules{scope.description};
        for (const auto& name : rules.names()) found.signed_rows[name] = 0;
        rows.own.for_each([&](const std::string& key, const Record& record) {
            if (found.name == kIncidents && !scope.imitates_format_1)
                if (const auto one = Incident::parse_key(key)) found.incidents.push_back(*one);
            found.erased_cells += std::ssize(record.vacancies);
            if (record.is_outdated) ++found.outdated_rows;
            for (const auto& [name, sign_off] : record.signing.sign_offs) {
                ++found.signed_rows[name];
                if (!sign_off.uncovered.empty()) ++found.partial_sign_offs;
                if (people_.was_key_held(sign_off.wallet, sign_off.height)) ++found.held_sign_offs;
            }
        });
        found.rows = std::ssize(rows.own);
        if (!scope.imitates_format_1) found.derived_columns = scope.versions.count_derived();
        found.named_rows = std::ssize(rows.named);
        found.totals = add_up(scope, rows.own);
    }

    std::function<void(const Secret&)> count_secrets(TrailFates& fates, const std::string& key,
                                                     CollectionFindings& found) {
        return [&](const Secret& secret) {
            if (secret.value) {
                ++found.disclosed;
                return;
            }
            const auto kind = fates.explain(key, secret).kind;
            ++found.lacking[kind];
            if (options_.reports_rows)
                reported_fates_.try_emplace(key, Json::object())
                    .first->second.set(secret.place.digest, name_fate(kind));
        };
    }

    void count_change(const Scope& scope, const Change& change, CollectionFindings& found) {
        const auto& label = change.entry.label;
        if (label.is_erasure && change.is_listed) ++found.erasures;
        if (change.after != nullptr && !contents_.files.empty()) note_named_files(*change.after);
        if (!scope.is_replayed(label)) return;
        found.last_replayed = change.entry.number;
        found.names_owner = found.names_owner || label.after == scope.owner;
        if (!scope.is_change(change.entry)) return;
        ++found.changes;
        const auto wallet = loose::text_or_empty(change.entry.body, "wallet");
        const auto height = loose::number_or(change.entry.body, "height", 0);
        if (people_.was_key_held(wallet, height)) {
            ++found.held_changes;
            const Person* author = people_.find(wallet, height);
            found.has_service_author |=
                author != nullptr && registers::is_service_name(author->name);
        }
        found.undisclosed_changes += count_undisclosed(change);
        if (change.before) note_shown_files(*change.before);
        if (change.after != nullptr) note_shown_files(*change.after);
    }

    void note_named_files(const Record& record) {
        record.visit_files([this](const base::Hash& hash, const Json& file) {
            const auto found = contents_.files.find(hash);
            if (found != contents_.files.end() &&
                std::cmp_equal(found->second.size, loose::number_or(file, "size", -1)))
                named_files_.insert(hash);
        });
    }

    void note_shown_files(const Record& record) {
        record.visit_files([this](const base::Hash& hash, const Json& file) {
            if (!contents_.files.contains(hash) && missing_files_.insert(hash).second &&
                options_.visit_missing_file)
                options_.visit_missing_file(hash, file);
        });
    }

    /// A record has stated the size of each file before it is unpacked.
    void check_files() const {
        for (const auto& [hash, part] : contents_.files) {
            if (!named_files_.contains(hash))
                throw Refusal{"no record that is shown names " + part.name + " with its size."};
            if (contents_.hash_part(part) != hash)
                throw Refusal{part.name + " does not have the hash in its name."};
        }
    }

    void list_changes(const Trail& trail, std::function<Json(Json)> shorten) {
        const Scope scope{contents_.subject.from, contents_.subject.at};
        TrailFates fates{trail, scope, proven_.time};
        const CellWriter cells{contents_, people_, words_, trail.name, scope, fates};
        Replay replay{scope, {}, std::move(shorten)};
        workbook_->begin_changes(cells);
        trail.read_entries([&](const Entry& entry) {
            if (entry.is_withheld() || !scope.is_covered(entry.label)) return;
            if (const auto change = replay.apply(entry); change.is_listed)
                workbook_->add_change(cells, change);
        });
        workbook_->end_changes();
    }

    const Contents& contents_;
    const Proven& proven_;
    const CheckOptions& options_;
    Wording words_;
    People people_;
    std::optional<Workbook> workbook_;
    std::set<base::Hash> named_files_;
    std::set<base::Hash> missing_files_;
    ReportedFates reported_fates_;  // of the present collection
};

}  // namespace

Trail open_trail(const Contents& contents, const Proven& proven, const std::string& name) {
    return {contents.zip, contents.trails.at(name), name, proven.heads.at(name)};
}

void check_proven(const Subject& subject, const Proven& proven) {
    if (subject.at < proven.begins)
        throw Refusal{"the trails of this network began only on " +
                      Wording{false, subject.zone}.write_time(proven.begins) +
                      ", so they show nothing about an earlier time."};
    std::int64_t entries = 0;
    for (const auto& name : subject.list_trails())
        if ((entries += proven.heads.at(name).count) > kEntriesMax)
            throw Refusal{"the trails have more than 10,000,000 entries."};
}

Findings check(const Contents& contents, const Proven& proven, const CheckOptions& options) {
    check_proven(contents.subject, proven);
    for (const auto& name : contents.subject.list_trails())
        open_trail(contents, proven, name).authenticate(proven.old_heads);
    auto rest = options;
    if (contents.subject.format == 1 && options.workbook != nullptr) {
        // That workbook can claim too much, so the findings come from a pass of their own.
        const CheckOptions only_workbook{.workbook = std::exchange(rest.workbook, nullptr),
                                         .row_limit = options.row_limit};
        Checker{contents, proven, only_workbook}.run();
    }
    return Checker{contents, proven, rest}.run();
}

}  // namespace statements
