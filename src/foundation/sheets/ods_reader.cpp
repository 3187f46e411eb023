// SPDX-License-Identifier: Apache-2.0
#include "sheets/ods_reader.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "sheets/cell_values.hpp"
#include "sheets/refusals.hpp"
#include "sheets/sheet_builder.hpp"
#include "sheets/xml_reader.hpp"

namespace sheets {

namespace {

/// Collects one cell, from its start tag to its end.
class OdsCellReader {
  public:
    void begin(const XmlTag& tag) {
        // LibreOffice marks an error in a second attribute with this name.
        type_ = tag.has("value-type", "error") ? "error" : tag.get("value-type");
        const bool is_number = type_ == "float" || type_ == "percentage" || type_ == "currency";
        if (is_number) type_ = "float";
        value_ = tag.get(is_number ? "value" : type_ + "-value");
        formula_ = tag.get("formula");
        text_.clear();
        paragraphs_ = 0;
    }
    /// Skips comments, drawings and the pronunciation of Japanese names.
    bool open(const XmlTag& tag) {
        if (tag.name == "p" || tag.name == "h") {
            if (paragraphs_++ > 0) append_to_cell(text_, "\n");
            is_in_paragraph_ = true;
            drops_space_ = true;
            return true;
        }
        if (!is_in_paragraph_ || tag.name == "annotation" || tag.name == "ruby-text" ||
            tag.name == "frame" || tag.name.contains("table"))
            return false;
        if (tag.name != "s" && tag.name != "tab" && tag.name != "line-break") return true;
        const auto count = std::min<std::size_t>(tag.get_count("c", 1), kCellBytesMax + 1);
        if ((spaces_ += count) > kTextBytesMax) refuse_size(kTextBytesMax >> 20, "MiB of spaces");
        append_to_cell(text_, tag.name == "s"     ? std::string(count, ' ')
                              : tag.name == "tab" ? "\t"
                                                  : "\n");
        drops_space_ = false;
        return false;
    }
    /// Line breaks in the XML only indent it.  The standard also joins spaces, but LibreOffice
    /// keeps them.
    void add_text(std::string_view piece) {
        if (!is_in_paragraph_) return;
        if (piece == "\n") {
            if (!std::exchange(drops_space_, true)) append_to_cell(text_, " ");
            is_indented_ = true;
            return;
        }
        if (is_indented_)
            piece.remove_prefix(std::min(piece.find_first_not_of(" \t"), piece.size()));
        if (piece.empty()) return;
        is_indented_ = drops_space_ = false;
        append_to_cell(text_, piece);
    }
    void close(std::string_view name) {
        if (name == "p" || name == "h") is_in_paragraph_ = is_indented_ = false;
    }

    [[nodiscard]] OwnedCell make_cell(std::uint64_t row, std::uint64_t column) const {
        auto cell = make_value();
        if (!formula_.empty()) cell.origin = classify_formula(formula_, cell.type, row, column);
        return cell;
    }

  private:
    [[nodiscard]] OwnedCell make_number() const {
        const auto number = Decimal::parse(value_);
        if (!number) return {"#NUM!", {}, CellType::error};
        const auto exact = formula_.empty() ? std::nullopt : number->remove_binary_error();
        const bool shows_error =
            exact && (text_.contains("00000") || text_.contains("99999") || text_.contains("E-"));
        return make_number_cell(exact.value_or(*number), shows_error ? "" : text_);
    }
    [[nodiscard]] OwnedCell make_value() const {
        if (type_ == "error") return {text_.empty() ? "#VALUE!" : text_, {}, CellType::error};
        if (type_.empty() && !formula_.empty() && paragraphs_ == 0)
            return {"=", {}, CellType::formula};
        if (value_.empty()) return {text_};
        if (type_ == "float") return make_number();
        OwnedCell cell{value_};
        if (type_ == "boolean")
            cell = value_ == "true" || value_ == "1"
                       ? OwnedCell{"TRUE", "true", CellType::boolean}
                       : OwnedCell{"FALSE", "false", CellType::boolean};
        if (type_ == "date" || type_ == "time") cell = make_iso_cell(value_);
        if (text_.find_first_not_of('#') != std::string::npos) cell.shown = text_;
        return cell;
    }

