// SPDX-License-Identifier: Apache-2.0
#include "design/json/design_json.hpp"

#include <algorithm>

#include "client/client.hpp"
#include "contract/formats.hpp"
#include "design/conversion.hpp"
#include "design/json/edit_json.hpp"
#include "design/json/optional_members.hpp"
#include "design/names.hpp"
#include "lang/registers/parse_register.hpp"
#include "registers/numbers/number_series.hpp"
#include "tables/fields/field_reader.hpp"
#include "tables/preview_json.hpp"
#include "text/normal_form.hpp"

namespace design {

using base::Json;

namespace {

constexpr std::int64_t kSheetRowNumberMax = 1'048'576;

Json to_json_count(std::size_t count) { return static_cast<std::int64_t>(count); }

Json to_json_list(const std::vector<std::string>& texts) {
    return Json::Array(texts.begin(), texts.end());
}

Json describe_row_note(const tables::RowNote& note) {
    return Json::object({{"remark", tables::describe_remark(note.remark)}, {"row", note.row}});
}

Json describe_proposed_column(const SheetSurvey& sheet, const ColumnSurvey& survey,
                              const ProposedColumn& column) {
    Json::Array types;
    for (const auto& type : column.types)
        types.push_back(Json::object(
            {{"misfits", to_json_count(type.misfits)}, {"row", type.row}, {"type", type.name()}}));
    const auto& member = column.member;
    Json::Array notes;
    for (const auto& note : column.notes) notes.push_back(describe_row_note(note));
    const int blank_row = sheet.find_row([&](std::size_t row) { return survey.is_blank(row); });
    auto described =
        Json::object({{"blank_row", blank_row},
                      {"blanks", to_json_count(survey.count_blanks())},
                      {"decimals", to_json_count(member.decimals)},
                      {"decimals_max", to_json_count(survey.decimals_max)},
                      {"decimals_min", to_json_count(survey.decimals_min)},
                      {"examples", to_json_list(survey.examples)},
                      {"header", survey.header},
                      {"key", member.is_key},
                      {"label", member.label},
                      {"left_out", column.is_left_out},
                      {"member", member.name},
                      {"missed_type", column.missed_type ? column.missed_type->name() : ""},
                      {"notes", std::move(notes)},
                      {"optional", member.is_optional},
                      {"public", !member.is_private},
                      {"type", column.type.name()},
                      {"types", std::move(types)}});
    if (member.kind == Kind::choice) described.set("choices", to_json_list(member.choices));
    if (column.doubt) described.set("doubt", describe_row_note(*column.doubt));
    if (column.formula) described.set("formula", tables::describe_remark(*column.formula));
    return described;
}

Json describe_import_options(const tables::ImportChoices& choices) {
    return Json::object({{"date_order", choices.date_order},
                         {"decimal_mark", choices.decimal_mark},
                         {"empty_misfits", to_json_list(choices.emptied)},
                         {"encoding", choices.encoding},
                         {"header_row", choices.header_row},
                         {"headings", choices.headings},
                         {"maps", to_json_list(choices.maps)},
                         {"no_header", choices.lacks_header},
                         {"omit_rows", choices.omitted_rows},
                         {"range", choices.range},
                         {"round", to_json_list(choices.rounded)},
                         {"sheet", choices.sheet}});
}

void describe_block(const SheetSurvey& survey, Json& described) {
    Json::Array odd_rows;
    for (const auto& [row, cells, remark, is_kept] : survey.odd_rows)
        odd_rows.push_back(Json::object({{"cells", to_json_list(cells)},
                                         {"kept", is_kept},
                                         {"remark", tables::describe_remark(remark)},
                                         {"row", row}}));
    Json::Array sample;
    for (const auto& cells : survey.sample) sample.push_back(to_json_list(cells));
    described.set("odd_rows", std::move(odd_rows));
    if (survey.picture && survey.name == survey.sheet)
        described.set("picture", tables::describe_picture(*survey.picture));
    described.set("sample", std::move(sample));
    described.set("range", survey.range.first_row > 0 ? sheets::write_range(survey.range) : "");
}

Json describe_proposed_sheet(const SheetSurvey& survey, const ProposedSheet& sheet) {
    Json::Array columns;
    Json::Array notes;
    Json::Array questions;
    for (std::size_t index = 0; index < sheet.columns.size(); ++index)
        columns.push_back(
            describe_proposed_column(survey, survey.columns[index], sheet.columns[index]));
    for (const auto& note : sheet.notes) notes.push_back(describe_row_note(note));
    for (const auto& question : sheet.questions)
        questions.push_back(tables::describe_question(question));
    const auto& faults = sheet.key_faults;
    auto described =
        Json::object({{"action", survey.is_left_out ? "" : "create_" + sheet.singular},
                      {"collection", sheet.collection},
                      {"columns", std::move(columns)},
                      {"import", describe_import_options(sheet.import)},
                      {"key_faults", to_json_count(sheet.missed_key ? 0 : faults.count)},
                      {"label", sheet.label},
                      {"left_out", survey.is_left_out},
                      {"name", survey.name},
                      {"notes", std::move(notes)},
                      {"number", sheet.number.has_value()},
                      {"questions", std::move(questions)},
                      {"rows", to_json_count(survey.rows)}});
    describe_block(survey, described);
    if (!survey.list_of.empty()) described.set("list_of", survey.list_of);
    if (survey.is_joined) described.set("joined", true);
    if (survey.why_left_out)
        described.set("why_left_out", tables::describe_remark(*survey.why_left_out));
    if (faults.count == 0) return described;
    auto fault = Json::object({{"row", faults.row}, {"same_as", faults.same_as}});
    if (sheet.missed_key) fault.set("column", to_json_count(*sheet.missed_key));
    described.set("key_fault", std::move(fault));
    return described;
}

std::set<int> parse_row_numbers(std::span<const Json> list) {
    std::set<int> rows;
    for (const Json& item : list) {
        const auto* row = item.integer();
        if (row == nullptr || *row < 1 || *row > kSheetRowNumberMax)
            throw client::RefusedError{"A number is out of range."};
        rows.insert(static_cast<int>(*row));
    }
    return rows;
}

}  // namespace

Choices parse_choices(const Json& json) {
    const OptionalMembers all{json,
                              {"add_to", "drop_downs", "encoding", "erase_role", "heading_label",
                               "history", "history_years", "keys_by_values", "number_label",
                               "pictures", "reasons", "role", "sheets", "sign", "time_zone",
                               "title", "utc_offset"}};
    Choices choices{.title = all.text("title"), .encoding = all.text("encoding")};
    choices.finds_keys_by_values = all.flag("keys_by_values") == true;
    choices.takes_drop_downs = all.flag("drop_downs") == true;
    if (!make_label(all.text("number_label")).empty())
        choices.number_label = all.text("number_label");
    choices.keeps_doubtful_rows = choices.wants_pictures = all.flag("pictures") == true;
    choices.heading_label = all.text("heading_label");
    choices.add_to = all.text("add_to");
    choices.time_zone = all.text("time_zone");
    choices.stated = {all.has("role"), all.has("history") || all.has("history_years"),
                      all.has("erase_role"), all.has("reasons")};
    auto& audit = choices.audit;
    audit.keeps_history = all.flag("history").value_or(audit.keeps_history);
    audit.years = static_cast<std::int64_t>(all.number("history_years", lang::kHistoryYearsMax));
    audit.needs_reasons = all.flag("reasons") == true;
    if (json.find("erase_role") != nullptr) audit.erase_role = all.text("erase_role");
    if (const Json* sign = json.find("sign")) audit.sign_off = parse_sign_off_choices(*sign);
    if (json.find("role") != nullptr) choices.role = all.text("role");
    if (json.find("utc_offset") != nullptr) {
        choices.utc_offset = {client::number_of(json, "utc_offset")};
        if (std::abs(choices.utc_offset.minutes) > lang::kUtcOffsetMinutesMax)
            throw client::RefusedError{"A number is out of range."};
    }
    for (const Json& item : all.list("sheets")) {
        const OptionalMembers sheet{item,
                                    {"columns", "date_order", "decimal_mark", "header_row",
                                     "headings", "join", "keep_rows", "label", "left_out", "name",
                                     "new_tables", "no_header", "number", "omit_rows", "range",
                                     "role", "stack", "unfold_rows"}};
        auto& chosen = choices.sheets[sheet.text("name")];
        chosen = {sheet.text("label"), sheet.flag("left_out"),
                  static_cast<int>(sheet.number("header_row", kSheetRowNumberMax)),
                  sheet.text("date_order"), sheet.text("decimal_mark")};
        chosen.has_number = sheet.flag("number");
        chosen.joins_siblings = sheet.flag("join") == true;
        chosen.stacks_lists = sheet.flag("stack");
        chosen.role = sheet.text("role");
        chosen.range = sheet.text("range");
        chosen.lacks_header = sheet.flag("no_header") == true;
        chosen.kept_rows = parse_row_numbers(sheet.list("keep_rows"));
        chosen.omitted_rows = parse_row_numbers(sheet.list("omit_rows"));
        chosen.new_tables = parse_row_numbers(sheet.list("new_tables"));
        chosen.headings = parse_row_numbers(sheet.list("headings"));
        chosen.unfolded_rows = parse_row_numbers(sheet.list("unfold_rows"));
        for (const Json& inner : sheet.list("columns")) {
            const OptionalMembers column{
                inner,
                {"decimals", "index", "key", "label", "left_out", "optional", "public", "type"}};
            chosen.columns[column.number("index", sheets::kColumnsMax - 1)] = {
                column.text("label"),
                column.text("type"),
                column.flag("public"),
                column.flag("optional"),
                column.flag("key") == true,
                column.flag("left_out") == true,
                column.number("decimals", contract::kDeclaredDecimalsMax)};
        }
    }
    return choices;
}

Json check_requested_cells(const Json& json, const client::Clock& clock) {
    const OptionalMembers given{
        json, {"cells", "date_order", "decimal_mark", "member", "schema", "series"}};
    if (given.list("cells").size() > sheets::kRowsMax)
        refuse("too_many_rows", "A request can have 100,000 cells.");
    auto cells = given.texts("cells");
    auto checked =
        check_cells(client::text_of(json, "member"), client::member_of(json, "schema"), cells,
                    parse_spellings(given.text("date_order"), given.text("decimal_mark")), clock);
    auto answer = Json::object();
    if (given.flag("series") == true) {
        for (auto& cell : cells) cell = text::clean(cell);
        report_duplicates(cells, checked);
        if (const auto series =
                registers::find_series(cells, std::stoi(tables::write_today(clock))))
            answer.set("series", Json::object({{"looks_dated", series->looks_dated},
                                               {"next", series->spell_next()},
                                               {"others", to_json_count(series->others)},
                                               {"pattern", series->pattern}}));
    }
    Json::Array questions;
    Json::Array remarks;
    for (const auto& one : checked.questions) questions.push_back(tables::describe_question(one));
    for (const auto& [index, remark, is_fault] : checked.remarks)
        remarks.push_back(Json::object({{"fault", is_fault},
                                        {"index", to_json_count(index)},
                                        {"remark", tables::describe_remark(remark)}}));
    answer.set("questions", std::move(questions));
    answer.set("remarks", std::move(remarks));
    return answer;
}

Json describe_proposal(const std::vector<SheetSurvey>& surveys, const Proposal& proposal,
                       const Choices& choices) {
    Json::Array described;
    Json::Array order;
    for (std::size_t index = 0; index < surveys.size(); ++index)
        described.push_back(describe_proposed_sheet(surveys[index], proposal.sheets[index]));
    for (const auto index : proposal.order) order.push_back(to_json_count(index));
    auto answer = Json::object({{"contract", proposal.contract},
                                {"history", choices.audit.keeps_history},
                                {"order", std::move(order)},
                                {"sheets", std::move(described)},
                                {"source", proposal.source}});
    if (proposal.obstacle) answer.set("obstacle", tables::describe_remark(*proposal.obstacle));
    return answer;
}

}  // namespace design
