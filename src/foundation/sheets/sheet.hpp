// SPDX-License-Identifier: Apache-2.0
// Reads one sheet of a CSV, .xlsx or .ods file.  It knows nothing of headers or of the meaning of
// cells.  Any thread may call it.
#pragma once
#include <cstddef>
#include <cstdint>
#include <expected>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sheets/references.hpp"
#include "sheets/rows.hpp"

namespace sheets {

inline constexpr std::size_t kFileBytesMax = 32 << 20;
inline constexpr std::size_t kRowsMax = 100'000;      // with data; the caller checks this one
inline constexpr std::size_t kOtherRowsMax = 10'000;  // further rows for titles and headers
inline constexpr std::size_t kColumnsMax = 256;

enum class Format : std::uint8_t { csv, xlsx, ods };

/// What the user has chosen.  An option that does not apply to the format is ignored.
struct ReadOptions {
    std::string encoding{};  // any name that ICU knows, or that of an `EncodingChoice`
    std::string sheet{};     // its name, or else its position from 1
    char separator = 0;
};

enum class Certainty : std::uint8_t {
    certain,  // ASCII, Unicode, a workbook, or the user's choice
    western,  // Windows-1252 gives plausible text, and no encoding gives more plausible text
    guess,    // nothing may be saved until the user has chosen
};

struct EncodingChoice {
    std::string name;                   // for `ReadOptions`, such as Windows-1250
    std::string description;            // such as "Central European"
    std::vector<std::string> examples;  // up to 5 cells, the same ones in each choice
};

struct SheetChoice {
    std::string name;
    bool is_hidden = false;
    std::vector<std::string> first_row;  // up to 8 cells, each cut to 100 bytes
};

/// The formula of a cell as the file has it: `C2+365` in .xlsx, and `of:=[.C2]+365` in .ods.
struct CellFormula {
    int row = 0;
    std::string text;            // cut to kFormulaBytesMax
    std::vector<int> rows = {};  // `row`, and those below it that have a copy of the formula
};
inline constexpr std::size_t kFormulaBytesMax = 1'000;
inline constexpr std::size_t kColumnFormulasMax = 64;

/// A table of Excel, or a named database range of LibreOffice.
struct DeclaredTable {
    std::string name;
    CellRange range;  // with the header and the row of totals
    bool has_header = true;
    bool has_totals = false;
};
inline constexpr std::size_t kDeclaredTablesMax = 32;  // of a sheet; further ones are ignored

/// What a workbook has beside the values and the formulas of its cells.
enum class Extra : std::uint8_t { comment, link, drawing, validation, conditional_format };
inline constexpr std::size_t kExtraPlacesMax = 5;

struct ExtraPlaces {
    std::int64_t count = 0;
    std::vector<CellRange> first{};  // up to kExtraPlacesMax; a drawing has none

    void add(const std::optional<CellRange>& place) {
        ++count;
        if (place && first.size() < kExtraPlacesMax) first.push_back(*place);
    }
};

struct DropDown {
    std::uint64_t last_row = 0;
    std::string source{};  // for DropDownReader; empty if it exceeds kListSourceBytesMax
    std::uint64_t first_row = 0;
};
inline constexpr std::size_t kListSourceBytesMax = 8'000;
inline constexpr std::size_t kColumnDropDownsMax = 16;

/// A link beyond these limits is an `Extra`.  So is one to a place in the workbook.
inline constexpr std::size_t kLinksMax = 100'000;
inline constexpr std::size_t kLinkBytesMax = 2'000;
inline constexpr std::size_t kAllLinksBytesMax = 16 << 20;

/// An export defines this name, which spreadsheet programs keep.
inline constexpr const char* kMarksName = "jotchain_marks";

struct Sheet {
    Format format = Format::csv;
    Rows rows;  // at least one

    // Only for CSV:
    char separator = ',';
    bool has_spaced_rows = false;  // the first separator of a row has a space after it
    std::string encoding;          // in which `rows` was read
    Certainty encoding_certainty = Certainty::certain;
    /// Empty if the encoding is certain.  The first one is `encoding`.  No two give the same text.
    std::vector<EncodingChoice> encodings;
    /// The row and column of each cell that follows the first `, ` of its row, if neither that cell
    /// nor the one before has quotes.  A row whose first separator has a space is left out. Sorted.
    std::vector<std::pair<int, std::size_t>> spaced_cells;

    // Only for workbooks:
    std::string name;                 // of the sheet that was read
    std::vector<SheetChoice> sheets;  // all that have a value
    /// Several visible sheets have values, and none was chosen.  `rows` is from the first of them
    /// that can be read.
    bool is_sheet_guess = false;
    std::vector<std::size_t> hidden_columns;  // from 0; their cells are in `rows`
    /// The rows that got a value from a merged cell which begins above them.
    std::vector<int> merged_rows;
    /// It is an export in which each missing value has a mark, so an empty cell means no value.
    bool has_marks = false;
    std::vector<DeclaredTable> tables;
    /// The first kColumnFormulasMax different ones of each column.
    std::map<std::size_t, std::vector<CellFormula>> formulas;
    std::map<Extra, ExtraPlaces> extras;
    /// The different ones of each column.  Beyond kColumnDropDownsMax, the last has no source.
    std::map<std::size_t, std::vector<DropDown>> drop_downs;
    std::map<std::pair<int, std::size_t>, std::string> links;  // addresses, by row and column
    std::size_t link_columns = 0;  // that a caller has inserted into `rows` for these
};

struct Refusal {
    /// too_large, empty, damaged, encrypted, other_format, quotes, encoding or sheet
    std::string code;
    std::string message;  // for the user: the cause and the fix
};

/// Recognises the format by the content.  Time and memory are linear in the unpacked size.
std::expected<Sheet, Refusal> read_sheet(std::string_view bytes, const ReadOptions& options = {});

}  // namespace sheets
