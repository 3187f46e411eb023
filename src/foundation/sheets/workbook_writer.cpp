// SPDX-License-Identifier: Apache-2.0
#include "sheets/workbook_writer.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <utility>

#include "sheets/references.hpp"
#include "sheets/sheet.hpp"
#include "sheets/xlsx_parts.hpp"

namespace sheets {

namespace {

constexpr std::int64_t kExcelIntegerMax = 999'999'999'999'999;
constexpr std::size_t kFixedStyles = std::to_underlying(CellStyle::lines) + 1;

constexpr std::string_view kOpenXml = "http://schemas.openxmlformats.org/";
constexpr std::string_view kXmlDeclaration =
    R"(<?xml version="1.0" encoding="UTF-8" standalone="yes"?>)";

constexpr std::string_view kSpreadsheetType =
    "application/vnd.openxmlformats-officedocument.spreadsheetml.";

constexpr std::string_view kContentTypesPart =
    R"(<Types xmlns="{0}package/2006/content-types"><Default Extension="rels" )"
    R"(ContentType="application/vnd.openxmlformats-package.relationships+xml"/>)"
    R"(<Default Extension="xml" ContentType="application/xml"/>)"
    R"(<Override PartName="/xl/workbook.xml" ContentType="{1}sheet.main+xml"/>{2})"
    R"(<Override PartName="/xl/styles.xml" ContentType="{1}styles+xml"/></Types>)";

constexpr std::string_view kWorkbookPart =
    R"(<workbook xmlns="{0}spreadsheetml/2006/main" )"
    R"(xmlns:r="{0}officeDocument/2006/relationships"><bookViews><workbookView/></bookViews>)"
    R"(<sheets>{1}</sheets>{2}</workbook>)";

constexpr std::string_view kLinksPart =
    R"(<Relationships xmlns="{}package/2006/relationships">{}</Relationships>)";

/// The styles are those of CellStyle.  Those of NumberColumn follow.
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
    R"(<xf numFmtId="49" fontId="1" xfId="0" applyNumberFormat="1" applyFont="1"/>)"
    R"(<xf numFmtId="49" fontId="0" xfId="0" applyNumberFormat="1" applyAlignment="1">)"
    R"(<alignment vertical="top" wrapText="1"/></xf>{}</cellXfs>)"
    R"(<cellStyles count="1"><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles>)"
    R"(</styleSheet>)";

constexpr std::string_view kSheetStart =
    R"(<worksheet xmlns="{}spreadsheetml/2006/main"><sheetViews><sheetView workbookViewId="0">)"
    R"(<pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/>)"
    R"(</sheetView></sheetViews>)";

std::string write_xlsx_link(std::string_view id, std::string_view type, std::string_view part) {
    return fmt::format(
        R"(<Relationship Id="{}" Type="{}officeDocument/2006/relationships/{}" Target="{}"/>)", id,
        kOpenXml, type, part);
}

void append_xlsx_text(std::string& xml, std::string_view text) {
    const auto is_plain = [](unsigned char c) {
        return c >= ' ' && c != '<' && c != '>' && c != '&' && c != '_' && c != 0xEF;
    };
    for (; !text.empty(); text.remove_prefix(1)) {
        const auto plain = text.substr(
            0, static_cast<std::size_t>(std::ranges::find_if_not(text, is_plain) - text.begin()));
        xml += plain;
        text.remove_prefix(plain.size());
        if (text.empty()) return;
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

std::string name_sheet_part(std::size_t number) {
    return fmt::format("worksheets/sheet{}.xml", number);
}

}  // namespace

CellStyle choose_cell_style(const base::Json& value) {
    if (value.boolean() != nullptr) return CellStyle::general;
    const auto* integer = value.integer();
    return integer != nullptr && *integer >= -kExcelIntegerMax && *integer <= kExcelIntegerMax
               ? CellStyle::integer
               : CellStyle::text;
}

std::string name_cell(std::size_t row, std::size_t column) {
    return write_address(row + 1, column);
}

void WorkbookWriter::begin_sheet(SheetPlan plan) {
    plan_ = std::move(plan);
    open_sheet();
}

/// The columns have styles too, so that an id stays text if the user types it into a new row.
void WorkbookWriter::open_sheet() {
    sheets_.push_back({find_free_name(), plan_.rank, sheets_.size() + 1});
    sink_.begin_part("xl/" + name_sheet_part(sheets_.size()), sheets_.back().name);
    std::string columns;
    for (std::size_t number = 1; const auto& column : plan_.columns)
        columns +=
            fmt::format(R"(<col min="{0}" max="{0}" width="{1}" style="{2}" customWidth="1"/>)",
                        number++, column.width, find_style(column));
    if (!columns.empty()) columns = "<cols>" + columns + "</cols>";
    sink_.write(std::string{kXmlDeclaration} + fmt::format(kSheetStart, kOpenXml) + columns +
                "<sheetData>");
    row_ = 0;
    add_row(plan_.header);
}

/// Excel keeps the name History for itself.
std::string WorkbookWriter::find_free_name() const {
    auto name = plan_.name;
    for (int number = 2; name == "history" || name == "History" ||
                         std::ranges::contains(sheets_, name, &WrittenSheet::name);)
        name = fmt::format("{} ({})", plan_.name, number++);
    return name;
}

std::size_t WorkbookWriter::find_style(const SheetColumn& column) {
    const auto& format = column.numbers.format;
    if (format.empty()) return std::to_underlying(column.style);
    const auto index =
        static_cast<std::size_t>(std::ranges::find(formats_, format) - formats_.begin());
    if (index == formats_.size()) formats_.push_back(format);
    return kFixedStyles + index;
}

void WorkbookWriter::add_row(std::span<const base::Json> cells) {
    if (row_ == kExcelRowsMax) {
        end_sheet();
        open_sheet();
    }
    xml_.assign("<row r=\"").append(std::to_string(row_ + 1)).append("\">");
    for (std::size_t column = 0; column < cells.size(); ++column) add_cell(column, cells[column]);
    sink_.write(xml_ += "</row>");
    ++row_;
}

void WorkbookWriter::add_cell(std::size_t column, const base::Json& value) {
    if (value.is_null()) return;
    const auto json = value.string() != nullptr ? std::string{} : base::write_json(value);
    const auto& text = value.string() != nullptr ? *value.string() : json;
    if (text.empty()) return;
    const auto& planned = plan_.columns.at(column);
    xml_.append("<c r=\"").append(name_cell(row_, column)).append("\" s=\"");
    if (!planned.numbers.format.empty() && row_ > 0)
        if (const auto number = planned.numbers.to_number(text)) {
            xml_ += fmt::format(R"({}"><v>{}</v></c>)", find_style(planned), *number);
            return;
        }
    auto style = choose_cell_style(value);
    if (style == CellStyle::text && planned.style == CellStyle::lines) style = CellStyle::lines;
    if (value.string() != nullptr && row_ == 0) style = CellStyle::heading;
    xml_ += std::to_string(std::to_underlying(style));
    if (style == CellStyle::general) {
        xml_ += fmt::format(R"(" t="b"><v>{:d}</v></c>)", *value.boolean());
    } else if (style == CellStyle::integer) {
        xml_.append("\"><v>").append(text).append("</v></c>");
    } else {
        xml_ += R"(" t="inlineStr"><is><t xml:space="preserve">)";
        append_xlsx_text(xml_, text);
        xml_ += "</t></is></c>";
    }
}

void WorkbookWriter::end_sheet() {
    sink_.write("</sheetData></worksheet>");
    sink_.end_part();
}

void WorkbookWriter::finish(bool has_marks) {
    std::ranges::stable_sort(sheets_, {}, &WrittenSheet::rank);
    std::string list;
    std::string links;
    std::string types;
    for (const auto& sheet : sheets_) {
        const auto id = fmt::format("sheet{}", sheet.number);
        const auto part = name_sheet_part(sheet.number);
        list += fmt::format(R"(<sheet name="{}" sheetId="{}" r:id="{}"/>)", sheet.name,
                            sheet.number, id);
        links += write_xlsx_link(id, "worksheet", part);
        types += fmt::format(R"(<Override PartName="/xl/{}" ContentType="{}worksheet+xml"/>)", part,
                             kSpreadsheetType);
    }
    links += write_xlsx_link("styles", "styles", "styles.xml");
    const auto names = fmt::format(
        R"(<definedNames><definedName name="{}" hidden="1">1</definedName></definedNames>)",
        kMarksName);
    add_part("xl/workbook.xml", fmt::format(kWorkbookPart, kOpenXml, list, has_marks ? names : ""));
    add_part("xl/_rels/workbook.xml.rels", fmt::format(kLinksPart, kOpenXml, links));
    add_part("xl/styles.xml", write_styles());
    add_part("_rels/.rels",
             fmt::format(kLinksPart, kOpenXml,
                         write_xlsx_link("book", "officeDocument", "xl/workbook.xml")));
    add_part("[Content_Types].xml",
             fmt::format(kContentTypesPart, kOpenXml, kSpreadsheetType, types));
    sink_.finish();
}

void WorkbookWriter::add_part(const std::string& name, const std::string& xml) {
    sink_.begin_part(name, {});
    sink_.write(std::string{kXmlDeclaration} + xml);
    sink_.end_part();
}

std::string WorkbookWriter::write_styles() const {
    constexpr int kFirstCustomFormat = 164;
    std::string formats;
    std::string styles;
    for (int id = kFirstCustomFormat; const auto& format : formats_) {
        formats += fmt::format(R"(<numFmt numFmtId="{}" formatCode="{}"/>)", id, format);
        styles +=
            fmt::format(R"(<xf numFmtId="{}" fontId="0" xfId="0" applyNumberFormat="1"/>)", id++);
    }
    if (!formats.empty())
        formats = fmt::format(R"(<numFmts count="{}">{}</numFmts>)", formats_.size(), formats);
    return fmt::format(kStylesPart, kOpenXml, formats, kFixedStyles + formats_.size(), styles);
}

}  // namespace sheets
