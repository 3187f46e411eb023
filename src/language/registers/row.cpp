// SPDX-License-Identifier: Apache-2.0
#include "registers/row.hpp"

#include <algorithm>
#include <utility>

#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "contract/file_schema.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

/// Returns the first column whose name is not less.
auto find_column_place(auto& columns, std::string_view name) {
    return std::ranges::lower_bound(columns, name, std::less<>{}, &Row::Column::name);
}

bool has_own_columns(const Json& record) {
    return record.members() != nullptr && record.find(contract::kFileRootMember) == nullptr &&
           !Missing::from_marker(record);
}

Cell open_or_withhold(const Row::OpenDigest& open, const std::string& digest) {
    return open ? open(digest) : std::unexpected{Cause::withheld};
}

}  // namespace

Row::Row(const Json& stored, const CellStates& states, const OpenDigest& open) {
    if (has_own_columns(stored)) {
        stored_.reserve(stored.members()->size());
        for (const auto& [name, member] : *stored.members()) add_stored(name, member, open);
        apply(states);
        return;
    }
    add_stored(kOnlyColumn, stored, open);
    has_members_ = stored_[0].cell && has_own_columns(*stored_[0].cell);
    if (!has_members_) return;
    // The whole record is one private object.
    const auto opened = std::exchange(stored_, {});
    for (const auto& [name, member] : *opened[0].cell->members())
        stored_.push_back({name, member, true});
}

void Row::add_stored(const std::string& name, const Json& stored, const OpenDigest& open) {
    auto& added = stored_.emplace_back(Column{name});
    if (const auto* digest = contract::digest_in(stored)) {
        added.is_private = true;
        added.cell = open_or_withhold(open, *digest);
        return;
    }
    added.cell = read_marked_cell(contract::reveal(stored, [&](const std::string& digest) {
        added.is_private = true;
        return write_marked_cell(open_or_withhold(open, digest));
    }));
}

void Row::apply(const CellStates& states) {
    const auto find_or_add = [this](const std::string& name) -> Column& {
        const auto place = find_column_place(stored_, name);
        return place != stored_.end() && place->name == name ? *place
                                                             : *stored_.insert(place, {name});
    };
    for (const auto& name : states.emptied) find_or_add(name).cell = Json{};
    for (const auto& [name, cause] : states.missing) {
        auto& gap = find_or_add(name);
        if (!gap.is_private && gap.cell && (gap.cell->is_null() || is_cleared(*gap.cell)))
            gap.cell = std::unexpected{cause};
        else
            gap.is_erased_in_part = cause == Cause::erased;
    }
}

void Row::add_derived(const Json& results) {
    for (const auto& [name, item] : loose::members_or_none(results))
        derived_.push_back({name, read_derived_cell(item)});
}

const Row::Column& Row::column(std::string_view name) const {
    for (const auto* columns : {&derived_, &stored_})
        if (const auto place = find_column_place(*columns, name);
            place != columns->end() && place->name == name)
            return *place;
    static const Column kNone;
    return kNone;
}

const Json& Row::value(std::string_view name) const {
    static const Json kNull;
    const auto& cell = column(name).cell;
    return cell ? *cell : kNull;
}

std::string Row::text(std::string_view name) const {
    const auto* found = value(name).string();
    return found != nullptr ? *found : "";
}

std::optional<Cause> Row::find_cause(std::string_view name) const {
    const auto& found = column(name);
    if (!found.cell) return found.cell.error().cause;
    return found.is_erased_in_part ? std::optional{Cause::erased} : std::nullopt;
}

Json Row::to_record() const {
    if (!has_members_) return write_marked_cell(stored_[0].cell);
    Json::Object members;
    members.reserve(stored_.size());
    for (const auto& one : stored_)
        if (one.cell || one.cell.error().cause != Cause::not_converted)
            members.push_back({one.name, write_marked_cell(one.cell)});
    return Json::object_of(std::move(members)).value();
}

Json Row::describe() const {
    auto record = describe_markers(to_record());
    for (const auto& one : derived_)
        if (has_members_ && (!one.cell || !one.cell->is_null()))
            record.set(one.name, write_marked_cell(one.cell));
    return record;
}

}  // namespace registers
