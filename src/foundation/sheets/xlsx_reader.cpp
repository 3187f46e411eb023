// SPDX-License-Identifier: Apache-2.0
#include "sheets/xlsx_reader.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <utility>

#include "sheets/refusals.hpp"
#include "sheets/sheet_builder.hpp"
#include "sheets/xlsx_extras.hpp"
#include "sheets/xlsx_parts.hpp"
#include "sheets/xml_reader.hpp"

namespace sheets {

namespace {

struct CellAddress {
    std::uint64_t row;     // from 1
    std::uint64_t column;  // from 0
};

/// Reads an address such as AB12.
CellAddress parse_cell_address(std::string_view text) {
    std::uint64_t column = 0;
    std::size_t size = 0;
    for (; size < std::min<std::size_t>(text.size(), 4) && text[size] >= 'A'; ++size)
        column = column * 26 + static_cast<std::uint64_t>(text[size] & 0x1F);
    if (column == 0) refuse_damaged("the address of a cell has no column");
    return {parse_count(text.substr(size)), column - 1};
}

/// Of the cells that share a formula, only the first has its text.
class SharedFormulas {
  public:
    /// Remembers a formula, or fills in an empty one.  Beyond the limits, it stays empty.
    void complete(const std::string& id, CellAddress cell, std::string& formula) {
        if (bytes_ > kTextBytesMax) return;
        if (!formula.empty()) {
            if (first_cells_.size() < kRowsMax) first_cells_[id] = {cell, formula};
        } else if (const auto found = first_cells_.find(id); found != first_cells_.end()) {
            const auto& [first, text] = found->second;
            formula = move_formula(text, static_cast<std::int64_t>(cell.row - first.row),
                                   static_cast<std::int64_t>(cell.column - first.column));
        }
        bytes_ += formula.size();
    }

  private:
    std::map<std::string, std::pair<CellAddress, std::string>> first_cells_;
    std::size_t bytes_ = 0;
};

class XlsxSheetReader : public XmlHandler {
  public:
    XlsxSheetReader(const XlsxWorkbook& book, SheetBuilder& builder, XlsxExtrasReader& extras)
        : book_{book}, builder_{builder}, extras_{extras} {}

    bool open(const XmlTag& tag) override {
        if (extras_.is_active()) return extras_.open(tag);
        const auto name = tag.name;
        is_in_text_ = name == "v" || name == "t";
        is_in_formula_ = name == "f";
        if (is_in_text_) {
            // Some programs write an inline string in both elements.
            if (name == "t" && std::exchange(has_value_, false)) text_.clear();
            has_value_ = name == "v";
        } else if (is_in_formula_) {
            has_formula_ = true;
            shared_id_ = tag.get("si").substr(0, 10);
        } else if (name == "c") {
            open_cell(tag);
        } else if (name == "row") {
            address_.row = tag.get("r").empty() ? address_.row + 1 : tag.get_count("r", 0);
            next_column_ = 0;
            is_row_hidden_ = tag.is_true("hidden");
        } else {
            if (name == "col" && tag.is_true("hidden")) hide_columns(tag);
            if (name == "mergeCell") merge(tag.get("ref"));
            return name == "is" || name == "r" || name == "sheetData" || name == "worksheet" ||
                   name == "cols" || name == "mergeCells" || extras_.open(tag);
        }
        return true;
    }
    void add_text(std::string_view piece) override {
        if (extras_.is_active()) extras_.add_text(piece);
        if (is_in_text_) append_to_cell(text_, piece);
        if (is_in_formula_ && formula_.size() <= kFormulaBytesMax) formula_ += piece;
    }
    void close(std::string_view name) override {
        if (extras_.is_active()) return extras_.close(name);
        is_in_text_ = is_in_formula_ = false;
        if (name == "c") close_cell();
        if (name == "row") builder_.end_row(is_row_hidden_);
        if (name == "worksheet") builder_.end_row(false);
    }
    [[nodiscard]] bool is_done() const override { return !builder_.needs_rows(); }