    std::string type_;
    std::string value_;
    std::string text_;
    std::string formula_;
    int paragraphs_ = 0;
    bool is_in_paragraph_ = false;
    bool drops_space_ = false;
    bool is_indented_ = false;
    std::size_t spaces_ = 0;  // in the whole file
};

class OdsReader : public XmlHandler {
  public:
    explicit OdsReader(SheetBuilder& builder) : builder_{builder} {}

    bool open(const XmlTag& tag) override {
        const auto name = tag.name;
        note_extra(tag);
        if (is_in_cell_) count_cell();
        if (is_in_cell_) return builder_.needs_rows() && cell_.open(tag);
        if (name == "table-cell" || name == "covered-table-cell") return open_cell(tag);
        if (name == "table-row") return open_row(tag);
        if (name == "table") return open_table(tag);
        if (name == "table-column") add_columns(tag);
        if (name == "style") style_ = tag.get("name").substr(0, 100);
        if (name == "table-properties" && tag.has("display", "false") &&
            hidden_styles_.size() < kSheetsMax)
            hidden_styles_.insert(style_);
        if (name == "text" || name == "presentation" || name == "drawing")
            refuse_format("a document or a presentation, not a workbook");
        return name == "document-content" || name == "automatic-styles" || name == "style" ||
               name == "body" || name == "spreadsheet" || name.ends_with("-group") ||
               name.ends_with("-rows") || name.ends_with("-columns") ||
               name == "content-validations" || name == "named-expressions" ||
               name == "conditional-formats" || name == "database-ranges";
    }
    void add_text(std::string_view piece) override {
        if (is_in_cell_ && builder_.needs_rows()) cell_.add_text(piece);
    }
    void close(std::string_view name) override {
        if (is_in_cell_ && (name == "table-cell" || name == "covered-table-cell"))
            close_cell();
        else if (is_in_cell_)
            cell_.close(name);
        else if (name == "table-row")
            close_row();
        else if (name == "table")
            builder_.end_sheet();
    }

  private:
    static bool is_hidden(const XmlTag& tag) {
        const auto visibility = tag.get("visibility");
        return visibility == "collapse" || visibility == "filter";
    }
    void note_extra(const XmlTag& tag) {
        const auto name = tag.name;
        const CellRange here{row_, row_, column_, column_};
        if (name == "annotation") builder_.add_extra(Extra::comment, here);
        if (name == "a")
            builder_.add_link({row_, row_ + row_count_ - 1, column_, column_}, tag.get("href"));
        if (name == "frame" || name == "shapes") builder_.add_extra(Extra::drawing);
        if (name == "conditional-format") builder_.add_extra(Extra::conditional_format);
        if (name == "named-range")
            builder_.name_range(tag.get("name"), tag.get("cell-range-address"));
        if (name == "database-range") declare_table(tag);
        if (name == "content-validation" && conditions_.size() < kNamesMax)
            conditions_.emplace(tag.get("name").substr(0, 100),
                                tag.get("condition").substr(0, 2 * kListSourceBytesMax));
    }
    /// LibreOffice keeps the range that was last sorted or filtered under a name with underscores.
    void declare_table(const XmlTag& tag) {
        const auto cells = parse_reference(tag.get("target-range-address"));
        if (cells && !tag.get("name").starts_with("__"))
            builder_.declare_table(cells->sheet, {std::string{tag.get("name")}, cells->range,
                                                  !tag.has("contains-header", "false")});
    }

