// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

#include "base/json.hpp"
#include "tables/exports/scratch_bytes.hpp"

namespace tables {

/// The rows of an export in ScratchBytes.  Each takes 16 bytes of memory, whatever its size.
class ScratchRows {
  public:
    ScratchRows() = default;
    explicit ScratchRows(const base::Json::Array& rows);

    [[nodiscard]] std::size_t size() const { return places_.size(); }
    /// Returns the size as JSON of all rows that it was given.
    [[nodiscard]] std::uint64_t count_bytes() const { return bytes_->size(); }
    /// Throws RefusedError if the row is nested too deeply, and as ScratchBytes does.
    [[nodiscard]] base::Json read(std::size_t index) const;

    void add(const base::Json& row);
    void replace(std::size_t index, const base::Json& row);
    /// `order` has the present indexes of the rows.
    void reorder(const std::vector<std::size_t>& order);

  private:
    struct Place {
        std::uint64_t offset = 0;
        std::size_t size = 0;
    };

    std::unique_ptr<ScratchBytes> bytes_ = std::make_unique<ScratchBytes>();
    std::vector<Place> places_;
};

}  // namespace tables
