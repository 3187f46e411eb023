// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "archive/bytes.hpp"
#include "statements/record.hpp"

namespace statements {

/// Says where the rows of a table go that do not fit into memory.
struct RowLimit {
    /// It gets private values, and is overwritten from its beginning.  Null: there is no limit.
    archive::Output* scratch = nullptr;
    std::size_t cells_max = 150'000;  // members and private values; these take about 40 MiB
};

/// Records by their keys.  Beyond the limit, only the key of a record stays in memory.
class Rows {
  public:
    explicit Rows(const RowLimit& limit);
    /// Returns an empty table that shares the limit with this one.
    [[nodiscard]] Rows make_sibling() const;

    /// Requires: no record has this key.
    void put(std::string key, Record record);
    std::optional<Record> take(const std::string& key);

    [[nodiscard]] bool empty() const { return rows_.empty(); }
    [[nodiscard]] std::size_t size() const { return rows_.size(); }
    /// Requires: there is a record.
    [[nodiscard]] std::string first_key() const { return rows_.begin()->first; }
    /// Visits the records in the order of their keys.  It can forget `Secret::was_visited`.
    void for_each(const std::function<void(const std::string&, const Record&)>& visit) const;

  private:
    struct Place {
        std::uint64_t offset = 0;
        std::size_t size = 0;
    };
    struct Row {
        std::unique_ptr<Record> record;  // null if it is in the scratch bytes
        Place place = {};
    };
    struct Space {
        RowLimit limit;
        std::size_t cells = 0;
        std::uint64_t end = 0;
        Place vacant = {};  // of the record that was taken last, whose next version usually fits
    };

    [[nodiscard]] Place write(const Record& record);
    [[nodiscard]] Record read(const Place& place) const;

    std::shared_ptr<Space> space_;
    std::map<std::string, Row> rows_;
};

}  // namespace statements
