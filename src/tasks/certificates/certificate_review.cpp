// SPDX-License-Identifier: Apache-2.0
#include "certificates/certificate_review.hpp"

#include <algorithm>
#include <utility>

#include "base/loose_json.hpp"
#include "client/client.hpp"

namespace certificates {

using namespace client;
using base::Json;

RecordSelection select_certificates(const Site& site, const std::string& state) {
    RecordSelection selection;
    if (site.declared.value().is_owned())
        selection.conditions.push_back({"owner", registers::Operator::eq, site.organisation});
    if (!state.empty()) selection.where = {{"state", state}};
    return selection;
}

CertificateReview::CertificateReview(SiteReader reader, const Site& site,
                                     const std::vector<ListedRecord>& issued)
    : reader_{std::move(reader)}, site_{site}, declared_{site.declared.value()} {
    read_sources(issued);
    read_row_parents(issued);
}

void CertificateReview::read_sources(const std::vector<ListedRecord>& issued) {
    std::set<std::string> with_private;
    for (const auto& one : issued) with_private.merge(declared_.list_private_tables(one.stored));
    // The second round reads the records that those of the first one refer to.
    for (int round = 0; round < 2; ++round) {
        std::map<std::string, RecordSelection> missing;  // by collection
        for (const auto& one : issued)
            for (const auto& [key, digests] : declared_.show(one.stored, records_).sources)
                if (!records_.contains(key)) missing[key.collection].keys.push_back(key.key);
        if (const auto own = missing.find(declared_.collection()); own != missing.end())
            own->second.with_derived = !declared_.find_stated_column().empty();
        for (const auto& one : missing) {
            const auto keep = [&](const ListedRecord& record) {
                records_[{one.first, record.key}] = record;
            };
            using enum Values;
            reader_.read(one.first, one.second, keep,
                         with_private.contains(one.first) ? all : only_public);
        }
    }
    RecordSelection selection{.conditions = declared_.conditions(reader_.node.clock().now())};
    for (const auto& one : issued) selection.keys.push_back(text_of(one.stored, "record"));
    const auto add = [this](const ListedRecord& record) {
        if (!declared_.is_owned() ||
            base::loose::text_or_empty(record.stored, "owner") == site_.organisation)
            certifiable_.insert(record.key);
    };
    if (!issued.empty()) reader_.read(declared_.collection(), selection, add, Values::only_public);
}

void CertificateReview::read_row_parents(const std::vector<ListedRecord>& issued) {
    const auto collection = declared_.row_collection();
    RecordSelection selection{.conditions = declared_.row_conditions(reader_.node.clock().now())};
    for (const auto& one : issued)
        for (const auto& row : list_linked_rows(one.stored))
            if (row.collection == collection) selection.keys.push_back(row.key);
    const auto add = [&](const ListedRecord& row) {
        row_parents_[{collection, row.key}] = declared_.find_row_parent(row.stored);
    };
    if (!selection.keys.empty()) reader_.read(collection, selection, add, Values::only_public);
}

bool CertificateReview::has_valid_rows(const Json& issued) const {
    std::set<ledger::RecordKey> seen;
    return std::ranges::all_of(list_linked_rows(issued), [&](const ledger::RecordKey& row) {
        return seen.insert(row).second && row_parents_.contains(row) &&
               row_parents_.at(row) == text_of(issued, "record");
    });
}

void CertificateReview::review_last_day(const Json& issued, Result& result) const {
    const auto& column = declared_.last_day_column();
    const auto record = records_.find({declared_.collection(), text_of(issued, "record")});
    if (column.empty() || record == records_.end()) return;
    const auto& cells = record->second.cells;
    const auto cause = cells.find_cause(column);
    result.lacks_last_day = cause && registers::is_only_unread(*cause);
    // An erased day may have passed.  It stays erased when its column becomes public.
    if (declared_.find_stated_column().empty())
        result.is_outdated = cause == registers::Cause::erased;
    else if (cause)
        result.is_outdated = !result.lacks_last_day;
    else
        result.is_outdated =
            !declared_.agrees_with_day(issued, cells.text(column), reader_.node.clock().now());
}

// Compares values, not digests: a value that was submitted again has a new digest.  One that is
// erased or not delivered counts as changed.
CertificateReview::Result CertificateReview::review(const ListedRecord& issued) const {
    Result result{declared_.show(issued.stored, records_)};
    const auto shown = issued.cells.to_record();
    result.lacks_own_values = lacks_private_value(shown);
    result.is_outdated =
        !result.lacks_own_values && member_of(shown, "shows") != Json{result.content.hash()};
    if (!result.is_outdated) review_last_day(issued.stored, result);
    if (!result.content.is_as_signed(issued.stored) || !has_valid_rows(issued.stored) ||
        !certifiable_.contains(text_of(issued.stored, "record")))
        result.is_outdated = true;
    for (const auto& source : result.content.sources)
        if (const auto record = records_.find(source.first); record != records_.end())
            result.last_change = std::max(result.last_change, record->second.height);
    return result;
}

}  // namespace certificates
