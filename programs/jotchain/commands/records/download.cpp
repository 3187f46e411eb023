// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <map>

#include "api/request.hpp"
#include "base/percent.hpp"
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/files/file_arguments.hpp"
#include "client/files/file_transfer.hpp"
#include "client/lists/similar_keys.hpp"
#include "client/private_values.hpp"
#include "client/records.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "registers/table.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct DownloadOptions {
    cli::CommonOptions common;
    std::string record;
    std::string member;
    std::string out;
    bool force = false;
};

Json choose_record_file(Json record, const DownloadOptions& options) {
    std::map<std::string, Json> files;
    std::vector<std::string> paths;
    visit_files(record, [&](const std::string& path, const Json& file) {
        files.emplace(paths.emplace_back(path), file);
    });
    if (files.empty()) throw RefusedError{options.record + " has no file."};
    if (options.member.empty() && files.size() == 1) return files.begin()->second;
    if (files.contains(options.member)) return files.at(options.member);
    throw UsageError{
        fmt::format("Name one of the files of {}: {}.", options.record, fmt::join(paths, ", "))};
}

/// Returns the value of the file, with its secret if it is private.
Json request_record_file(const DownloadOptions& options) {
    const auto slash = options.record.find('/');
    if (slash == std::string::npos)
        throw UsageError{"Name the record as COLLECTION/KEY, for example calibrations/C1."};
    const auto& node = options.common.node();
    const auto collection = options.record.substr(0, slash);
    const auto key = resolve_key(node, collection, options.record.substr(slash + 1));
    const auto stored =
        node.get("/v1/state/" + base::percent_encode(collection) + '/' + base::percent_encode(key));
    auto file =
        choose_record_file(request_table(node, collection)->lineage.current_form(stored), options);
    if (has_digests(file))
        file = PrivateValues::request(options.common.node(), collection, key).reveal(file);
    const Json* details = contract::find_file_details(file);
    if (details == nullptr) throw RefusedError{"This file was erased."};
    if (const auto missing = registers::Missing::from_marker(*details))
        throw RefusedError{"The node does not reveal the key of this file. Its state is: " +
                           missing->describe() + '.'};
    return file;
}

void download(const DownloadOptions& options) {
    if (options.out == "-")
        throw UsageError{"--out needs a file, because its hash is known only at its end."};
    const auto file = request_record_file(options);
    const Json& details = *contract::find_file_details(file);
    const auto path =
        options.out.empty() ? make_safe_file_name(text_of(details, "name")) : options.out;
    download_file(options.common.node(), file, path, options.force);
    const auto size = number_of(file, "size");
    if (!options.common.json)
        return print(fmt::format("Saved {} ({} bytes). Its hash matches the record.", path, size));
    if (!base::is_utf8(path)) throw UsageError{"The file was saved, but its path is not UTF-8."};
    print_json(Json::object({{"name", text_of(details, "name")},
                             {"path", path},
                             {"sha256", text_of(details, "sha256")},
                             {"size", size},
                             {"type", text_of(details, "type")}}));
}

}  // namespace

void add_download(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "download",
         .summary = "Save a file that is attached to a record, and check its hash.",
         .details = "A private file needs the role reads_COLLECTION, and only you can read the "
                    "saved copy. To attach a file, pass FIELD=@PATH to `jotchain submit`.",
         .example = "jotchain download calibrations/C1 report --out report.pdf"});
    auto& options = command.make_options<DownloadOptions>();
    command.add_text("record", options.record, "the record, as COLLECTION/KEY").required();
    command.add_text("member", options.member,
                     "member with the file, such as report, or scans.0 for the first of a list "
                     "(default: the only file)");
    command.add_text("-o,--out FILE", options.out,
                     "file to write (default: its stored name, in the current directory)");
    command.add_flag("--force", options.force, "replace a file that exists");
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { download(options); });
}

}  // namespace programs
