// SPDX-License-Identifier: Apache-2.0
#include "read_model/linked/link_conditions.hpp"

#include <algorithm>
#include <utility>

#include "lang/rights/paths.hpp"
#include "ledger/members.hpp"

namespace read_model {

namespace {

Verdict negate_if(bool is_negated, Verdict verdict) {
    return is_negated && !is_undecided(verdict) ? to_verdict(verdict == Verdict::fails) : verdict;
}

/// The cell of a column that is not converted has its value in another member.
registers::Cell read_compared(CellReader& table, std::int64_t record, const std::string& member) {
    auto cell = table.read(record, member);
    const auto old = table.collection().description->lineage.find_replaced(member);
    if (!cell || !cell->is_null() || old.empty()) return cell;
    if (const auto earlier = table.read(record, old); earlier && earlier->is_null()) return cell;
    return std::unexpected{registers::Cause::not_converted};
}

Verdict compare_cell(CellReader& table, std::int64_t record, const std::string& member,
                     const registers::Condition& filter) {
    const auto cell = read_compared(table, record, member);
    if (!cell) return to_verdict(cell.error().cause);
    const auto* kind = table.collection().description->type_of(member).kind;
    return to_verdict(make_plain_filter(filter, kind).accepts(sort_key_of(&*cell, kind)));
}

bool names_revoked_wallet(const base::Json& cell, const ledger::State& state) {
    if (cell.string() == nullptr) return false;
    const auto id = base::id_from_text<base::WalletId>(*cell.string());
    const auto wallet = id ? ledger::find_wallet(state, *id) : std::nullopt;
    return wallet && wallet->revoked;
}

RecordIds list_sorted_referring(CellReader& table, const std::string& member,
                                const std::string& key) {
    auto records = table.list_referring(member, key);
    std::ranges::sort(records);
    return records;
}

}  // namespace

LinkConditions::LinkConditions(LinkedTables& tables, const api::RecordQuery& query)
    : tables_{tables}, own_{tables.open(query.collection)} {
    for (const auto& link : query.links) {
        if (link.is_search())
            searches_.push_back({&link});
        else
            paths_.push_back({&link, lang::split_path(link.column)});
    }
}

Verdict LinkConditions::test(std::int64_t record) {
    auto verdict = Verdict::passes;
    for (auto& path : paths_)
        if (verdict != Verdict::fails) verdict = combine(verdict, test_path(path, 0, own_, record));
    for (auto& search : searches_)
        if (verdict != Verdict::fails)
            verdict = combine(verdict, negate_if(search.wanted->op == registers::Operator::none,
                                                 test_search(search, record)));
    return verdict;
}

Verdict LinkConditions::test_path(Path& path, std::size_t step, CellReader& table,
                                  std::int64_t record) {
    const auto& member = path.names[step];
    const bool is_last = step + 1 == path.names.size();
    if (is_last && path.filter->op != registers::Operator::revoked)
        return compare_cell(table, record, member, *path.filter);
    const auto key = read_compared(table, record, member);
    if (!key) return to_verdict(key.error().cause);
    if (is_last) return to_verdict(names_revoked_wallet(*key, tables_.state()));
    const auto& target = table.collection().description->type_of(member).target;
    if (key->string() == nullptr || target.empty()) return Verdict::fails;
    const auto [known, is_new] = path.known.try_emplace({step, *key->string()}, Verdict::fails);
    if (!is_new) return known->second;
    auto& next = tables_.open(target);
    if (const auto found = next.find_record(*key->string()))
        known->second = test_path(path, step + 1, next, *found);
    return known->second;
}

RecordIds LinkConditions::list_candidates(Search& search, CellReader& table, std::int64_t record) {
    for (const auto& one : search.wanted->where)
        if (one.op == registers::Operator::refers && !search.of_caller)
            search.of_caller = list_sorted_referring(table, one.column, one.write_value());
    const auto& reference = search.wanted->reference;
    if (reference.empty()) return search.of_caller.value();
    return intersect(search.of_caller,
                     list_sorted_referring(table, reference, own_.key_of(record)));
}

Verdict LinkConditions::test_search(Search& search, std::int64_t record) {
    auto& table = tables_.open(search.wanted->table);
    auto comparisons = search.wanted->where;
    // The index misses the records that are not converted.
    auto found =
        table.is_unconverted(search.wanted->reference) ? Verdict::undecided : Verdict::fails;
    for (auto& one : comparisons) {
        if (one.other.empty()) continue;
        const auto value = read_compared(own_, record, one.other);
        if (!value) return to_verdict(value.error().cause);
        if (value->is_null()) return Verdict::fails;
        one.value = *value;
    }
    for (const auto candidate : list_candidates(search, table, record)) {
        auto verdict = Verdict::passes;
        for (const auto& one : comparisons)
            verdict = combine(verdict, negate_if(one.is_negated,
                                                 compare_cell(table, candidate, one.column, one)));
        if (verdict == Verdict::passes) return verdict;
        if (is_undecided(verdict) && found != Verdict::undecided) found = verdict;
    }
    return found;
}

}  // namespace read_model
