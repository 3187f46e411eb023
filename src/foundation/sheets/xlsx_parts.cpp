// SPDX-License-Identifier: Apache-2.0
#include "sheets/xlsx_parts.hpp"

#include <algorithm>

#include "sheets/refusals.hpp"
#include "sheets/sheet_builder.hpp"
#include "sheets/xml_reader.hpp"
#include "text/encoding.hpp"

namespace sheets {

namespace {

constexpr std::size_t kStylesMax = 200'000;  // three times Excel's limit
constexpr std::size_t kNumberFormatsMax = 10'000;

std::string name_links_part(const std::string& source) {
    const auto name = source.rfind('/') + 1;
    return source.substr(0, name) + "_rels/" + source.substr(name) + ".rels";
}

/// The links from one part to others.
class XlsxLinks : public XmlHandler {
  public:
    /// `source` is empty for the links of the file itself.
    XlsxLinks(ZipReader& zip, const std::string& source)
        : folder_{source.substr(0, source.rfind('/') + 1)} {
        read_xml(zip, name_links_part(source), *this);
    }

    /// Returns the part of the first link with this type and, if given, this id, or nothing.
    [[nodiscard]] std::string find(std::string_view type, std::string_view id = {}) const {
        for (const auto& link : links_)
            if (link.type == type && (id.empty() || link.id == id)) return link.part;
        return {};
    }

    [[nodiscard]] std::vector<std::string> list_tables() const {
        std::vector<std::string> parts;
        for (const auto& link : links_)
            if (link.type == "table" && parts.size() < kDeclaredTablesMax)
                parts.push_back(link.part);
        return parts;
    }

    [[nodiscard]] const std::map<std::string, std::string>& addresses() const { return addresses_; }

    bool open(const XmlTag& tag) final {
        if (tag.name != "Relationship") return true;
        if (tag.get("Type").ends_with("/hyperlink")) {
            add_address(tag);
            return false;
        }
        if (links_.size() == kZipEntriesMax) refuse_size(kZipEntriesMax, "parts");
        const auto type = tag.get("Type");
        std::string target{tag.get("Target").substr(0, 500)};
        std::ranges::replace(target, '\\', '/');
        links_.push_back({std::string{tag.get("Id").substr(0, 100)},
                          std::string{type.substr(type.rfind('/') + 1, 100)}, resolve(target)});
        return false;
    }

  private:
    void add_address(const XmlTag& tag) {
        address_bytes_ += tag.get("Target").size();
        if (addresses_.size() < kLinksMax && address_bytes_ <= kAllLinksBytesMax)
            addresses_.emplace(tag.get("Id").substr(0, 100), tag.get("Target"));
    }
    [[nodiscard]] std::string resolve(std::string_view target) const {
        if (target.starts_with('/')) return std::string{target.substr(1)};
        auto folder = folder_;
        if (target.starts_with("./")) target.remove_prefix(2);
        for (; target.starts_with("../") && !folder.empty(); target.remove_prefix(3))
            folder.erase(folder.rfind('/', folder.size() - 2) + 1);
        return folder.append(target);
    }

    struct Link {
        std::string id, type, part;
    };
    std::string folder_;
    std::vector<Link> links_;
    std::map<std::string, std::string> addresses_;
    std::size_t address_bytes_ = 0;
};

class XlsxSheetList : public XmlHandler {
  public:
    XlsxSheetList(const XlsxLinks& links, XlsxWorkbook& book) : links_{links}, book_{book} {}

    bool open(const XmlTag& tag) override {
        if (tag.name == "workbookPr") book_.counts_from_1904 = tag.is_true("date1904");
        if (tag.name == "calcPr") book_.needs_calculation = tag.is_true("fullCalcOnLoad");
        if (tag.name == "sheet") add_sheet(tag);
        is_in_name_ = tag.name == "definedName" && book_.named_ranges.size() < kNamesMax;
        if (is_in_name_)
            book_.named_ranges.emplace_back(tag.get("name").substr(0, kFormulaBytesMax), "");
        return is_in_name_ || tag.name == "workbook" || tag.name == "sheets" ||
               tag.name == "definedNames";
    }
    void add_text(std::string_view piece) override {
        if (is_in_name_ && book_.named_ranges.back().second.size() <= kFormulaBytesMax)
            book_.named_ranges.back().second += piece.substr(0, kFormulaBytesMax);
    }
    void close(std::string_view /*name*/) override { is_in_name_ = false; }

  private:
    void add_sheet(const XmlTag& tag) {
        if (book_.sheets.size() == kSheetsMax) refuse_size(kSheetsMax, "sheets");
        if (tag.get("id").empty()) return;  // a module of macros
        const auto state = tag.get("state");
        const auto name = tag.get("name");
        if (name.size() > 1000) refuse_damaged("the name of a sheet is too long");
        book_.sheets.push_back({unescape_xlsx_text(name), !state.empty() && state != "visible",
                                links_.find("worksheet", tag.get("id"))});
    }

    const XlsxLinks& links_;
    XlsxWorkbook& book_;
    bool is_in_name_ = false;
};

class XlsxStrings : public XmlHandler {
  public:
    explicit XlsxStrings(XlsxWorkbook& book) : book_{book} {}

