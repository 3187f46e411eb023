// SPDX-License-Identifier: Apache-2.0
// Writes .xlsx files for tests.
#pragma once
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sheets/zip_file.hpp"

namespace design {

using Table = std::vector<std::vector<std::string>>;
using NamedTables = std::vector<std::pair<std::string, Table>>;

inline std::string escape_for_xml(const std::string& text) {
    std::string escaped;
    for (const char c : text)
        escaped +=
            std::string_view{"<&'\n\t"}.contains(c) ? fmt::format("&#{};", int{c}) : std::string{c};
    return escaped;
}

/// A cell `=12.5` is a number.  `=12.5 €` has the format with that name.  `B2+C2=>119` is a
/// formula and its result.
inline std::string write_test_cell(const std::string& cell) {
    constexpr std::array kFormats{"", "€", "$", "kg", "g", "whole", "%", "code", "day"};
    if (const auto arrow = cell.find("=>"); arrow != std::string::npos) {
        const auto result = cell.substr(arrow + 2);
        auto xml = result.find_first_of("-0123456789") == 0
                       ? write_test_cell('=' + result)
                       : "<c t='str'><v>" + result + "</v></c>";
        return xml.insert(xml.find("<v>"), "<f>" + escape_for_xml(cell.substr(0, arrow)) + "</f>");
    }
    if (!cell.starts_with('='))
        return "<c t='inlineStr'><is><t>" + escape_for_xml(cell) + "</t></is></c>";
    const auto space = cell.find(' ');
    const auto format = space == std::string::npos ? "" : cell.substr(space + 1);
    return fmt::format("<c s='{}'><v>{}</v></c>",
                       std::ranges::find(kFormats, format) - kFormats.begin(),
                       cell.substr(1, space - 1));
}

inline std::string write_kept_sheet(const Table& table) {
    std::string xml;
    for (const auto& row : table) {
        xml += "<row>";
        for (const auto& cell : row) xml += write_test_cell(cell);
        xml += "</row>";
    }
    return "<sheetData>" + xml + "</sheetData>";
}

inline std::string make_workbook(const NamedTables& named) {
    std::vector<std::pair<std::string, std::string>> files{
        {"_rels/.rels", "<Relationships><Relationship Id='0' Type='x/officeDocument' "
                        "Target='book.xml'/></Relationships>"}};
    files.emplace_back("styles.xml", R"(<styleSheet><numFmts>
        <numFmt numFmtId='164' formatCode='#,##0.00 "€"'/>
        <numFmt numFmtId='165' formatCode='"$"#,##0.00'/>
        <numFmt numFmtId='166' formatCode='0 "kg"'/><numFmt numFmtId='167' formatCode='0 "g"'/>
        <numFmt numFmtId='168' formatCode='"INV-"0000'/>
        </numFmts><cellXfs><xf numFmtId='0'/><xf numFmtId='164'/><xf numFmtId='165'/>
        <xf numFmtId='166'/><xf numFmtId='167'/><xf numFmtId='1'/>
        <xf numFmtId='9'/><xf numFmtId='168'/><xf numFmtId='14'/></cellXfs></styleSheet>)");
    std::string links = "<Relationship Id='s' Type='x/styles' Target='styles.xml'/>";
    std::string list;
    for (const auto& [name, table] : named) {
        const auto id = files.size();
        links += fmt::format("<Relationship Id='{0}' Type='x/worksheet' Target='{0}.xml'/>", id);
        list += fmt::format("<sheet name='{}' r:id='{}'/>", escape_for_xml(name), id);
        files.emplace_back(fmt::format("{}.xml", id),
                           "<worksheet>" + write_kept_sheet(table) + "</worksheet>");
    }
    files.emplace_back("_rels/book.xml.rels", "<Relationships>" + links + "</Relationships>");
    files.emplace_back("book.xml", "<workbook><sheets>" + list + "</sheets></workbook>");
    return sheets::write_zip(files);
}

}  // namespace design
