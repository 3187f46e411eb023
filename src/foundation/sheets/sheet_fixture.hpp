// SPDX-License-Identifier: Apache-2.0
// Makes small workbooks, and describes what the readers find in them.
#pragma once
#include <string>
#include <utility>
#include <vector>

#include "sheets/sheet.hpp"
#include "sheets/zip_file.hpp"

namespace sheets {

/// Returns rows such as `1:a|b 3:c|1.50<number 1.5>`, or the code and the message of a refusal.
inline std::string describe(std::string_view bytes, const ReadOptions& options = {}) {
    const auto sheet = read_sheet(bytes, options);
    if (!sheet) return sheet.error().code + ": " + sheet.error().message;
    const std::vector<std::string> types{"",        "number", "date",   "time",
                                         "boolean", "error",  "formula"};
    std::string text;
    for (std::size_t index = 0; index < sheet->rows.size(); ++index) {
        const auto row = sheet->rows[index];
        text += (index > 0 ? " " : "") + std::to_string(row.number());
        text += row.is_hidden() ? "(hidden):" : ":";
        for (std::size_t column = 0; column < row.size(); ++column) {
            const auto [shown, value, type, origin] = row[column];
            text.append(column > 0 ? "|" : "").append(shown);
            if (type == CellType::text) continue;
            text += '<' + types.at(static_cast<std::size_t>(type));
            text += value == shown || value.empty() ? ">" : ' ' + std::string{value} + '>';
        }
    }
    return text;
}

inline std::string repeat(std::string_view text, std::size_t count) {
    std::string all;
    for (std::size_t i = 0; i < count; ++i) all += text;
    return all;
}

/// Each member is the content of a part's root element.
struct XlsxParts {
    std::vector<std::string> sheets;  // named A, B and so on
    std::string strings{};
    std::string styles{};
    std::string settings{};
    char hidden_sheet = 0;
    std::string comments{};             // of the sheet A, which then also has the link `web`
    std::vector<std::string> tables{};  // of the sheet A; each has the attributes of a table
};

inline std::string make_xlsx(const XlsxParts& parts) {
    const auto link = [](const std::string& id, const std::string& type, const std::string& part) {
        return "<Relationship Id='" + id + "' Type='x/" + type + "' Target='" + part + "'/>";
    };
    std::vector<std::pair<std::string, std::string>> files{
        {"_rels/.rels",
         "<Relationships>" + link("1", "officeDocument", "xl/book.xml") + "</Relationships>"},
        {"xl/strings.xml", "<sst>" + parts.strings + "</sst>"},
        {"styles.xml", "<styleSheet>" + parts.styles + "</styleSheet>"}};
    auto links =
        link("1", "sharedStrings", "/xl/Strings.xml") + link("2", "styles", "../styles.xml");
    std::string list;
    std::string name = "A";
    for (const auto& sheet : parts.sheets) {
        links += link(name, "worksheet", name + ".xml");
        list += "<sheet name='" + name + "' r:id='" + name + "' state='" +
                (name[0] == parts.hidden_sheet ? "hidden" : "visible") + "'/>";
        files.emplace_back("xl/" + name + ".xml", "<worksheet>" + sheet + "</worksheet>");
        ++name[0];
    }
    std::string own_links;
    for (const auto& table : parts.tables) {
        const auto part = "table" + std::to_string(files.size());
        own_links += link(part, "table", part);
        files.emplace_back("xl/" + part, "<table " + table + "/>");
    }
    if (!parts.comments.empty()) {
        own_links +=
            link("1", "comments", "notes.xml") + link("web", "hyperlink", "https://example.org/a");
        files.emplace_back("xl/notes.xml", "<comments>" + parts.comments + "</comments>");
    }
    if (!own_links.empty())
        files.emplace_back("xl/_rels/A.xml.rels",
                           "<Relationships>" + own_links + "</Relationships>");
    files.emplace_back("xl/_rels/book.xml.rels", "<Relationships>" + links + "</Relationships>");
    files.emplace_back("xl/book.xml",
                       "<workbook>" + parts.settings + "<sheets>" + list + "</sheets></workbook>");
    return write_zip(files);
}

}  // namespace sheets
