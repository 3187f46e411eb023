// SPDX-License-Identifier: Apache-2.0
#include "tables/preview_json.hpp"

#include <algorithm>
#include <climits>
#include <iterator>
#include <utility>

#include "client/client.hpp"
#include "sheets/sheet.hpp"
#include "tables/registers/public_texts.hpp"

namespace tables {

using base::Json;

namespace {

Json::Array to_json_texts(std::vector<std::string> texts) {
    return {std::make_move_iterator(texts.begin()), std::make_move_iterator(texts.end())};
}

/// Throws RefusedError, as the functions of client.hpp do.
int read_preview_number(const Json& value, std::int64_t max = INT_MAX) {
    const auto* number = value.integer();
    if (number == nullptr || *number < 0 || *number > max)
        throw client::RefusedError{"The number is out of range."};
    return static_cast<int>(*number);
}

PreviewOptions read_preview_options(const Json& json) {
    const auto text = [&](auto name) { return json.find(name) ? client::text_of(json, name) : ""; };
    const auto flag = [&](auto name) { return json.find(name) && client::flag_of(json, name); };
    PreviewOptions options;
    auto& choices = options.choices;
    choices.sheet = text("sheet");
    choices.encoding = text("encoding");
    choices.date_order = text("date_order");
    choices.decimal_mark = text("decimal_mark");
    choices.time_zone = text("time_zone");
    choices.own_time_zone = text("own_time_zone");
    if (const Json* row = json.find("header_row")) choices.header_row = read_preview_number(*row);
    choices.range = text("range");
    choices.omitted_rows = text("omit_rows");
    choices.kept_rows = text("keep_rows");
    choices.headings = text("headings");
    if (json.find("unfold_rows")) {
        choices.unfolded_rows.emplace();
        for (const Json& row : client::list_of(json, "unfold_rows"))
            choices.unfolded_rows->insert(read_preview_number(row, sheets::kRowNumberMax));
    }
    choices.lacks_header = flag("no_header");
    if (json.find("maps")) choices.maps = client::texts_of(json, "maps");
    if (json.find("joins")) choices.joins = client::texts_of(json, "joins");
    if (json.find("find_by")) choices.find_by = client::texts_of(json, "find_by");
    if (json.find("round")) choices.rounded = client::texts_of(json, "round");
    if (json.find("empty_misfits")) choices.emptied = client::texts_of(json, "empty_misfits");
    if (std::max({choices.maps.size(), choices.joins.size(), choices.rounded.size(),
                  choices.emptied.size(), choices.find_by.size()}) > sheets::kColumnsMax)
        throw client::RefusedError{"There are more choices than columns."};
    if (json.find("edits"))
        for (const Json& edit : client::list_of(json, "edits")) {
            const auto row = read_preview_number(client::member_of(edit, "row"));
            const auto column =
                read_preview_number(client::member_of(edit, "column"), sheets::kColumnsMax - 1);
            choices.edits[{row, static_cast<std::size_t>(column)}] = client::text_of(edit, "text");
        }
    if (json.find("left_out"))
        for (const Json& row : client::list_of(json, "left_out"))
            choices.left_out.insert(read_preview_number(row));
    options.settings.allows_revert = flag("allow_revert");
    options.settings.restores_erased = flag("restore_erased");
    options.settings.adds_unnumbered = flag("add_unnumbered");
    options.settings.seeks_equal_records = !flag("known_new");
    options.settings.asks_before_replacing = flag("changes");
    options.settings.force = text("force");
    options.checks = flag("check");
    return options;
}

Json::Array describe_file_columns(const ImportFile& file) {
    auto first = file.size() > 0 ? file.cells(0) : std::vector<std::string>{};
    first.resize(file.header().size());
    Json::Array columns;
    for (std::size_t i = 0; i < first.size(); ++i) {
        columns.push_back(Json::object({{"example", first[i]}, {"name", file.header()[i]}}));
        const auto& path = file.columns().paths()[i];
        if (path.empty()) continue;
        const auto joined = file.columns().columns_of(path);
        columns.back().set("field", path);
        columns.back().set("position", std::int64_t{std::ranges::find(joined, i) - joined.begin()});
    }
    return columns;
}

const char* name_row_status(RowStatus status) {
    switch (status) {
        case RowStatus::added: return "new";
        case RowStatus::corrected: return "corrected";
        case RowStatus::unchanged: return "unchanged";
        case RowStatus::faulty: return "faulty";
    }
    std::unreachable();
}

const char* name_row_role(RowRole role) {
    switch (role) {
        case RowRole::record: return "record";
        case RowRole::header: return "header";
        case RowRole::heading: return "heading";
        case RowRole::left_out: return "left_out";
    }
    std::unreachable();
}

Json describe_pictured_row(const PicturedRow& row) {
    Json::Array marks;
    for (const auto& [table, role, doubt] : row.marks) {
        marks.push_back(Json::object(
            {{"role", name_row_role(role)}, {"table", static_cast<std::int64_t>(table)}}));
        if (doubt) marks.back().set("doubt", describe_remark(*doubt));
    }
    return Json::object({{"cells", to_json_texts(row.cells)},
                         {"folded", static_cast<std::int64_t>(row.folded)},
                         {"marks", std::move(marks)},
                         {"row", row.number}});
}

Json::Array describe_value_changes(const std::vector<ValueChange>& changes) {
    Json::Array list;
    for (const auto& change : changes) {
        list.push_back(Json::object({{"member", change.member}}));
        if (!change.before.is_null()) list.back().set("before", change.before);
        if (!change.after.is_null()) list.back().set("after", change.after);
    }
    return list;
}

Json::Array describe_conflicts(const std::vector<CellConflict>& conflicts) {
    Json::Array list;
    for (const auto& [member, exported, present, given] : conflicts) {
        list.push_back(Json::object({{"member", member}}));
        for (const auto& [name, value] :
             {std::pair{"exported", &exported}, {"present", &present}, {"given", &given}})
            if (!value->is_null()) list.back().set(name, *value);
    }
    return list;
}

}  // namespace

std::optional<PreviewOptions> parse_preview_options(std::string_view text) {
    const auto json = base::parse_json(text);
    if (!json || !base::has_members(
                     *json, {}, {"add_unnumbered", "allow_revert", "check",          "date_order",
                                 "decimal_mark",   "edits",        "empty_misfits",  "encoding",
                                 "find_by",        "header_row",   "joins",          "known_new",
                                 "left_out",       "maps",         "no_header",      "omit_rows",
                                 "own_time_zone",  "range",        "restore_erased", "round",
                                 "sheet",          "time_zone",    "headings",       "keep_rows",
                                 "unfold_rows",    "changes",      "force"}))
        return std::nullopt;
    try {
        return read_preview_options(*json);
    } catch (const client::RefusedError&) {
        return std::nullopt;
    }
}

Json describe_remark(const Remark& remark) {
    auto json = Json::object(
        {{"code", remark.code}, {"message", remark.message}, {"params", remark.params}});
    if (remark.column) json.set("column", static_cast<std::int64_t>(*remark.column));
    return json;
}

Json describe_question(const Question& question) {
    Json::Array choices;
    for (const auto& choice : question.choices)
        choices.push_back(
            Json::object({{"examples", to_json_texts(choice.examples)}, {"value", choice.value}}));
    auto json = Json::object({{"choices", std::move(choices)},
                              {"option", question.option},
                              {"remark", describe_remark(question.remark)}});
    if (!question.is_open()) json.set("proposal", question.proposal);
    return json;
}

Json describe_picture(const SheetPicture& picture) {
    Json::Array tables;
    for (const auto& [name, origin, range] : picture.tables)
        tables.push_back(
            Json::object({{"first_column", static_cast<std::int64_t>(range.first_column)},
                          {"first_row", static_cast<std::int64_t>(range.first_row)},
                          {"last_column", static_cast<std::int64_t>(range.last_column)},
                          {"last_row", static_cast<std::int64_t>(range.last_row)},
                          {"name", name},
                          {"origin", origin}}));
    Json::Array rows;
    for (const auto& row : picture.rows) rows.push_back(describe_pictured_row(row));
    return Json::object({{"rows", std::move(rows)}, {"tables", std::move(tables)}});
}

Json describe_layout(const ImportFile& file, const std::vector<Question>& further) {
    Json::Array questions;
    for (const auto& question : file.questions()) questions.push_back(describe_question(question));
    for (const auto& question : further) questions.push_back(describe_question(question));
    Json::Array notes;
    for (const auto& note : file.notes())
        notes.push_back(
            Json::object({{"remark", describe_remark(note.remark)}, {"row", note.row}}));
    const auto format = file.format();
    auto layout = Json::object({{"columns", describe_file_columns(file)},
                                {"encoding", format.encoding},
                                {"fits", file.columns().fits()},
                                {"format", format.kind},
                                {"header_row", file.header_row()},
                                {"notes", std::move(notes)},
                                {"questions", std::move(questions)},
                                {"rows", static_cast<std::int64_t>(file.size())},
                                {"separator", std::string(1, format.separator)},
                                {"sheet", format.sheet},
                                {"sheets", to_json_texts(format.sheets)}});
    if (const auto picture = file.draw()) layout.set("picture", describe_picture(*picture));
    return layout;
}

Json describe_public_texts(const Import& job) {
    Json::Array texts;
    for (auto& [field, samples] : list_public_texts(job.columns(), job.rows()))
        texts.push_back(
            Json::object({{"field", field}, {"samples", to_json_texts(std::move(samples))}}));
    return texts;
}

Json describe_checked_row(const ImportRow& row, std::vector<std::string> cells,
                          const std::string& given) {
    auto json = Json::object({{"number", row.number}, {"status", name_row_status(row.status)}});
    json.set("cells", to_json_texts(std::move(cells)));
    if (row.status == RowStatus::faulty)
        json.set("fault", describe_remark(row.fault.value_or(Remark{"refused", row.note})));
    Json::Array warnings;
    for (const auto& warning : row.warnings) warnings.push_back(describe_remark(warning));
    if (!warnings.empty()) json.set("warnings", std::move(warnings));
    if (row.action.is_null()) return json;
    json.set("action", row.action);
    if (base::write_json(row.action) != given) json.set("given", *base::parse_json(given));
    if (!row.record.empty()) json.set("record", row.record);
    if (!row.changes.empty()) json.set("changes", describe_value_changes(row.changes));
    for (const auto& [name, codes] : {std::pair{"doubts", &row.doubts}, {"force", &row.forced}})
        if (!codes->empty()) json.set(name, Json::Array(codes->begin(), codes->end()));
    if (!row.conflicts.empty()) json.set("conflicts", describe_conflicts(row.conflicts));
    if (row.is_decided_by_record()) json.set("decided_by_record", true);
    if (row.record_height > 0) json.set("record_height", row.record_height);
    if (row.occurrence > 0) json.set("occurrence", row.occurrence);
    if (row.level > 0) json.set("level", row.level);
    json.set("gas", row.gas);
    return json;
}

}  // namespace tables
