// SPDX-License-Identifier: Apache-2.0
#include "sheets/xlsx_writer.hpp"

#include <fmt/core.h>
#include <algorithm>
#include <cstdint>
#include <vector>

#include "sheets/xlsx_parts.hpp"
#include "sheets/zip_file.hpp"

namespace sheets {

namespace {

constexpr std::size_t kExcelRowsMax = 1 << 20;
constexpr std::size_t kExcelColumnsMax = 1 << 14;
constexpr std::size_t kExcelCellUnitsMax = 32'767;  // of UTF-16
constexpr std::int64_t kExcelIntegerMax = 999'999'999'999'999;

constexpr std::string_view kOpenXml = "http://schemas.openxmlformats.org/";
constexpr std::string_view kXmlDeclaration =
    R"(<?xml version="1.0" encoding="UTF-8" standalone="yes"?>)";

constexpr std::string_view kContentTypesPart =
    R"(<Types xmlns="{0}package/2006/content-types"><Default Extension="rels" )"
    R"(ContentType="application/vnd.openxmlformats-package.relationships+xml"/>)"
    R"(<Default Extension="xml" ContentType="application/xml"/>)"
    R"(<Override PartName="/xl/workbook.xml" ContentType="{1}sheet.main+xml"/>)"
    R"(<Override PartName="/xl/worksheets/sheet1.xml" ContentType="{1}worksheet+xml"/>)"
    R"(<Override PartName="/xl/styles.xml" ContentType="{1}styles+xml"/></Types>)";

constexpr std::string_view kWorkbookPart =
    R"(<workbook xmlns="{0}spreadsheetml/2006/main" )"
    R"(xmlns:r="{0}officeDocument/2006/relationships"><bookViews><workbookView/></bookViews>)"
    R"(<sheets><sheet name="{1}" sheetId="1" r:id="worksheet"/></sheets></workbook>)";

/// The styles are 1 for text, 2 for integers and 3 for the header.  Those of NumberColumn follow.
constexpr std::string_view kStylesPart =
    R"(<styleSheet xmlns="{}spreadsheetml/2006/main">{}<fonts count="2">)"
    R"(<font><sz val="11"/><name val="Calibri"/></font>)"
    R"(<font><b/><sz val="11"/><name val="Calibri"/></font></fonts>)"
    R"(<fills count="2"><fill><patternFill patternType="none"/></fill>)"
    R"(<fill><patternFill patternType="gray125"/></fill></fills>)"
    R"(<borders count="1"><border><left/><right/><top/><bottom/><diagonal/></border></borders>)"
    R"(<cellStyleXfs count="1"><xf numFmtId="0" fontId="0" fillId="0" borderId="0"/>)"
    R"(</cellStyleXfs><cellXfs count="{}"><xf numFmtId="0" fontId="0" xfId="0"/>)"
    R"(<xf numFmtId="49" fontId="0" xfId="0" applyNumberFormat="1"/>)"
    R"(<xf numFmtId="1" fontId="0" xfId="0" applyNumberFormat="1"/>)"
    R"(<xf numFmtId="49" fontId="1" xfId="0" applyNumberFormat="1" applyFont="1"/>{}</cellXfs>)"
    R"(<cellStyles count="1"><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles>)"
    R"(</styleSheet>)";

constexpr std::string_view kSheetStart =
    R"(<worksheet xmlns="{}spreadsheetml/2006/main"><sheetViews><sheetView workbookViewId="0">)"
    R"(<pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/>)"
    R"(</sheetView></sheetViews>)";

/// Each link is a type and a part.  The type is also its id.
std::string write_xlsx_links(const std::vector<std::pair<const char*, const char*>>& links) {
    auto xml = fmt::format(R"(<Relationships xmlns="{}package/2006/relationships">)", kOpenXml);
    for (const auto& [type, part] : links)
        xml += fmt::format(R"(<Relationship Id="{1}" )"
                           R"(Type="{0}officeDocument/2006/relationships/{1}" Target="{2}"/>)",
                           kOpenXml, type, part);
    return xml + "</Relationships>";
}

void append_xlsx_text(std::string& xml, std::string_view text) {
    for (; !text.empty(); text.remove_prefix(1)) {
        const auto c = static_cast<unsigned char>(text.front());
        if (c == '<' || c == '>' || c == '&' || c == '\r') {
            xml += fmt::format("&#{};", int{c});
        } else if ((c < ' ' && c != '\t' && c != '\n') || starts_with_xlsx_escape(text)) {
            xml += fmt::format("_x{:04X}_", int{c});
        } else if (text.starts_with("\xEF\xBF\xBE") || text.starts_with("\xEF\xBF\xBF")) {
            xml += text[2] == '\xBE' ? "_xFFFE_" : "_xFFFF_";  // XML forbids these two
            text.remove_prefix(2);
        } else {
            xml += text.front();
        }
    }
}

std::string write_column_letters(std::size_t column) {
    return (column < 26 ? "" : write_column_letters(column / 26 - 1)) +
           static_cast<char>('A' + column % 26);
}

/// Excel allows 31 characters, and refuses some.  The names of collections are ASCII.
std::string make_sheet_name(std::string_view wanted) {
    std::string name{wanted.substr(0, 31)};
    for (char& c : name)
        if (c < ' ' || c > '~' || std::string_view{R"([]:*?/\'"<>&)"}.contains(c)) c = '-';
    // Excel keeps the name History for itself.
    return name.empty() || name == "history" || name == "History" ? "Sheet1" : name;
}

class XlsxSheetWriter {
  public:
    explicit XlsxSheetWriter(const std::vector<NumberColumn>& numbers) {
        for (const auto& column : numbers) {
            columns_.emplace_back();
            if (column.format.empty()) continue;
            if (std::ranges::count(formats_, column.format) == 0) formats_.push_back(column.format);
            columns_.back().style =
                kFixedStyles + (std::ranges::find(formats_, column.format) - formats_.begin());
            columns_.back().numbers = &column;
        }
    }

    [[nodiscard]] std::string write_styles() const {
        constexpr int kFirstCustomFormat = 164;
        std::string formats;
        std::string styles;
        for (int id = kFirstCustomFormat; const auto& format : formats_) {
            formats += fmt::format(R"(<numFmt numFmtId="{}" formatCode="{}"/>)", id, format);
            styles += fmt::format(
                R"(<xf numFmtId="{}" fontId="0" xfId="0" applyNumberFormat="1"/>)", id++);
        }
        if (!formats.empty())
            formats = fmt::format(R"(<numFmts count="{}">{}</numFmts>)", formats_.size(), formats);
        return fmt::format(kStylesPart, kOpenXml, formats, kFixedStyles + std::ssize(formats_),
                           styles);
    }

    /// Returns false if the cell is too long.
    bool add_cell(std::size_t row, std::size_t column, const base::Json& value) {
        if (column >= columns_.size()) columns_.resize(column + 1);
        const auto text = value.string() ? *value.string() : base::write_json(value);
        if (value.is_null() || text.empty()) return true;
        const auto pairs = std::ranges::count_if(text, [](unsigned char c) { return c >= 0xF0; });
        const auto units = base::code_points(text) + static_cast<std::size_t>(pairs);
        if (units > kExcelCellUnitsMax) return false;
        columns_[column].width = std::max(columns_[column].width, units);
        cells_ += "<c r=\"" + write_column_letters(column) + std::to_string(row + 1);
        if (const auto* numbers = columns_[column].numbers; numbers != nullptr && row > 0)
            if (const auto number = numbers->to_number(text)) {
                cells_ += fmt::format(R"(" s="{}"><v>{}</v></c>)", columns_[column].style, *number);
                return true;
            }
        if (const auto* truth = value.boolean()) {
            if (columns_[column].numbers == nullptr) columns_[column].style = 0;
            cells_ += fmt::format(R"(" s="0" t="b"><v>{:d}</v></c>)", *truth);
            return true;
        }
        const auto* integer = value.integer();
        if (integer && *integer >= -kExcelIntegerMax && *integer <= kExcelIntegerMax) {
            if (columns_[column].numbers == nullptr) columns_[column].style = 2;
            cells_ += R"(" s="2"><v>)" + text + "</v></c>";
            return true;
        }
        cells_ += row == 0 ? R"(" s="3")" : R"(" s="1")";
        cells_ += R"( t="inlineStr"><is><t xml:space="preserve">)";
        append_xlsx_text(cells_, text);
        cells_ += "</t></is></c>";
        return true;
    }
    void begin_row(std::size_t row) { cells_ += fmt::format(R"(<row r="{}">)", row + 1); }
    void end_row() { cells_ += "</row>"; }

    /// The columns have styles too, so that an id stays text if the user types it into a new row.
    std::string finish() && {
        std::string columns;
        for (std::size_t i = 0; i < columns_.size(); ++i)
            columns += fmt::format(
                R"(<col min="{0}" max="{0}" width="{1}" style="{2}" customWidth="1"/>)", i + 1,
                std::clamp<std::size_t>(columns_[i].width + 3, 10, 50), columns_[i].style);
        if (!columns.empty()) columns = "<cols>" + columns + "</cols>";
        cells_.insert(0, fmt::format(kSheetStart, kOpenXml) + columns + "<sheetData>");
        return std::move(cells_) + "</sheetData></worksheet>";
    }

  private:
    struct Column {
        std::size_t width = 0;
        std::ptrdiff_t style = 1;
        const NumberColumn* numbers = nullptr;
    };
    static constexpr std::ptrdiff_t kFixedStyles = 4;
    std::vector<std::string> formats_;
    std::vector<Column> columns_;
    std::string cells_;
};

std::unexpected<std::string> refuse_for_excel(const std::string& what, std::size_t limit) {
    return std::unexpected{
        fmt::format("{}; the limit of Excel is {}. Export less, or export CSV.", what, limit)};
}

}  // namespace

std::expected<std::string, std::string> write_xlsx(std::string_view sheet_name,
                                                   const base::Json::Array& rows,
                                                   const std::vector<NumberColumn>& columns) {
    if (rows.size() > kExcelRowsMax)
        return refuse_for_excel(fmt::format("The table has {} rows", rows.size()), kExcelRowsMax);
    XlsxSheetWriter sheet{columns};
    for (std::size_t row = 0; row < rows.size(); ++row) {
        const auto* cells = rows[row].array();
        if (cells == nullptr)
            return std::unexpected{fmt::format("Row {} is not an array of cells.", row + 1)};
        if (cells->size() > kExcelColumnsMax)
            return refuse_for_excel(fmt::format("Row {} has {} columns", row + 1, cells->size()),
                                    kExcelColumnsMax);
        sheet.begin_row(row);
        for (std::size_t column = 0; column < cells->size(); ++column)
            if (!sheet.add_cell(row, column, (*cells)[column]))
                return refuse_for_excel(fmt::format("Cell {}{} has too many characters",
                                                    write_column_letters(column), row + 1),
                                        kExcelCellUnitsMax);
        sheet.end_row();
    }
    std::vector<std::pair<std::string, std::string>> parts{
        {"[Content_Types].xml",
         fmt::format(kContentTypesPart, kOpenXml,
                     "application/vnd.openxmlformats-officedocument.spreadsheetml.")},
        {"_rels/.rels", write_xlsx_links({{"officeDocument", "xl/workbook.xml"}})},
        {"xl/workbook.xml", fmt::format(kWorkbookPart, kOpenXml, make_sheet_name(sheet_name))},
        {"xl/_rels/workbook.xml.rels",
         write_xlsx_links({{"worksheet", "worksheets/sheet1.xml"}, {"styles", "styles.xml"}})},
        {"xl/styles.xml", sheet.write_styles()}};
    parts.emplace_back("xl/worksheets/sheet1.xml", std::move(sheet).finish());
    for (auto& part : parts) part.second.insert(0, kXmlDeclaration);
    return write_zip(parts);
}

}  // namespace sheets
