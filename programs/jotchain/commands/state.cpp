// SPDX-License-Identifier: Apache-2.0
#include "api/request.hpp"
#include "programs/jotchain/client.hpp"
#include "programs/jotchain/errors.hpp"
#include "programs/jotchain/io.hpp"

namespace programs {

using base::Json;

namespace {

struct StateOptions {
    CommonOptions common;
    std::string collection;
    std::string key;
    bool history = false;
};

void show_history(const StateOptions& options) {
    if (options.key.empty())
        throw UsageError{"--history needs a collection and a key, for example: jotchain state "
                         "students S001 --history"};
    const auto url = node_url(options.common);
    const std::string path = "/v1/history/" + api::percent_encode(options.collection) + '/' +
                             api::percent_encode(options.key);
    bool found = false;
    for (std::string query;;) {
        const auto page = get(url, path + query);
        for (const Json& version : list_of(page, "versions")) {
            print_json(version);
            found = true;
        }
        if (page.find("next") == nullptr) break;
        query = "?from=" + std::to_string(number_of(page, "next"));
    }
    if (!found)
        throw RefusedError{"There has never been a record " + options.collection + '/' +
                           options.key + '.'};
}

void show_records(const StateOptions& options) {
    std::string path = "/v1/state";
    if (!options.collection.empty()) path += '/' + api::percent_encode(options.collection);
    if (!options.key.empty()) path += '/' + api::percent_encode(options.key);
    print_json(get(node_url(options.common), path));
}

}  // namespace

void add_state(CommandLine& line) {
    auto& command = line.add({.name = "state",
                              .summary = "Show records.",
                              .details = "The output is JSON.",
                              .example = "jotchain state students S001"});
    auto& options = command.make_options<StateOptions>();
    command.add_text("collection", options.collection,
                     "collection of the records, such as students (default: all collections)");
    command.add_text("key", options.key, "key of the record (default: all records)");
    command.add_flag("--history", options.history,
                     "show all versions of the record, the newest first");
    add_common_options(command, options.common, {.node = true});
    command.set_action([&options] {
        if (options.history) return show_history(options);
        show_records(options);
    });
}

}  // namespace programs
