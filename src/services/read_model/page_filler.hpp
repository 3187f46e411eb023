// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <charconv>
#include <optional>
#include <string>

#include "api/records/queries.hpp"
#include "base/base64url.hpp"
#include "read_model/sqlite.hpp"

namespace read_model {

/// A page ends early when its records have this many bytes.
inline constexpr std::size_t kPageBytesMax = 2 << 20;

struct Cursor {
    std::string sort_key;
    std::int64_t record = 0;
    auto operator<=>(const Cursor&) const = default;
};

inline std::string write_cursor(const Cursor& cursor) {
    return std::to_string(cursor.record) + '.' + base::base64url(cursor.sort_key);
}

inline std::optional<Cursor> parse_cursor(std::string_view text) {
    const auto dot = text.find('.');
    if (dot == text.npos) return std::nullopt;
    auto sort_key = base::base64url_decode(text.substr(dot + 1));
    std::int64_t record = -1;
    std::from_chars(text.data(), text.data() + dot, record);
    if (!sort_key || record < 0) return std::nullopt;
    return Cursor{std::move(*sort_key), record};
}

/// Receives records in order, and keeps those of the page.
class PageFiller {
  public:
    PageFiller(Database& database, std::int64_t offset, std::int64_t limit)
        : database_{database}, offset_{offset}, limit_{limit} {}

    /// Returns false when the page is complete.
    bool add(std::int64_t record, std::string_view sort_key) {
        if (offset_-- > 0) return true;
        if (std::ssize(page_.rows) == limit_ || bytes_ >= kPageBytesMax) {
            page_.next = write_cursor(last_);
            return false;
        }
        auto row =
            database_.query("SELECT key, value, height FROM latest WHERE record = ?", {record});
        if (!row.next()) throw DamagedFile{"a record is missing"};
        page_.rows.push_back({row.text(0), row.text(1), {row.integer(2)}});
        bytes_ += row.view(1).size();
        last_ = {std::string{sort_key}, record};
        return true;
    }
    api::RecordPage take() { return std::move(page_); }

  private:
    Database& database_;
    std::int64_t offset_;
    std::int64_t limit_;
    std::size_t bytes_ = 0;
    Cursor last_;
    api::RecordPage page_;
};

}  // namespace read_model
