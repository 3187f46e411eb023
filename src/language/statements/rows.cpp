// SPDX-License-Identifier: Apache-2.0
#include "statements/rows.hpp"

#include <utility>

#include "base/loose_json.hpp"
#include "statements/packed_record.hpp"

namespace statements {

namespace {

std::size_t count_cells(const Record& record) {
    const auto copies = 1 + record.signing.seen.size() + (record.signing.last.is_null() ? 0 : 1) +
                        (record.unjoined ? 1 : 0);
    return 1 + (copies * base::loose::members_or_none(record.members).size()) +
           record.secrets.size();
}

}  // namespace

Rows::Rows(const RowLimit& limit) : space_{std::make_shared<Space>(Space{limit})} {}

Rows Rows::make_sibling() const {
    Rows sibling{space_->limit};
    sibling.space_ = space_;
    return sibling;
}

void Rows::put(std::string key, Record record) {
    auto& row = rows_[std::move(key)];
    const auto cells = space_->cells + count_cells(record);
    if (space_->limit.scratch != nullptr && cells > space_->limit.cells_max) {
        row.place = write(record);
    } else {
        row.record = std::make_unique<Record>(std::move(record));
        space_->cells = cells;
    }
}

std::optional<Record> Rows::take(const std::string& key) {
    const auto node = rows_.extract(key);
    if (!node) return std::nullopt;
    auto& [record, place] = node.mapped();
    if (record == nullptr) {
        space_->vacant = place;
        return read(place);
    }
    space_->cells -= count_cells(*record);
    return std::move(*record);
}

void Rows::for_each(const std::function<void(const std::string&, const Record&)>& visit) const {
    for (const auto& [key, row] : rows_) {
        if (row.record != nullptr)
            visit(key, *row.record);
        else
            visit(key, read(row.place));
    }
}

Rows::Place Rows::write(const Record& record) {
    auto bytes = pack_record(record);
    auto place = std::exchange(space_->vacant, {});
    if (place.size < bytes.size()) {
        bytes.resize(bytes.size() * 9 / 8);  // The next version can be a little longer.
        place = {space_->end, bytes.size()};
        space_->end += bytes.size();
    }
    space_->limit.scratch->write(place.offset, bytes);
    return place;
}

Record Rows::read(const Place& place) const {
    return unpack_record(space_->limit.scratch->read(place.offset, place.size));
}

}  // namespace statements
