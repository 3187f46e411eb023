// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace oisc {

/// Lists the traces that depend on the value of each cell.  Finding those of one cell takes the
/// same time no matter how many traces there are and on how many other cells they depend.
class Dependents {
  public:
    explicit Dependents(std::size_t cells) : first_((cells / kCellsOfList) + 1) {}

    void add(std::int64_t cell, std::uint16_t trace) {
        auto& first = list_of(cell);
        pairs_.push_back({first, static_cast<std::uint32_t>(cell), trace});
        first = static_cast<std::uint32_t>(pairs_.size());
    }
    /// Removes the list of a cell and calls `on_trace` with each of its traces.  Returns the number
    /// of entries that were checked.
    template <class OnTrace>
    std::int64_t remove(std::int64_t cell, const OnTrace& on_trace) {
        std::int64_t steps = 0;
        for (auto* next = &list_of(cell); *next != 0; ++steps) {
            Pair& pair = pairs_[*next - 1];
            if (pair.cell == cell) {
                on_trace(pair.trace);
                *next = pair.next;
            } else {
                next = &pair.next;
            }
        }
        return steps;
    }
    void clear() {
        pairs_.clear();
        std::ranges::fill(first_, 0U);
    }

  private:
    struct Pair {
        std::uint32_t next;  // 1 + index of the next pair in the list, or 0
        std::uint32_t cell;
        std::uint16_t trace;
    };
    // Eight neighbouring cells share a list.  A separate list for each cell would need a larger
    // table, and preparing it would take more time than it saves.
    static constexpr std::size_t kCellsOfList = 8;

    std::uint32_t& list_of(std::int64_t cell) {
        return first_[static_cast<std::size_t>(cell) / kCellsOfList];
    }

    std::vector<std::uint32_t> first_;  // 1 + index of the first pair in the list, or 0
    std::vector<Pair> pairs_;
};

}  // namespace oisc
