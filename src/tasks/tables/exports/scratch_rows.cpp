// SPDX-License-Identifier: Apache-2.0
#include "tables/exports/scratch_rows.hpp"

#include <utility>

#include "client/errors.hpp"

namespace tables {

ScratchRows::ScratchRows(const base::Json::Array& rows) {
    for (const auto& row : rows) add(row);
}

base::Json ScratchRows::read(std::size_t index) const {
    const auto [offset, count] = places_.at(index);
    auto row = base::parse_json(bytes_->read(offset, count));
    if (!row) throw client::RefusedError{base::Refusal{row.fault(), "a row of the export"}};
    return std::move(*row);
}

void ScratchRows::add(const base::Json& row) {
    places_.emplace_back();
    replace(places_.size() - 1, row);
}

void ScratchRows::replace(std::size_t index, const base::Json& row) {
    const auto text = base::write_json(row);
    places_.at(index) = {bytes_->size(), text.size()};
    bytes_->write(bytes_->size(), text);
}

void ScratchRows::reorder(const std::vector<std::size_t>& order) {
    std::vector<Place> places;
    places.reserve(order.size());
    for (const auto index : order) places.push_back(places_.at(index));
    places_ = std::move(places);
}

}  // namespace tables
