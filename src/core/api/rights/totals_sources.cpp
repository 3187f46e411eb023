// SPDX-License-Identifier: Apache-2.0
#include "api/rights/totals_sources.hpp"

#include <algorithm>
#include <utility>

#include "api/records/private_values.hpp"
#include "api/records/record_request.hpp"
#include "registers/catalog.hpp"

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
               return !rule.filters.empty() || !rule.paths.empty();
           });
}

}  // namespace

TotalsSources::TotalsSources(const RecordQuery& records, const std::vector<std::string>& members,
                             bool reads_table, Queries& queries)
    : records_{records}, queries_{queries} {
    const auto& collection = records.collection;
    const auto listed = registers::find_table(queries.block().state, collection)->with_derived();
    for (const auto& member : members) {
        if (!listed.type_of(member).is_private &&
            (listed.is_declared || !has_private_member(queries, collection, member)))
            continue;
        const bool is_derived = listed.column(member).origin == registers::Origin::derived;
        if (is_derived) add_inputs(member);
        // A formula can have a result without any input, such as the sum of no records.
        if (reads_table && !(is_derived && sources_[member].empty()))
            sources_[member].push_back(
                {ReadNotes::Subject{collection, {member}}, list_shown(records, member)});
    }
}

void TotalsSources::note(const std::string& member, ReadNotes& reads) {
    for (const auto& [subject, keys] : sources_[member]) {
        if (!keys)
            reads.add(subject);
        else
            for (const auto& key : *keys) reads.add(subject, key);
    }
}

void TotalsSources::add_inputs(const std::string& member) {
    const auto& state = queries_.block().state;
    const auto owner = registers::find_owning_register(state, records_.collection);
    const auto& formulas = owner->formulas;
    const auto* column = formulas.find(records_.collection, member);
    if (column == nullptr) return;
    for (const auto index : column->inputs) {
        const auto& input = formulas.inputs().at(index);
        if (!registers::find_table(state, input.collection)->type_of(input.member).is_private)
            continue;
        const auto* reader =
            records_.find_reader ? records_.find_reader(input.collection) : nullptr;
        if (reader == nullptr ||
            (reader->rights().is_partial() && !reader->rights().may_open_column(input.member)))
            continue;
        RecordQuery all{input.collection};
        grant_rights(all, reader);
        if (auto keys = list_shown(std::move(all), input.member); !keys || !keys->empty())
            sources_[member].push_back({{input.collection, {input.member}}, std::move(keys)});
    }
}

TotalsSources::Keys TotalsSources::list_shown(RecordQuery query, const std::string& member) {
    if (!depends_on_rows(query.partial_rights)) return std::nullopt;
    // The new filters must drop their undecided records, and the others must not.
    if (std::exchange(query.with_undecided, false)) {
        query.filters.clear();
        query.links.clear();
    }
    query.filters.push_back({member, registers::Operator::empty, "false"});
    // A withheld value leaves this filter undecided.
    query.filters.push_back({member, registers::Operator::ne, ""});
    auto page = queries_.list_keys(query);
    if (!page || !page->next.empty() || std::ssize(page->rows) > kNotedKeysMax) return std::nullopt;
    std::vector<std::string> keys;
    keys.reserve(page->rows.size());
    for (auto& row : page->rows) keys.push_back(std::move(row.key));
    return keys;
}

}  // namespace api
