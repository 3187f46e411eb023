// SPDX-License-Identifier: Apache-2.0
#include "tables/import_file.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "client/files/file_arguments.hpp"
#include "contract/disclosure.hpp"
#include "registers/cell.hpp"
#include "registers/read_value.hpp"
#include "registers/schema.hpp"
#include "tables/layout/link_columns.hpp"
#include "tables/layout/sheet_extras.hpp"
#include "tables/layout/table_selection.hpp"
#include "tables/registers/row_sealer.hpp"
#include "tables/sheet_choice.hpp"
#include "text/normal_form.hpp"
#include "zones/zones.hpp"

namespace tables {

using base::Json;
using client::ArgumentField;

namespace {

/// A row can lack private values, and it never has a file.
Json make_private_fields_optional(Json schema) {
    return registers::change_members(
        std::move(schema), [](const auto&, Json& member, bool& is_required) {
            if (contract::plain_schema(member) || client::takes_files({{}, {}, member}))
                is_required = false;
            member = make_private_fields_optional(std::move(member));
        });
}

/// An export may have only some columns.  Its rows then keep the other values of their records.  A
/// file that finds its records by a unique column lacks even their keys.
Json make_absent_fields_optional(Json schema, const ImportColumns& columns,
                                 const std::string& prefix = {}) {
    if (!columns.is_export() && columns.find_identifying_field() == nullptr) return schema;
    return registers::change_members(std::move(schema), [&](const auto& name, Json& member,
                                                            bool& is_required) {
        const auto inside = prefix + name + '.';
        is_required = is_required && std::ranges::any_of(columns.paths(), [&](const auto& path) {
                          return (path + '.').starts_with(inside);
                      });
        if (columns.fields().find(prefix + name) == nullptr)
            member = make_absent_fields_optional(std::move(member), columns, inside);
    });
}

/// Returns the enumerator that has the position of the value in `names`.
template <class Enum>
std::optional<Enum> parse_import_choice(const char* option, const std::string& value,
                                        const auto& names) {
    if (value.empty()) return std::nullopt;
    const auto found = std::ranges::find(names, value);
    if (found == names.end())
        throw ImportError{{"bad_choice",
                           fmt::format("--{} must be {}.", option, fmt::join(names, " or ")),
                           Json::object({{"option", option}, {"value", value}})}};
    return static_cast<Enum>(found - names.begin());
}

Remark describe_invalid_cell(const FieldReader& reader, const std::string& text,
                             std::string message) {
    const bool is_blank = text.empty();
    auto remark = reader.make_remark(is_blank ? "missing" : "invalid", {});
    if (reader.field().is_private && !registers::fits_disclosure(text))
        remark.code = "too_many_bytes";
    remark.message = is_blank ? "A value is missing: " + message : std::move(message);
    remark.params.set("expected", reader.field().describe());
    return remark;
}

void choose_time_zone(const ImportChoices& choices, FieldReader::Settings& settings) {
    const bool is_chosen = !choices.time_zone.empty();
    settings.zone = zones::find(is_chosen ? choices.time_zone : choices.own_time_zone);
    settings.is_zone_chosen = is_chosen;
    if (!is_chosen && settings.zone) settings.proposed_zone = choices.own_time_zone;
    if (is_chosen && !settings.zone)
        throw ImportError{{"bad_choice",
                           "--time-zone names an unknown zone. It must be a name such as "
                           "Europe/Berlin, UTC, or an offset "
                           "such as +01:00.",
                           Json::object({{"option", "time-zone"}, {"value", choices.time_zone}})}};
}

/// The addresses of links become columns only if the action or the user has a use for them.
sheets::Sheet add_wanted_links(sheets::Sheet sheet, const client::ArgumentFields& fields,
                               const ImportChoices& choices) {
    if (sheet.links.empty()) return sheet;
    const ColumnNames names{fields};
    add_link_columns(sheet, find_header(sheet.rows, fields, choices).index,
                     [&](const std::string& name, std::size_t column) {
                         return names.find(name).rank >= ColumnNames::kPlainRank ||
                                std::ranges::any_of(choices.maps, [&](const std::string& map) {
                                    return map.starts_with(name + '=') ||
                                           map.starts_with(fmt::format("#{}=", column + 1));
                                });
                     });
    return sheet;
}

}  // namespace

ImportFile::ImportFile(std::string_view bytes, const client::ArgumentFields& fields,
                       const ImportChoices& choices, const client::Clock& clock)
    : ImportFile{choose_sheet(bytes, fields, choices), fields, choices, clock} {}

ImportFile::ImportFile(ChosenSheet chosen, const client::ArgumentFields& fields,
                       ImportChoices choices, const client::Clock& clock)
    : sheet_{add_wanted_links(std::move(chosen.sheet), fields, choices)},
      choices_{std::move(choices)},
      header_index_{find_header(sheet_.rows, fields, choices_).index},
      columns_{fields, sheet_.rows, header_index_, choices_},
      layout_{sheet_, header_index_, columns_, choices_},
      erasable_fields_{
          fields.action(),
          make_absent_fields_optional(
              make_private_fields_optional(make_reason_optional(fields).schema().document()),
              columns_),
          fields.description()},
      questions_{std::move(chosen.questions)},
      notes_{
          describe_extras(sheet_, header_row(),
                          {sheets::Extra::comment, sheets::Extra::link, sheets::Extra::drawing})},
      all_rows_{std::move(chosen.all_rows)} {
    notes_.insert(notes_.end(), chosen.notes.begin(), chosen.notes.end());
    notes_.insert(notes_.end(), layout_.notes().begin(), layout_.notes().end());
    if (size() > sheets::kRowsMax)
        throw ImportError{
            {"too_many_rows",
             fmt::format("The file has more than {} rows. Split it into several files.",
                         sheets::kRowsMax),
             Json::object({{"max", static_cast<std::int64_t>(sheets::kRowsMax)}})}};
    questions_.insert(questions_.end(), columns_.questions().begin(), columns_.questions().end());
    survey_columns(clock);
    for (const auto& source : sources_)
        for (const auto column : source.columns)
            if (std::ranges::contains(sheet_.hidden_columns, column))
                notes_.push_back(
                    {header_row(),
                     source.reader.make_remark("hidden_column", "comes from a hidden column.")});
}

void ImportFile::survey_columns(const client::Clock& clock) {
    FieldReader::Settings settings{
        0,
        "",
        parse_import_choice<DateOrder>("date-order", choices_.date_order, kDateOrderNames),
        parse_import_choice<DecimalMark>("decimal-mark", choices_.decimal_mark, kDecimalMarkNames),
        write_today(clock),
        columns_.is_export()};
    settings.keeps_all_letters = sheet_.format != sheets::Format::csv;
    choose_time_zone(choices_, settings);
    const auto rounded = columns_.find_fields("round", choices_.rounded);
    const auto emptied = columns_.find_fields("empty-misfits", choices_.emptied);
    for (std::size_t column = 0; column < header().size(); ++column) {
        const auto* field = columns_.fields().find(columns_.paths()[column]);
        if (field == nullptr || columns_.columns_of(field->path)[0] != column) continue;
        settings.column = column;
        settings.header = header()[column];
        auto own = settings;
        own.rounds = rounded.contains(field->path);
        own.empties_misfits = emptied.contains(field->path);
        Source source{{*field, own}, columns_.columns_of(field->path)};
        if (auto question = survey(source)) questions_.push_back(std::move(*question));
        sources_.push_back(std::move(source));
    }
    for (const auto& [field, column] : computed_columns_) {
        settings.column = column;
        settings.header = header()[column];
        Source source{{field, settings}, {column}};
        if (const auto question = survey(source); !question || !question->is_open())
            computed_sources_.push_back(std::move(source));
    }
}

std::optional<Question> ImportFile::survey(Source& source) const {
    std::string joined;
    for (const auto index : layout_.body())
        if (const auto row = sheet_.rows[index]; !layout_.find_fault(row))
            source.reader.survey(join_cells(row, source, joined));
    return source.reader.finish_survey();
}

bool ImportFile::has_open_questions() const {
    return std::ranges::any_of(questions_, &Question::is_open);
}

bool ImportFile::has_same_rows(const ImportFile& other) const {
    const auto list_rows = [](const ImportFile& file) {
        std::vector<std::pair<int, bool>> rows;
        for (const auto index : file.layout_.body())
            rows.emplace_back(file.sheet_.rows[index].number(),
                              file.layout_.find_fault(file.sheet_.rows[index]).has_value());
        return rows;
    };
    return header() == other.header() && list_rows(*this) == list_rows(other);
}

FileFormat ImportFile::format() const {
    const char* kind = sheet_.format == sheets::Format::csv    ? "csv"
                       : sheet_.format == sheets::Format::xlsx ? "xlsx"
                                                               : "ods";
    FileFormat format{kind, sheet_.encoding, sheet_.separator, sheet_.name};
    for (const auto& sheet : sheet_.sheets) format.sheets.push_back(sheet.name);
    return format;
}

std::vector<std::string> ImportFile::cells(std::size_t index) const {
    const auto row = sheet_.rows[layout_.body().at(index)];
    auto texts = row.to_texts();
    for (std::size_t column = 0; column < std::max(header().size(), texts.size()); ++column) {
        const auto edit = choices_.edits.find({row.number(), column});
        if (edit == choices_.edits.end()) continue;
        texts.resize(std::max(texts.size(), column + 1));
        texts[column] = edit->second;
    }
    return texts;
}

sheets::Cell ImportFile::find_cell(sheets::Row row, std::size_t column) const {
    auto cell = find_written_cell(row, column);
    if (registers::read_mark(cell.shown)) return {};
    cell.shown = registers::unescape_mark(cell.shown);
    cell.value = registers::unescape_mark(cell.value);
    return cell;
}

sheets::Cell ImportFile::find_written_cell(sheets::Row row, std::size_t column) const {
    const auto edit = choices_.edits.find({row.number(), column});
    return edit == choices_.edits.end() ? row[column] : sheets::Cell{edit->second, edit->second};
}

sheets::Cell ImportFile::join_cells(sheets::Row row, const Source& source,
                                    std::string& joined) const {
    if (source.columns.size() == 1) return find_cell(row, source.columns[0]);
    joined.clear();
    for (const auto column : source.columns) {
        const auto cell = find_cell(row, column);
        const auto part = text::clean(write_exact_text(cell));
        if (cell.type == sheets::CellType::error || cell.type == sheets::CellType::formula ||
            is_spreadsheet_error(part))
            return cell;
        if (!part.empty()) joined += (joined.empty() ? "" : " ") + part;
    }
    return {joined, joined};
}

std::vector<ImportRow> ImportFile::read_rows(client::NormalTexts& texts,
                                             client::PartyNames* parties) const {
    if (const auto open = std::ranges::find_if(questions_, &Question::is_open);
        open != questions_.end())
        throw ImportError{open->remark};
    std::string joined;
    for (const auto& source : sources_)
        if (source.reader.is_text())
            for (const auto index : layout_.body())
                if (const auto row = sheet_.rows[index]; !find_shape_fault(row))
                    texts.note(source.reader.field(),
                               write_exact_text(join_cells(row, source, joined)));
    const auto revision_column = static_cast<std::size_t>(
        std::ranges::find(header(), std::string{registers::kRevisionArgument}) - header().begin());
    std::vector<ImportRow> rows(size());
    for (std::size_t i = 0; i < rows.size(); ++i) {
        const auto source_row = sheet_.rows[layout_.body()[i]];
        rows[i].number = source_row.number();
        if (columns_.is_export())
            rows[i].exported_revision = text::clean(find_cell(source_row, revision_column).shown);
        auto fault = find_shape_fault(source_row);
        if (!fault) fault = make_action(source_row, texts, parties, rows[i]);
        if (fault) {
            rows[i].refuse(std::move(*fault));
            continue;
        }
        warn_of_shape(source_row, rows[i]);
        read_computed_cells(source_row, rows[i]);
    }
    warn_of_odd_rows(rows);
    const auto kept = parse_row_list("keep-rows", choices_.kept_rows);
    for (auto& row : rows) row.is_kept = kept.contains(row.number);
    return rows;
}

std::optional<Remark> ImportFile::find_shape_fault(sheets::Row row) const {
    if (choices_.left_out.contains(row.number()))
        return Remark{"left_out", "You have left this row out."};
    if (auto fault = layout_.find_fault(row)) return fault;
    if (std::ranges::none_of(columns_.fields().fields(), &ArgumentField::is_private))
        return std::nullopt;
    for (std::size_t column = 0; column < header().size(); ++column) {
        const auto cell = find_cell(row, column).shown;
        if (!has_line_break(cell) || !has_line_break(text::clean(cell))) continue;
        const auto* field = columns_.fields().find(columns_.paths()[column]);
        // A private text publishes nothing, so `warn_of_shape` only warns of it.
        if ((field != nullptr && !field->has_format(contract::Format::Kind::text)) ||
            ((field == nullptr || !field->is_private) && layout_.may_hide_rows(row, column)))
            return Remark{
                "line_break",
                "A cell has a line break, so it may contain private values of other rows. "
                "Remove the line break, or the stray quotes that join the rows.",
                Json::object(), column};
    }
    return std::nullopt;
}

std::optional<Remark> ImportFile::make_action(sheets::Row source_row, client::NormalTexts& texts,
                                              client::PartyNames* parties, ImportRow& row) const {
    client::ArgumentFields::Texts values;
    std::vector<const FieldReader*> readers;  // of `values`
    std::vector<const ArgumentField*> erased;
    std::string joined;
    for (const auto& source : sources_) {
        const auto& field = source.reader.field();
        if (registers::read_mark(find_written_cell(source_row, source.columns[0]).shown)) {
            row.marked_fields.insert(field.path);
            if (field.is_required && field.is_private) erased.push_back(&field);
            continue;
        }
        const auto cell = join_cells(source_row, source, joined);
        if (columns_.fields().description().table().lineage.predecessors.contains(
                field.short_path()))
            row.spellings[field.short_path()] = cell.shown;
        auto value = source.reader.read(cell, row.warnings);
        if (value && parties != nullptr)
            value = source.reader.identify_party(*value, *parties, row.warnings);
        if (!value) return std::move(value.error());
        if (value->empty() && !field.is_required) continue;
        if (value->empty() && field.is_private && !field.parse("")) {
            erased.push_back(&field);
            continue;
        }
        values.emplace_back(field.path, source.reader.is_text() ? texts.normalise(field, *value)
                                                                : std::move(*value));
        readers.push_back(&source.reader);
    }
    auto action = erasable_fields_.make_action(values);
    if (!action) {
        for (std::size_t i = 0; i < values.size(); ++i)
            if (const auto& value = values[i].second; !readers[i]->field().parse(value))
                return describe_invalid_cell(*readers[i], value, std::move(action.error()));
        return Remark{"invalid_row", std::move(action.error())};
    }
    row.action = std::move(*action);
    for (const auto* field : erased) {
        field->set_in(row.action, Json::Array{});
        row.empty_field = field->path;
    }
    return std::nullopt;
}

void ImportFile::read_computed_cells(sheets::Row source_row, ImportRow& row) const {
    for (const auto& [reader, columns] : computed_sources_) {
        std::vector<Remark> ignored;
        const auto read = reader.read(find_cell(source_row, columns[0]), ignored);
        if (read && !read->empty())
            row.computed.push_back({reader.field().steps.back(), columns[0],
                                    reader.field().parse(*read).value_or(Json{*read})});
    }
}

/// An export has only records.  A range gets warnings too, because its rows may have moved.
std::vector<OddRow> ImportFile::list_odd_rows() const {
    if (columns_.is_export()) return {};
    std::vector<sheets::Row> body;
    for (const auto index : layout_.body()) body.push_back(sheet_.rows[index]);
    Grid grid{body, 0, header().size()};
    // A new record has no running number.
    if (const auto* first = grid.end > 0 ? columns_.fields().find(columns_.paths()[0]) : nullptr)
        grid.begin = first->about.is_number ? 1 : 0;
    if (grid.begin >= grid.end) return {};
    auto odd = find_odd_rows(grid, sheet_.rows[header_index_], sheet_.merged_rows);
    const auto kept = parse_row_list("keep-rows", choices_.kept_rows);
    std::erase_if(odd, [&kept](const OddRow& one) { return kept.contains(one.row.number()); });
    // The rows of a proposal were reviewed, and look different without those that it has left out.
    for (auto& one : odd)
        if (!choices_.range.empty() && (one.oddity == Oddity::other || one.oddity == Oddity::apart))
            one.oddity = Oddity::unusual;
    return odd;
}

void ImportFile::warn_of_odd_rows(std::vector<ImportRow>& rows) const {
    for (const auto& [row, oddity] : list_odd_rows())
        // Between records, an incomplete row is hardly a sum.
        if (oddity != Oddity::unusual || row.number() == rows.front().number ||
            row.number() == rows.back().number || Grid{}.list_filled(row).size() == 1)
            std::ranges::lower_bound(rows, row.number(), {}, &ImportRow::number)
                ->warnings.push_back(describe_oddity(oddity));
}

std::optional<SheetPicture> ImportFile::draw() const {
    if (!choices_.unfolded_rows || all_rows_.empty()) return std::nullopt;
    auto range = choices_.range.empty() ? kWholeSheet : parse_range(choices_.range);
    const int header_row = choices_.lacks_header ? 0 : this->header_row();
    if (auto top = range; header_row > 0) {
        top.last_row = static_cast<std::uint64_t>(header_row);
        range.first_row = top.last_row - (ends_header_of_two_rows(all_rows_, top) ? 1 : 0);
    }
    range.last_column = std::max(range.first_column,
                                 std::min<std::uint64_t>(range.last_column, layout_.width() - 1));
    PicturedTable table{{"", "", Area{all_rows_, range}.range}, header_row};
    table.headings = parse_row_list("headings", choices_.headings);
    for (const auto index : layout_.body()) table.records.push_back(sheet_.rows[index].number());
    const auto odd = list_odd_rows();
    for (const auto& [row, oddity] : odd)
        table.doubts.emplace(row.number(), describe_oddity(oddity));
    auto picture = draw_sheet(all_rows_, {&table, 1}, *choices_.unfolded_rows);
    // The page adds no record for an odd row either.
    const bool has_odd_rows =
        std::ranges::any_of(odd, [](const OddRow& one) { return one.oddity != Oddity::unusual; });
    // The picture must stay while the user works in it.
    const bool has_choices = !choices_.kept_rows.empty() || !choices_.headings.empty();
    return picture.leaves_out_cells || has_odd_rows || has_choices
               ? std::optional{std::move(picture)}
               : std::nullopt;
}

void ImportFile::warn_of_shape(sheets::Row source_row, ImportRow& row) const {
    if (auto remark = layout_.find_stray_separator(source_row))
        row.warnings.push_back(std::move(*remark));
    if (source_row.is_hidden())
        row.warnings.push_back({"hidden_row", "The row is hidden in the sheet."});
    if (std::ranges::binary_search(sheet_.merged_rows, row.number))
        row.warnings.push_back({"merged_cell", "A value comes from a merged cell above the row."});
    const auto is_blank = [&](std::size_t column) {
        return text::clean(find_cell(source_row, column).shown).empty();
    };
    for (const auto& [reader, columns] : sources_) {
        if (columns.size() > 1 && is_blank(columns.front()) != is_blank(columns.back()))
            row.warnings.push_back(reader.make_remark(
                "half_name", "lacks a part, because one of its cells is empty."));
        if (has_line_break(find_cell(source_row, columns.front()).shown) &&
            layout_.may_hide_rows(source_row, columns.front()))
            row.warnings.push_back(reader.make_remark(
                "joined_rows", "has a line that looks like a row. Check for stray quotes."));
    }
}

}  // namespace tables
