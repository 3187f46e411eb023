// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cstdio>

#include "base/invisible.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "csv/table.hpp"
#include "programs/jotchain/cli/common_options.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "store/data_dir.hpp"
#include "tables/export_table.hpp"
#include "tables/private_file.hpp"
#include "tables/record_comparison.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct TableExportOptions {
    CommonOptions common;
    std::string collection;
    std::string in;  // COLLECTION or COLLECTION.MEMBER
    std::vector<std::string> where;
    std::optional<std::int64_t> at;
    std::string columns;
    std::string sort;
    std::string out;
    char separator = ',';
    bool csv = false;
};

/// Returns the keys that the records of the collection of `--in` name.  Takes the filters out of
/// `selection` whose members that collection has.
std::vector<std::string> read_linked_keys(const TableExportOptions& options,
                                          RecordSelection& selection) {
    const auto dot = options.in.find('.');
    const auto links = request_collection(node_url(options.common), options.in.substr(0, dot));
    if (links.count == 0 && links.members.empty()) return {};
    const auto& name = options.collection;
    const auto member = dot != std::string::npos
                            ? options.in.substr(dot + 1)
                            : name.substr(0, name.size() - (name.ends_with('s') ? 1 : 0));
    if (!links.find(member) || links.find(member)->is_private)
        throw UsageError{fmt::format("The records in {0} have no public member {1}. Name the one "
                                     "that has keys of {2}: --in {0}.MEMBER.",
                                     links.name, member, name)};
    RecordSelection linking{.at = selection.at};
    for (const auto& filter : std::exchange(selection.where, {}))
        (links.find(filter.first) ? linking : selection).where.push_back(filter);
    std::vector<std::string> keys;
    RecordReader{options.common, links}.read(linking, [&](const ListedRecord& record) {
        if (const Json* key = record.value.find(member)) keys.push_back(tables::write_cell(*key));
    });
    return keys;
}

tables::ExportTable read_export_table(const TableExportOptions& options, std::int64_t height) {
    RecordReader reader{options.common,
                        request_collection(node_url(options.common), options.collection)};
    tables::ExportTable table{reader.collection()};
    RecordSelection selection{.where = parse_where_options(options.where), .at = height};
    if (!options.in.empty()) {
        selection.keys = read_linked_keys(options, selection);
        if (selection.keys.empty()) return table;
    }
    reader.read(selection, [&table](const ListedRecord& record) { table.add(record); });
    if (!reader.note().empty()) print_error("note: " + reader.note());
    return table;
}

std::string request_block_id(const std::string& url, std::int64_t height) {
    const auto answer = get(url, "/v1/blocks?count=1&from=" + std::to_string(height));
    const auto& blocks = list_of(answer, "blocks");
    return blocks.empty() ? "" : text_of(blocks.front(), "id");
}

void print_export(std::string text, bool is_private) {
    if (::isatty(STDOUT_FILENO) == 1) text = base::escape_invisible(text);
    struct stat output {};
    if (is_private && ::fstat(STDOUT_FILENO, &output) == 0 && S_ISREG(output.st_mode) &&
        ::fchmod(STDOUT_FILENO, 0600) != 0)
        print_error("warning: Other users may be able to read the file. Write it with --out.");
    if (std::fwrite(text.data(), 1, text.size(), stdout) != text.size() || std::fflush(stdout) != 0)
        if (errno != EPIPE) store::throw_errno("stdout");
}

void export_records(const TableExportOptions& options) {
    const bool is_json = options.common.json;
    if (options.csv && is_json) throw UsageError{"Use either --csv or --json, not both."};
    const auto url = node_url(options.common);
    const auto last = number_of(get(url, "/v1/collections"), "height");
    const auto height = options.at.value_or(last);
    if (height > last)
        throw RefusedError{fmt::format("There is no block {}. The last one is {}.", height, last)};
    const auto block = request_block_id(url, height);
    auto table = read_export_table(options, height);
    if (request_block_id(url, height) != block)
        throw RefusedError{"Another chain has replaced blocks during the export. Run it again."};
    if (!options.sort.empty()) table.sort(options.sort);
    if (table.size() == 0)
        print_error(options.where.empty()
                        ? "note: The export has no rows, because no records were found."
                        : "note: The export has no rows. Check the spelling and the "
                          "capitalisation in --where.");
    const auto columns = table.choose_columns(split_list(options.columns));
    const auto text = is_json ? base::write_json(Json::object(
                                    {{"height", height}, {"rows", table.to_json(columns)}})) +
                                    '\n'
                              : table.write_csv(columns, options.separator);
    if (options.out.empty()) return print_export(text, table.has_private_values());
    tables::write_private_file(options.out, std::string{is_json ? "" : csv::kByteOrderMark} + text);
    print_error(fmt::format("{} has {} {} as of block {}.", options.out, table.size(),
                            table.size() == 1 ? "record" : "records", height));
}

}  // namespace

void add_export(CommandLine& line) {
    auto& command = line.add(
        {.name = "export",
         .summary = "Write the records of a collection as CSV.",
         .details = "All rows are from the same block. Private values are included if you may read "
                    "them, and then only you can read the file.",
         .example = "jotchain export students --in enrolments --where course=C001 -o class.csv"});
    auto& options = command.make_options<TableExportOptions>();
    command.add_text("collection", options.collection, "for example students").required();
    command.add_text("--in COLLECTION[.MEMBER]", options.in,
                     "only records that COLLECTION refers to, such as the students in enrolments. "
                     "MEMBER has their keys (default: student for students).");
    command.add_list("--where MEMBER=VALUE", options.where,
                     "only records with this value. It applies to the collection of --in if that "
                     "has the member. Repeat the option for each condition.");
    command.add_number("--at HEIGHT", options.at, {0, base::kJsonIntegerMax},
                       "the records after this block (default: the last block)");
    command.add_text("--columns NAME,…", options.columns, "columns to write (default: all)");
    command.add_text("--sort COLUMN", options.sort,
                     "column to sort by; --sort=-COLUMN reverses the order (default: key)");
    command.add_choice<char>("--separator NAME", options.separator,
                             {{"comma", ','}, {"semicolon", ';'}, {"tab", '\t'}},
                             "comma, semicolon or tab");
    command.add_text("-o,--out FILE", options.out, "file to write (default: stdout)");
    command.add_flag("--csv", options.csv, "write CSV, which is the default");
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { export_records(options); });
}

}  // namespace programs
