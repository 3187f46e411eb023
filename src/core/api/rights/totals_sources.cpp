// SPDX-License-Identifier: Apache-2.0
#include "api/rights/totals_sources.hpp"

#include <algorithm>
#include <utility>

#include "api/records/private_values.hpp"
#include "registers/derived/evaluator.hpp"
#include "registers/table.hpp"

namespace api {

namespace {

/// Without a declaration, only the records tell.
bool has_private_member(Queries& queries, const std::string& collection, const std::string& name) {
    for (const auto& one : queries.list_collections())
        for (const auto& member : one.members)
            if (one.name == collection && member.name == name) return member.is_private;
    return false;
}

bool depends_on_rows(const ReadRights* rights) {
    return rights != nullptr && rights->is_partial() && !rights->reads_common() &&
           !rights->reads_own() && std::ranges::any_of(rights->rules(), [](const auto& rule) {
               return !rule.filters.empty();
           });
}

}  // namespace

TotalsSources::TotalsSources(const RecordQuery& records, const std::vector<std::string>& members,
                             Queries& queries)
    : records_{records}, queries_{queries} {
    const auto& collection = records.collection;
    const auto listed = registers::Table::find_listed(queries.block().state, collection);
    for (const auto& member : members) {
        if (!listed.type_of(member).is_private &&
            (listed.is_declared || !has_private_member(queries, collection, member)))
            continue;
        sources_[member].push_back({{collection, {member}}, list_totalled(member)});
        if (std::ranges::count(listed.derived, member) > 0) add_inputs(member);
    }
}

void TotalsSources::note(const std::string& member, ReadNotes& reads) {
    for (const auto& [subject, keys] : sources_[member]) {
        if (!keys || keys->empty())
            reads.add(subject);
        else
            for (const auto& key : *keys) reads.add(subject, key);
    }
}

void TotalsSources::add_inputs(const std::string& member) {
    const auto& state = queries_.block().state;
    const registers::DerivedColumns formulas{
        registers::find_owning_contract(state, records_.collection)};
    const auto* column = formulas.find(records_.collection, member);
    if (column == nullptr) return;
    for (const auto index : column->inputs) {
        const auto& input = formulas.inputs().at(index);
        if (!registers::describe_collection(state, input.collection)
                 .type_of(input.member)
                 .is_private)
            continue;
        const auto* reader =
            records_.find_reader ? records_.find_reader(input.collection) : nullptr;
        Source source{{input.collection, {input.member}}, std::nullopt};
        if (reader != nullptr && depends_on_rows(&reader->rights()))
            source.keys = list_opened(reader->rights(), input.collection, input.member);
        sources_[member].push_back(std::move(source));
    }
}

TotalsSources::Keys TotalsSources::list_totalled(const std::string& member) {
    if (!depends_on_rows(records_.partial_rights)) return std::nullopt;
    auto keys = list_once(nullptr, records_);
    auto opened = list_opened(*records_.partial_rights, records_.collection, member);
    if (!keys) return opened;
    // A rule need not name a derived column.
    if (opened && !opened->empty())
        std::erase_if(*keys, [&all = *opened](const auto& key) { return !all.contains(key); });
    return keys;
}

TotalsSources::Keys TotalsSources::list_opened(const ReadRights& rights,
                                               const std::string& collection,
                                               const std::string& member) {
    std::set<std::string> keys;
    for (const auto& rule : rights.rules()) {
        if (!rule.right.covers(member)) continue;
        if (rule.filters.empty()) return std::nullopt;
        // A condition can test a column that the reader does not see.
        const auto& passed =
            list_once(&rule, {.collection = collection,
                              .filters = rule.filters,
                              .reads_private = true,
                              .reads_own = true,
                              .may_read = [](const ledger::ValueId&) { return true; }});
        if (!passed) return std::nullopt;
        keys.insert(passed->begin(), passed->end());
    }
    return std::ssize(keys) > kNotedKeysMax ? Keys{} : Keys{std::move(keys)};
}

const TotalsSources::Keys& TotalsSources::list_once(const ReadRule* rule,
                                                    const RecordQuery& query) {
    const auto [place, is_new] = lists_.try_emplace(rule);
    if (!is_new) return place->second;
    if (auto page = queries_.list_keys(query);
        page && page->next.empty() && std::ssize(page->rows) <= kNotedKeysMax) {
        auto& keys = place->second.emplace();
        for (auto& row : page->rows) keys.insert(std::move(row.key));
    }
    return place->second;
}

}  // namespace api
