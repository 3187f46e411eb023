// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>

#include "base/invisible.hpp"
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/node.hpp"
#include "csv/table.hpp"
#include "os/file.hpp"
#include "programs/jotchain/cli/erasure_note.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/time_options.hpp"
#include "read_model/tally.hpp"
#include "tables/exports/export_selection.hpp"
#include "tables/exports/export_table.hpp"
#include "tables/exports/report.hpp"
#include "tables/private_file.hpp"

namespace programs {

using namespace client;

namespace {

struct TableExportOptions {
    cli::CommonOptions common;
    tables::ExportSelection records;
    AsOfOptions at;
    std::string columns;
    std::string sort;
    std::string group;
    std::string time_zone;
    std::string totals;
    std::string out;
    char separator = ',';
    bool force = false;
    bool csv = false;
    bool xlsx = false;
    bool exact = false;
    bool labels = false;
    std::string language;

    [[nodiscard]] bool has_labels() const { return labels || !language.empty(); }
};

enum class ExportFormat { csv, xlsx, json };

ExportFormat choose_export_format(const TableExportOptions& options) {
    if (options.csv && options.common.json)
        throw UsageError{"Use either --csv or --json, not both."};
    if (options.xlsx && (options.csv || options.common.json))
        throw UsageError{"Use only one of --xlsx, --csv and --json."};
    if (options.xlsx && options.out.empty() && ::isatty(STDOUT_FILENO) == 1)
        throw UsageError{"A terminal cannot show a workbook. Name a file with --out."};
    if (options.has_labels() && options.common.json)
        throw UsageError{"JSON has the names of the members. Leave out --labels and --language."};
    if (options.common.json) return ExportFormat::json;
    const auto extension = std::filesystem::path{options.out}.extension();
    const auto is_named = [&](const char* name) {
        return !options.csv && ::strcasecmp(extension.c_str(), name) == 0;
    };
    if (options.xlsx || is_named(".xlsx")) return ExportFormat::xlsx;
    if (is_named(".xls") || is_named(".ods"))
        print_error("warning: The file is CSV despite its name. For a workbook, name it .xlsx.");
    return ExportFormat::csv;
}

std::string request_block_id(const Node& node, std::int64_t height) {
    const auto answer = node.get("/v1/blocks?count=1&from=" + std::to_string(height));
    const auto& blocks = list_of(answer, "blocks");
    return blocks.empty() ? "" : text_of(blocks.front(), "id");
}

void protect_redirected_output() {
    struct stat output{};
    if (::fstat(STDOUT_FILENO, &output) == 0 && S_ISREG(output.st_mode) &&
        ::fchmod(STDOUT_FILENO, 0600) != 0)
        print_error("warning: Other users may be able to read the file. Write it with --out.");
}

void print_export(std::string_view piece) {
    const auto text =
        ::isatty(STDOUT_FILENO) == 1 ? base::escape_invisible(piece) : std::string{piece};
    if (std::fwrite(text.data(), 1, text.size(), stdout) != text.size() || std::fflush(stdout) != 0)
        if (errno != EPIPE) os::throw_errno("stdout");
}

void warn_of_changed_cells(const TableExportOptions& options, const tables::ExportSheet& sheet) {
    if (const auto fragile = sheet.find_columns(csv::is_changed_by_spreadsheets); !fragile.empty())
        print_error(fmt::format("warning: CSV cannot mark a cell as text, so a spreadsheet program "
                                "may change values of {}, as it changes 007 to 7 and 1.3 to a "
                                "date. To keep them, export with -o FILE.xlsx.",
                                fmt::join(fragile, ", ")));
    const auto risky = sheet.find_columns(csv::gets_apostrophe);
    if (risky.empty()) return;
    if (options.exact)
        return print_error(fmt::format("warning: A spreadsheet program may run texts of {} as "
                                       "formulas. Do not open this file in one.",
                                       fmt::join(risky, ", ")));
    print_error(fmt::format("warning: Texts of {} have an added apostrophe before =, +, - or @, so "
                            "that no spreadsheet program runs them as formulas. The import removes "
                            "it. For the exact texts, export with -o FILE.xlsx or with --exact.",
                            fmt::join(risky, ", ")));
}

/// The options have precedence over the view.
tables::ReportLayout choose_layout(const TableExportOptions& options, ExportFormat format,
                                   const tables::ExportTable& table, std::int64_t height) {
    const auto& node = options.common.node();
    const auto& records = options.records;
    const auto view = request_view(node, records.collection, records.view);
    tables::ReportLayout layout{
        .columns = options.columns.empty() ? table.list_columns_of(view.columns)
                                           : cli::split_list(options.columns),
        .totals = {.group =
                       api::Grouping::parse(options.group.empty() ? view.group : options.group),
                   .of = cli::split_list(options.totals)},
        .sort = options.sort.empty() ? view.sort : options.sort,
        .at = height};
    if (options.has_labels()) layout.language = options.language.empty() ? "en" : options.language;
    auto& totals = layout.totals;
    if (totals.group) {
        totals.time_zone = options.time_zone;
        totals.choose_zone(options.at.zone.parse(), request_registers(node), records.collection);
    }
    if (format != ExportFormat::xlsx) return layout;
    if (totals.group && totals.of.empty())
        for (auto& name : read_model::list_amounts(table.description()))
            if (layout.columns.empty() || std::ranges::count(layout.columns, name) > 0)
                totals.of.push_back(std::move(name));
    // Programs that name only columns get exactly these.
    layout.completes_columns =
        options.columns.empty() || layout.language || totals.group || !totals.of.empty();
    return layout;
}

void write_export(const TableExportOptions& options, ExportFormat format,
                  const tables::Report& report, std::int64_t height, const tables::ByteSink& sink) {
    if (format == ExportFormat::xlsx) return report.write_xlsx(sink);
    if (format == ExportFormat::json) {
        sink(fmt::format(R"({{"height":{},"rows":)", height));
        report.rows.write_json(sink);
        return sink("}\n");
    }
    if (!options.out.empty()) sink(csv::kByteOrderMark);
    report.rows.write_csv(options.separator,
                          options.exact ? csv::Formulas::kept : csv::Formulas::escaped, sink);
}

void export_records(const TableExportOptions& options) {
    const auto format = choose_export_format(options);
    if (format != ExportFormat::xlsx && !options.totals.empty())
        throw UsageError{"Only a workbook has a sheet for totals. Write one with -o FILE.xlsx, or "
                         "use `jotchain totals`."};
    const auto& node = options.common.node();
    auto records = options.records;
    records.at = options.at.request(node, records.collection);
    const auto last = number_of(node.get("/v1/collections"), "height");
    const auto as_of = records.at.value_or(AsOf{last});
    const auto height = as_of.height;
    if (height > last)
        throw RefusedError{fmt::format("There is no block {}. The last one is {}.", height, last)};
    const auto block = request_block_id(node, height);
    auto table = read_export_table(options.common.node(), records, height);
    if (request_block_id(node, height) != block)
        throw RefusedError{"Another chain has replaced blocks during the export. Run it again."};
    if (table.size() == 0)
        print_error(options.records.where.empty()
                        ? "note: The export has no rows, because no records were found."
                        : "note: The export has no rows. Check the spelling and the "
                          "capitalisation in --where.");
    if (const auto outdated = records.at ? "" : describe_outdated(node, records.collection);
        !outdated.empty())
        print_error("warning: " + outdated);
    for (const auto& [column, old] : table.description().lineage.replaced)
        print_error(fmt::format("note: The type of {} is changing. For a record that is not "
                                "converted yet, the export has the value of {}.",
                                column, old));
    const auto layout = choose_layout(options, format, table, height);
    if (!layout.sort.empty()) table.sort(layout.sort);
    const auto report = tables::make_report(table, layout, node);
    if (report.has_private_values) warn_of_missing_erasures(node);
    if (format == ExportFormat::csv) warn_of_changed_cells(options, report.rows);
    const auto write = [&](const tables::ByteSink& sink) {
        write_export(options, format, report, height, sink);
    };
    if (options.out.empty() && as_of.time)
        print_error("note: These are the records as of " + as_of.describe() + '.');
    if (options.out.empty() && report.has_private_values) protect_redirected_output();
    if (options.out.empty()) {
        write(print_export);
    } else {
        tables::write_export_file(options.out, options.force, write);
        print_error(fmt::format("{} has {} {} as of {}.", options.out, table.size(),
                                table.size() == 1 ? "record" : "records", as_of.describe()));
    }
    if (table.count_undelivered() > 0)
        throw RefusedError{fmt::format(
            "The export is incomplete. Cells that have the mark #not_delivered, because the node "
            "lacks their values: {}. `jotchain status` shows why.",
            table.count_undelivered())};
}

}  // namespace

void add_export(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "export",
         .summary = "Write the records of a collection as CSV or .xlsx.",
         .details = "All rows are from the same block. Private values are included if you may read "
                    "them, and then only you can read the file.",
         .example = "jotchain export students --in results --where course=C001 -o class.xlsx"});
    auto& options = command.make_options<TableExportOptions>();
    command.add_text("collection", options.records.collection, "for example students").required();
    command.add_text("--in COLLECTION[.MEMBER]", options.records.in,
                     "only records that COLLECTION refers to, such as the students in results. "
                     "MEMBER has their keys (default: student for students).");
    command.add_list("--where CONDITION", options.records.where,
                     std::string{"only records that meet this condition: "} + kWhereForms +
                         ". It applies to the collection of --in if that has the member. You can "
                         "repeat the option.");
    command.add_text(
        "--view NAME", options.records.view,
        "only the records of this view of the contract, with its order, columns and groups");
    command.add_text("--search WORDS", options.records.search,
                     "only records with words that begin like these");
    options.at.add_to(command);
    add_zone_of_groups(command, options.time_zone);
    command.add_text("--columns NAME,…", options.columns,
                     "columns to write (default: all). A workbook with labels, groups or totals "
                     "also gets the key and the revision, so that it can be imported again.");
    command.add_text("--group MEMBER", options.group,
                     "order the rows by this member, or by month:MEMBER or year:MEMBER. A workbook "
                     "gets a second sheet with the totals of each group.");
    command.add_text(
        "--totals MEMBER,…", options.totals,
        "numbers, dates or times for that sheet (default with groups: the columns with numbers)");
    command.add_text("--sort COLUMN", options.sort,
                     "column to sort by; --sort=-COLUMN reverses the order (default: key)");
    command.add_choice<char>("--separator NAME", options.separator,
                             {{"comma", ','}, {"semicolon", ';'}, {"tab", '\t'}},
                             "comma, semicolon or tab");
    command.add_text("-o,--out FILE", options.out, "file to write (default: stdout)");
    command.add_flag("--force", options.force, "also replace a file that is no earlier export");
    command.add_flag("--csv", options.csv, "write CSV, which is the default");
    command.add_flag("--xlsx", options.xlsx,
                     "write a workbook, which keeps ids such as 007 as text, and has dates and "
                     "decimals as such. This is the default if FILE ends with .xlsx.");
    command.add_flag("--labels", options.labels,
                     "for a declared collection, write the labels of columns and choices, and add "
                     "the titles of the records that it refers to");
    command.add_text("--language CODE", options.language,
                     "language of the labels, such as de; implies --labels (default: en)");
    command.add_flag("--exact", options.exact,
                     "put no apostrophe before texts in CSV that a spreadsheet program would run "
                     "as formulas. Use it only for other programs.");
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { export_records(options); });
}

}  // namespace programs