    void note_validation(std::string_view name) {
        constexpr std::string_view kList = "of:cell-content-is-in-list(";
        const auto found = conditions_.find(std::string{name});
        if (found == conditions_.end() || found->second.empty() || column_count_ == 0) return;
        const std::string_view condition = found->second;
        const CellRange cells{row_, row_ + row_count_ - 1, column_, column_ + column_count_ - 1};
        if (!condition.starts_with(kList)) return builder_.add_extra(Extra::validation, cells);
        builder_.add_drop_down(cells,
                               condition.substr(kList.size(), condition.size() - kList.size() - 1));
    }
    bool open_table(const XmlTag& tag) {
        builder_.begin_sheet(std::string{tag.get("name")},
                             hidden_styles_.contains(std::string{tag.get("style-name")}));
        row_ = 1;
        described_columns_ = 0;
        return true;
    }
    void add_columns(const XmlTag& tag) {
        const auto count = tag.get_count("number-columns-repeated", 1);
        if (is_hidden(tag)) builder_.hide_columns(described_columns_, count);
        described_columns_ += count;
    }
    bool open_row(const XmlTag& tag) {
        row_count_ = tag.get_count("number-rows-repeated", 1);
        is_row_hidden_ = is_hidden(tag);
        column_ = 0;
        row_cells_.clear();
        row_bytes_ = 0;
        return true;
    }
    /// A few bytes can repeat a cell a million times, and a caller may read one sheet after the
    /// other.  So the limit is for the whole file, and applies before a cell is repeated.
    void count_cell() {
        if (std::exchange(is_cell_counted_, true)) return;
        cells_ += std::min<std::uint64_t>(row_count_, kRowsMax + kOtherRowsMax + 1) *
                  std::min<std::uint64_t>(column_count_, kColumnsMax + 1);
        if (cells_ > kCellsMax) refuse_size(kCellsMax, "cells");
    }
    bool open_cell(const XmlTag& tag) {
        column_count_ = tag.get_count("number-columns-repeated", 1);
        const std::uint64_t rows = std::max(1U, tag.get_count("number-rows-spanned", 1));
        const std::uint64_t columns = std::max(1U, tag.get_count("number-columns-spanned", 1));
        if (rows > 1 || columns > 1)
            builder_.merge({row_, row_ + rows - 1, column_, column_ + columns - 1});
        builder_.add_formula(row_, column_, tag.get("formula"));
        note_validation(tag.get("content-validation-name"));
        is_cell_counted_ = false;
        if (!tag.get("value-type").empty()) count_cell();
        if (builder_.needs_rows()) cell_.begin(tag);
        is_in_cell_ = true;
        return true;
    }
    void close_cell() {
        is_in_cell_ = false;
        if (!builder_.needs_rows()) return;
        auto cell = cell_.make_cell(row_, column_);
        // The builder refuses the sheet at the first cell beyond the limit, and needs no further
        // one.
        if (!cell.shown.empty() && column_count_ > 0 && row_cells_.size() <= kColumnsMax) {
            if ((row_bytes_ += cell.shown.size()) > kTextBytesMax)
                refuse_size(kTextBytesMax >> 20, "MiB of text in its cells");
            const auto count = std::min<std::uint64_t>(column_count_, kColumnsMax + 1);
            row_cells_.push_back({column_, count, std::move(cell)});
        }
        column_ += column_count_;
    }
    void close_row() {
        const auto end = row_ + row_count_;
        for (; row_ < end && !row_cells_.empty() && builder_.needs_rows(); ++row_) {
            for (const auto& [first, count, cell] : row_cells_)
                for (auto column = first; column < first + count; ++column)
                    builder_.add_cell(row_, column, cell.view());
            builder_.end_row(is_row_hidden_);
        }
        row_ = end;
        row_cells_.clear();
    }

    struct RepeatedCell {
        std::uint64_t column, count;
        OwnedCell cell;
    };

    SheetBuilder& builder_;
    std::uint64_t cells_ = 0;  // that are not empty, in all sheets
    bool is_cell_counted_ = false;
    std::string style_;
    std::set<std::string> hidden_styles_;
    std::map<std::string, std::string> conditions_;  // by the name of the validation
    std::uint64_t described_columns_ = 0;
    std::uint64_t row_ = 1;
    std::uint64_t row_count_ = 1;
    bool is_row_hidden_ = false;
    std::vector<RepeatedCell> row_cells_;
    std::size_t row_bytes_ = 0;
    std::uint64_t column_ = 0;
    std::uint64_t column_count_ = 1;
    OdsCellReader cell_;
    bool is_in_cell_ = false;
};

/// Looks for the parameters of a cipher.  Old manifests have a document type, so this is no XML.
bool is_ods_encrypted(ZipReader& zip) {
    const std::string part = "META-INF/manifest.xml";
    std::string head;
    if (zip.contains(part))
        zip.read(part,
                 [&head](std::string_view piece) { return head.append(piece).size() < (1 << 20); });
    return head.contains(":encryption-data");
}

}  // namespace

Sheet read_ods(ZipReader& zip, const std::string& wanted) {
    if (is_ods_encrypted(zip)) refuse_encrypted();
    SheetBuilder builder{Format::ods, wanted};
    OdsReader reader{builder};
    read_xml(zip, "content.xml", reader);
    return builder.finish();
}

}  // namespace sheets