  private:
    void open_cell(const XmlTag& tag) {
        const auto address = tag.get("r");
        address_ =
            address.empty() ? CellAddress{address_.row, next_column_} : parse_cell_address(address);
        next_column_ = address_.column + 1;
        type_ = tag.get("t");
        style_ = tag.get_count("s", 0);
        text_.clear();
        formula_.clear();
        has_formula_ = has_value_ = false;
    }
    void close_cell() {
        if (has_formula_ && !shared_id_.empty()) shared_.complete(shared_id_, address_, formula_);
        builder_.add_formula(address_.row, address_.column, formula_);
        if (type_ != "s" || text_.empty()) {
            auto cell = make_cell();
            if (has_formula_)
                cell.origin = classify_formula(formula_, cell.type, address_.row, address_.column);
            return builder_.add_cell(address_.row, address_.column, cell.view());
        }
        const auto text = book_.find_string(parse_count(text_));
        builder_.add_cell(address_.row, address_.column, {text, text});
    }
    void hide_columns(const XmlTag& tag) {
        const std::uint64_t first = tag.get_count("min", 0);
        const std::uint64_t last = tag.get_count("max", 0);
        if (first >= 1 && first <= last) builder_.hide_columns(first - 1, last - first + 1);
    }
    void merge(std::string_view range) {
        const auto first = parse_cell_address(range.substr(0, range.find(':')));
        const auto last = parse_cell_address(range.substr(range.find(':') + 1));
        builder_.merge({first.row, last.row, first.column, last.column});
    }

    /// A library that cannot calculate leaves out the result of a formula, or writes 0.
    [[nodiscard]] bool lacks_result() const {
        if (!has_formula_) return false;
        if (type_ == "str") return text_.empty() && (!has_value_ || book_.needs_calculation);
        return text_.empty() || (text_ == "0" && book_.needs_calculation && is_number());
    }
    [[nodiscard]] bool is_number() const { return type_.empty() || type_ == "n"; }
    [[nodiscard]] OwnedCell make_cell() const {
        if (lacks_result()) return {"=", {}, CellType::formula};
        if (text_.empty()) return {};
        if (type_ == "e") return {text_, {}, CellType::error};
        if (type_ == "d") return make_iso_cell(text_);
        if (type_ == "b")
            return text_ == "1" || text_ == "true" ? OwnedCell{"TRUE", "true", CellType::boolean}
                                                   : OwnedCell{"FALSE", "false", CellType::boolean};
        if (!is_number()) return {unescape_xlsx_text(text_)};
        auto number = Decimal::parse(text_);
        if (!number) return {"#NUM!", {}, CellType::error};
        if (has_formula_) number = number->remove_binary_error().value_or(*number);
        if (style_ >= book_.styles.size()) return make_number_cell(*number, {});
        return book_.formats.at(book_.styles[style_]).make_cell(*number, book_.counts_from_1904);
    }

    const XlsxWorkbook& book_;
    SheetBuilder& builder_;
    XlsxExtrasReader& extras_;
    CellAddress address_{0, 0};
    std::uint64_t next_column_ = 0;
    bool is_row_hidden_ = false;
    std::string type_;
    std::uint32_t style_ = 0;
    std::string text_;
    std::string formula_;
    std::string shared_id_;
    SharedFormulas shared_;
    bool is_in_text_ = false;
    bool is_in_formula_ = false;
    bool has_value_ = false;
    bool has_formula_ = false;
};

}  // namespace

Sheet read_xlsx(ZipReader& zip, const std::string& wanted) {
    const auto book = read_xlsx_parts(zip);
    SheetBuilder builder{Format::xlsx, wanted};
    for (const auto& [name, reference] : book.named_ranges) builder.name_range(name, reference);
    for (const auto& sheet : book.sheets) {
        builder.begin_sheet(sheet.name, sheet.is_hidden);
        const auto relations = read_sheet_relations(zip, sheet);
        XlsxExtrasReader extras{builder, relations};
        XlsxSheetReader reader{book, builder, extras};
        if (!sheet.part.empty()) read_xml(zip, sheet.part, reader);
        const bool is_wanted = builder.needs_rows();
        if (is_wanted)
            for (const auto& part : relations.extra_parts) read_xml(zip, part, extras);
        builder.end_sheet();
        if (!is_wanted) continue;
        for (const auto& part : relations.table_parts)
            if (auto table = read_table_part(zip, part))
                builder.declare_table(sheet.name, std::move(*table));
    }
    auto sheet = builder.finish();
    sheet.has_marks = std::ranges::contains(std::views::keys(book.named_ranges), kMarksName);
    return sheet;
}

}  // namespace sheets
