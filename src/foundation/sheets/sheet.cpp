// SPDX-License-Identifier: Apache-2.0
#include "sheets/sheet.hpp"

#include "sheets/csv_reader.hpp"
#include "sheets/ods_reader.hpp"
#include "sheets/refusals.hpp"
#include "sheets/xlsx_reader.hpp"
#include "sheets/zip_file.hpp"
#include "text/input_limits.hpp"

namespace sheets {

static_assert(kFileBytesMax == text::kTableLimit.bytes);

namespace {

Sheet read_workbook(std::string_view bytes, const ReadOptions& options) {
    ZipReader zip{bytes};
    if (zip.contains("content.xml") || zip.contains("encrypted-package"))
        return read_ods(zip, options.sheet);
    if (zip.contains("_rels/.rels")) return read_xlsx(zip, options.sheet);
    if (zip.contains("Index/Document.iwa") || zip.contains("Index.zip"))
        refuse_format("a document of Apple Numbers or Pages");
    throw Refusal{"other_format", "This is a ZIP archive, but not a workbook. Unpack it, and "
                                  "import the table that it contains."};
}

Sheet read_any_format(std::string_view bytes, const ReadOptions& options) {
    using namespace std::string_view_literals;
    if (bytes.size() > kFileBytesMax) refuse_size(kFileBytesMax >> 20, "MiB");
    if (bytes.starts_with("PK\3\4") || bytes.starts_with("PK\5\6"))
        return read_workbook(bytes, options);
    if (bytes.starts_with("\xD0\xCF\x11\xE0")) {
        // An encrypted .xlsx file is a stream with this name in the container of .xls.
        if (bytes.contains("E\0n\0c\0r\0y\0p\0t\0e\0d\0P\0a\0c\0k\0a\0g\0e"sv)) refuse_encrypted();
        refuse_format("a file in the old format of Microsoft Office (.xls)");
    }
    if (bytes.starts_with("%PDF-")) refuse_format("a PDF document");
    for (const auto* start : {"\x89PNG", "\xFF\xD8\xFF", "GIF87a", "GIF89a"})
        if (bytes.starts_with(start)) refuse_format("a picture, not a spreadsheet");
    if (bytes.starts_with("\x1F\x8B"))
        throw Refusal{"other_format", "The file is compressed with gzip. Unpack it first."};
    return read_csv(bytes, options);
}

}  // namespace

std::expected<Sheet, Refusal> read_sheet(std::string_view bytes, const ReadOptions& options) {
    try {
        auto sheet = read_any_format(bytes, options);
        if (!sheet.rows.empty()) return sheet;
        return std::unexpected{
            Refusal{"empty", "The file is empty. Its first row must name the columns."}};
    } catch (const Refusal& refusal) {
        return std::unexpected{refusal};
    }
}

}  // namespace sheets