    /// Skips `rPh`, which has the pronunciation of a Japanese name.
    bool open(const XmlTag& tag) override {
        is_in_text_ = tag.name == "t";
        return is_in_text_ || tag.name == "si" || tag.name == "r" || tag.name == "sst";
    }
    void add_text(std::string_view piece) override {
        if (is_in_text_) append_to_cell(text_, piece);
    }
    void close(std::string_view name) override {
        is_in_text_ = false;
        if (name != "si") return;
        if (book_.string_ends.size() == kCellsMax) refuse_size(kCellsMax, "cells");
        if (book_.strings.size() + text_.size() > kTextBytesMax)
            refuse_size(kTextBytesMax >> 20, "MiB of text in its cells");
        book_.strings += unescape_xlsx_text(text_);
        book_.string_ends.push_back(static_cast<std::uint32_t>(book_.strings.size()));
        text_.clear();
    }

  private:
    XlsxWorkbook& book_;
    std::string text_;
    bool is_in_text_ = false;
};

struct XlsxTable : XmlHandler {
    bool open(const XmlTag& tag) override {
        const auto name = tag.get(tag.get("displayName").empty() ? "name" : "displayName");
        if (const auto cells = parse_reference(tag.get("ref")))
            table = {std::string{name}, cells->range, !tag.has("headerRowCount", "0"),
                     tag.has("totalsRowCount", "1")};
        return false;
    }

    std::optional<DeclaredTable> table;
};

class XlsxStyles : public XmlHandler {
  public:
    explicit XlsxStyles(XlsxWorkbook& book) : book_{book} {}

    bool open(const XmlTag& tag) override {
        if (tag.name != "numFmt" && tag.name != "xf")
            return tag.name == "styleSheet" || tag.name == "numFmts" || tag.name == "cellXfs";
        if (book_.styles.size() == kStylesMax) refuse_size(kStylesMax, "cell styles");
        if (book_.formats.size() == kNumberFormatsMax)
            refuse_size(kNumberFormatsMax, "number formats");
        const auto id = tag.get_count("numFmtId", 0);
        if (tag.name == "numFmt") {
            book_.formats.insert_or_assign(id, NumberFormat{tag.get("formatCode")});
        } else {
            book_.formats.try_emplace(id, NumberFormat::find_built_in(id));
            book_.styles.push_back(id);
        }
        return false;
    }

  private:
    XlsxWorkbook& book_;
};

}  // namespace

std::string_view XlsxWorkbook::find_string(std::uint32_t index) const {
    if (index >= string_ends.size()) refuse_damaged("the text of a cell is missing");
    const auto begin = index == 0 ? 0 : string_ends[index - 1];
    return std::string_view{strings}.substr(begin, string_ends[index] - begin);
}

XlsxWorkbook read_xlsx_parts(ZipReader& zip) {
    const auto main_part = XlsxLinks{zip, {}}.find("officeDocument");
    if (main_part.ends_with(".bin")) refuse_format("a binary workbook of Excel (.xlsb)");
    if (main_part.empty() || main_part.starts_with("word/") || main_part.starts_with("ppt/"))
        refuse_format("a document or a presentation, not a workbook");
    const XlsxLinks links{zip, main_part};
    XlsxWorkbook book;
    XlsxSheetList sheet_list{links, book};
    read_xml(zip, main_part, sheet_list);
    XlsxStyles styles{book};
    if (const auto part = links.find("styles"); !part.empty()) read_xml(zip, part, styles);
    // Some programs link to the shared strings even if they write none.
    XlsxStrings strings{book};
    if (const auto part = links.find("sharedStrings"); zip.contains(part))
        read_xml(zip, part, strings);
    return book;
}

XlsxSheetRelations read_sheet_relations(ZipReader& zip, const XlsxSheet& sheet) {
    if (sheet.part.empty() || !zip.contains(name_links_part(sheet.part))) return {};
    const XlsxLinks links{zip, sheet.part};
    std::vector parts{links.find("comments"), links.find("drawing")};
    std::erase_if(parts, [&zip](const std::string& part) { return !zip.contains(part); });
    return {parts, links.addresses(), links.list_tables()};
}

std::optional<DeclaredTable> read_table_part(ZipReader& zip, const std::string& part) try {
    XlsxTable reader;
    read_xml(zip, part, reader);
    return reader.table;
} catch (const Refusal& refusal) {
    if (refusal.code != "damaged") throw;
    return std::nullopt;  // the cells do not depend on it
}

bool starts_with_xlsx_escape(std::string_view text) {
    return text.starts_with("_x") &&
           text.substr(0, 7).find_first_not_of("0123456789ABCDEFabcdef", 2) == 6 && text[6] == '_';
}

std::string unescape_xlsx_text(std::string_view text) {
    std::string plain;
    for (auto at = text.find("_x"); at != std::string_view::npos; at = text.find("_x")) {
        plain += text.substr(0, at);
        text.remove_prefix(at);
        std::string units;
        for (; starts_with_xlsx_escape(text); text.remove_prefix(7)) {
            const auto unit = std::stoi(std::string{text.substr(2, 4)}, nullptr, 16);
            units += unit == 0 ? "\xFF\xFD"
                               : std::string{static_cast<char>(unit >> 8), static_cast<char>(unit)};
        }
        if (units.empty()) text.remove_prefix(1);
        plain += units.empty() ? "_" : text::decode(units, "UTF-16BE").value_or("\uFFFD");
    }
    return plain.append(text);
}

}  // namespace sheets
