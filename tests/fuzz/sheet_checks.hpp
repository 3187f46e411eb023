// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>

#include "base/json.hpp"
#include "fuzz.hpp"
#include "sheets/sheet.hpp"

/// Reads a file, and checks what `sheets::read_sheet` promises for any input.
inline std::optional<sheets::Sheet> read_checked_sheet(std::string_view bytes) {
    const auto is_text = [](std::string_view text) {
        return base::is_utf8(text) && !text.contains('\0');
    };
    auto sheet = sheets::read_sheet(bytes);
    if (!sheet) {
        CHECK(!sheet.error().code.empty() && is_text(sheet.error().message));
        return std::nullopt;
    }
    CHECK(!sheet->rows.empty() && is_text(sheet->name));
    for (std::size_t index = 0; index < sheet->rows.size(); ++index) {
        const auto row = sheet->rows[index];
        CHECK(row.number() > (index == 0 ? 0 : sheet->rows[index - 1].number()));
        const auto size = row.to_texts().size();
        CHECK(size <= row.size() && size <= sheets::kColumnsMax && !row[size - 1].shown.empty());
        for (std::size_t column = 0; column < size; ++column)
            CHECK(is_text(row[column].shown) && is_text(row[column].value));
    }
    return std::move(*sheet);
}
