// SPDX-License-Identifier: Apache-2.0
#include "lives/readings.hpp"

#include <cstddef>
#include <stdexcept>
#include <string_view>
#include <utility>

#include "base/loose_json.hpp"
#include "client/changes/as_of.hpp"
#include "client/changes/change_log.hpp"
#include "client/client.hpp"
#include "client/lists/collections.hpp"
#include "client/records.hpp"
#include "contract/formats.hpp"
#include "os/whole_file.hpp"
#include "registers/period.hpp"
#include "sheets/sheet.hpp"
#include "sheets/zip_file.hpp"
#include "statement_files/verifier.hpp"
#include "statements/contents.hpp"
#include "tables/exports/export_selection.hpp"

namespace lives {

namespace loose = base::loose;
using base::Json;

namespace {

constexpr std::size_t kStatementBytesMax = 16U << 20U;

std::string decode_value(const Json& value) {
    if (const auto* text = value.string()) return *text;
    if (value.integer() != nullptr || value.boolean() != nullptr) return base::write_json(value);
    // The report of a statement has a private value in this form.
    const auto& items = loose::items_or_none(value);
    return items.empty() ? "" : decode_value(loose::member_or_null(items.front(), "disclosed"));
}

Row decode_row(const Json& record) {
    Row row;
    for (const auto& [name, value] : loose::members_or_none(record))
        row.texts[name] = decode_value(value);
    return row;
}

std::string name_signer(const Product& product, const Json& sign_off) {
    const auto wallet = product.admin().node.get("/v1/wallets/" + client::text_of(sign_off, "by"));
    return client::text_of(wallet, "name");
}

client::RecordReader open_items(const Product& product) {
    const auto& admin = product.admin();
    return {admin.node, client::request_collection(admin.node, "items"), &admin.key};
}

History read_history(client::RecordReader& reader, const std::string& key) {
    History history;
    reader.read_history(key, [&](const Json& version) {
        auto row = decode_row(loose::member_or_null(version, "value"));
        for (const Json& reason : client::list_reasons(version)) row.reason += decode_value(reason);
        for (const Json& one : loose::items_or_none(loose::member_or_null(version, "fates")))
            row.fates[loose::text_or_empty(one, "member")] = client::text_of(one, "fate");
        history.emplace(client::number_of(version, "height"), row);
    });
    return history;
}

std::string read_workbook(const std::string& path) {
    const auto bytes = os::read_file(path, kStatementBytesMax).value_or("");
    std::string workbook;
    sheets::ZipReader{bytes}.read(statements::kWorkbookPart, [&](std::string_view piece) {
        workbook += piece;
        return true;
    });
    return workbook;
}

sheets::Sheet read_named_sheet(const std::string& workbook, const std::string& name) {
    auto sheet = sheets::read_sheet(workbook, {.sheet = name});
    if (!sheet) throw std::runtime_error{sheet.error().message};
    return std::move(*sheet);
}

std::string join_cells(const sheets::Sheet& sheet) {
    std::string text;
    for (std::size_t row = 0; row < sheet.rows.size(); ++row)
        for (std::size_t column = 0; column < sheet.rows[row].size(); ++column)
            text.append(sheet.rows[row][column].value).append("\n");
    return text;
}

std::map<std::string, std::multiset<std::string>> list_cells_by_key(const sheets::Sheet& sheet) {
    std::map<std::string, std::multiset<std::string>> cells;
    for (std::size_t row = 1; row < sheet.rows.size(); ++row)
        if (const auto texts = sheet.rows[row].to_texts(); !texts.empty())
            cells[texts.front()].insert(texts.begin(), texts.end());
    return cells;
}

Table decode_report(const Product& product, Table table, const Json& report) {
    for (const auto& [key, record] : loose::members_or_none(report, "rows")) {
        auto& row = table.rows[key] = decode_row(record);
        for (const auto& name : loose::list_texts(client::member_of(report, "signed"), key))
            row.sign_offs[name] = {
                name_signer(product, client::member_of(record, name)),
                loose::list_texts(loose::part_or_null(report, {"uncovered", key, name}))};
    }
    for (const auto& [name, total] : loose::members_or_none(report, "totals"))
        table.totals[name] = {loose::text_or_empty(total, "sum"), total.find("missing") != nullptr};
    return table;
}

std::string request_published(const Product& product, const std::string& view, const char* query) {
    auto response =
        product.node().send({"GET", "/published/items/" + view, query, "", "", "localhost"});
    if (response.status != 200) throw std::runtime_error{response.body};
    return std::move(response.body);
}

}  // namespace

std::vector<std::string> read_published_cells(const Product& product, const std::string& view) {
    const auto text = request_published(product, view, "format=csv");
    std::vector<std::string> cells(1);
    for (const char c : text)  // No value of a life has a separator.
        if (c == ',' || c == '\n')
            cells.emplace_back();
        else if (c != '\r' && c != '"')
            cells.back() += c;
    return cells;
}

Table read_published(const Product& product, const std::string& view) {
    product.publish_views();
    const auto answer =
        base::parse_json(request_published(product, view, "format=json&limit=1000")).value();
    Table table{"a published view"};
    for (const Json& record : client::list_of(answer, "records"))
        table.rows[decode_value(client::member_of(record, "id"))] = decode_row(record);
    return table;
}

Table read_list(const Product& product, const Register& declared, int today) {
    Table table{"the list", today};
    const auto day = contract::parse_date(write_day(today));
    auto reader = open_items(product);
    reader.read({.today = day, .with_sign_offs = true}, [&](const client::ListedRecord& record) {
        auto& row = table.rows[record.key] = decode_row(record.cells.describe());
        for (const auto& [name, shown] : loose::members_or_none(record.sign_offs))
            row.sign_offs[name] = {client::text_of(shown, "name"),
                                   loose::list_texts(shown, "uncovered")};
    });
    std::string numbers;
    for (const auto& column : declared.list_columns())
        if (column.is_number()) numbers += (numbers.empty() ? "&of=" : ",") + column.name;
    if (declared.has_derived) numbers += ",third";
    const auto totals = reader.read_totals({.today = day}, numbers);
    for (const auto& [name, total] : loose::members_or_none(totals, "members"))
        table.totals[name] = {decode_value(client::member_of(total, "sum")),
                              client::number_of(total, "lacking") > 0 ||
                                  total.find("missing") != nullptr};
    return table;
}

Table read_export(const Product& product, int day, bool is_earlier, const std::string& user) {
    const auto& node = product.node().user(user).node;
    tables::ExportSelection selection;
    selection.collection = "items";
    if (is_earlier) selection.at = client::request_as_of(node, "items", write_day(day), {});
    const auto exported = tables::read_export_table(
        node, selection, selection.at ? selection.at->height : product.request_height());
    const auto sheet = exported.to_sheet(exported.choose_columns({}));
    const auto header = sheet.header();
    const auto items = client::request_table(node, "items");
    Table table{is_earlier ? "an earlier day" : "the export", day};
    for (std::size_t line = 1; line < sheet.rows.size(); ++line) {
        Row row;
        for (std::size_t column = 0; column < header.size(); ++column) {
            const auto text = decode_value(loose::items_or_none(sheet.rows.read(line)).at(column));
            // The model has no marks for stored columns.
            const bool is_mark = text.starts_with('#') && items->find(header[column]) != nullptr;
            row.texts[header[column]] = is_mark ? "" : text;
        }
        table.rows[find_text(row.texts, "id")] = row;
    }
    return table;
}

std::map<std::string, History> read_histories(const Product& product, const Model& model) {
    auto reader = open_items(product);
    std::map<std::string, History> histories;
    for (const auto& [key, versions] : model.histories) histories[key] = read_history(reader, key);
    return histories;
}

Statement read_statement(const Product& product, const Audit& audit, bool is_earlier) {
    statement_files::Order order{
        .collections = {"items"}, .has_all_owners = audit.owner.empty(), .disclosures = {true}};
    if (audit.first_day > 0) order.from = registers::Moment::parse(write_day(audit.first_day));
    if (is_earlier) order.at = registers::Moment::parse(write_day(audit.day));
    if (!audit.owner.empty()) order.owner = audit.owner;
    const auto path = product.node().path_of("statement.zip");
    product.admin().make_statement(order, path);

    statement_files::VerifierOptions options;
    options.trust.network = client::request_network_id(product.admin().node).hex();
    options.reports_rows = true;
    const auto verdict = statement_files::verify_statement(client::InputFile{path}, options);
    if (!verdict) throw std::runtime_error{"The statement is invalid: " + verdict.error()};
    const auto report = verdict->to_json();
    const auto workbook = read_workbook(path);
    const auto rows = read_named_sheet(workbook, "items");
    auto lacking = verdict->findings.collections.at(0).lacking;
    const Json& items = loose::part_or_null(report, {"collections", "items"});
    return {decode_report(product, {"a statement", audit.day, audit.owner}, items),
            decode_report(product, {"a buyer's statement", audit.day, audit.owner, true},
                          loose::member_or_null(items, "named")),
            join_cells(rows),
            join_cells(read_named_sheet(workbook, "items changes")),
            lacking[statements::Fate::Kind::withheld],
            list_cells_by_key(rows)};
}

}  // namespace lives
