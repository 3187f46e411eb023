// SPDX-License-Identifier: Apache-2.0
#include "registers/access/readers.hpp"

#include <algorithm>
#include <functional>

#include "registers/types/value_type.hpp"

namespace registers {

namespace {

/// Whether a path from this table ends at the column, or at a derived one that uses it.
bool leads_to(const Register& contract, const std::string& table, const std::string& path,
              const TableColumn& column) {
    const auto end = contract.follow_path(table, path);
    const auto is_column = [&](const std::string& collection, const std::string& name) {
        return collection == column.collection && name == column.name;
    };
    const auto* derived = contract.formulas.find(end.collection, end.name);
    if (derived == nullptr) return is_column(end.collection, end.name);
    return std::ranges::any_of(derived->inputs, [&](std::size_t index) {
        const auto& input = contract.formulas.inputs().at(index);
        return is_column(input.collection, input.member);
    });
}

bool shows_column(const Register& contract, const std::string& table,
                  const std::vector<std::string>& paths, const TableColumn& column) {
    return std::ranges::any_of(
        paths, [&](const std::string& path) { return leads_to(contract, table, path, column); });
}

bool certifies_column(const Register& contract, const Table& table, const TableColumn& column) {
    if (!table.certificate) return false;
    const auto& rows = table.certificate->rows;
    return shows_column(contract, table.name, table.certificate->shown, column) ||
           (rows && shows_column(contract, rows->table, rows->shown, column));
}

void remove_names(std::set<std::string>& names, const std::set<std::string>& others) {
    std::erase_if(names, [&](const std::string& name) { return others.contains(name); });
}

}  // namespace

Readers find_readers(const Register& contract, const TableColumn& column) {
    const auto& table = contract.table(column.collection);
    if (!table.column(column.name).has_private_part()) return {};
    Readers readers{table.is_for_owner() ? Audience::owner : Audience::role,
                    {"reads_" + table.name}};
    readers.has_named_organisations = !table.readers.empty();
    for (const auto& right : table.rights.reads)
        if (right.covers(column.name)) readers.roles.insert(right.roles.begin(), right.roles.end());
    for (const auto& view : contract.published_views)
        if (shows_column(contract, view.collection, view.columns, column))
            readers.views.insert(view.name);
    for (const auto& one : contract.tables)
        if (certifies_column(contract, one, column)) readers.certificates.insert(one.name);
    return readers;
}

Readers find_further_readers(const Register& contract, const TableColumn& from,
                             const TableColumn& to) {
    const auto before = find_readers(contract, from);
    if (before.audience == Audience::everyone) return {Audience::owner};
    auto further = find_readers(contract, to);
    if (further.audience <= before.audience) further.audience = Audience::owner;
    further.has_named_organisations &=
        before.audience == Audience::owner && from.collection != to.collection;
    remove_names(further.views, before.views);
    remove_names(further.certificates, before.certificates);
    // A role that reads the original only under a condition may get further values.
    const auto& rights = contract.table(to.collection).rights.reads;
    const auto opens_copy_only_with = [&](const std::string& role, const ColumnRight& original) {
        return std::ranges::all_of(rights, [&](const ColumnRight& right) {
            return !right.covers(to.name) || !right.is_held_with({role}) ||
                   (from.collection == to.collection && right.condition == original.condition);
        });
    };
    further.roles.erase("reads_" + from.collection);
    for (const auto& right : contract.table(from.collection).rights.reads)
        for (const auto& role : right.roles)
            if (right.covers(from.name) &&
                (right.where.empty() || opens_copy_only_with(role, right)))
                further.roles.erase(role);
    return further;
}

bool is_private_choice(const Table& table, const std::string& name) {
    constexpr std::int64_t kCodeLengthMax = 3;  // such as the letter of a ballot
    const auto& type = table.type_of(name);
    if (!type.is_private) return false;
    const auto& column = table.column(name);
    return !column.choices.empty() || !type.choices.empty() || type.is(kBooleanType) ||
           (type.is(kTextType) && read_limits(column.plain_schema()).second <= kCodeLengthMax);
}

bool tests_private_choice(const Register& contract, const std::string& table,
                          const Condition& condition) {
    if (condition.is_search()) return false;  // it compares only public columns
    const auto end = contract.follow_path(table, condition.column);
    return is_private_choice(contract.table(end.collection), end.name);
}

bool has_ballots(const Table& table) {
    const auto is_wallet = [&](const std::string& name) {
        return table.type_of(name).is(kWalletType);
    };
    const auto is_other_private = [&](const Column& column) {
        return column.has_private_part() && !is_private_choice(table, column.name);
    };
    return table.has_private() && !table.rights.reads.empty() &&
           std::ranges::any_of(table.key, is_wallet) &&
           std::ranges::none_of(table.columns, is_other_private);
}

}  // namespace registers
