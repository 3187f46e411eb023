// SPDX-License-Identifier: Apache-2.0
#include "api/request.hpp"
#include "base/loose_json.hpp"
#include "base/percent.hpp"
#include "cli/common_options.hpp"
#include "client/errors.hpp"
#include "client/lists/similar_keys.hpp"
#include "client/node.hpp"
#include "client/private_values.hpp"
#include "client/records.hpp"
#include "contract/contract.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/time_options.hpp"
#include "registers/table.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct StateOptions {
    cli::CommonOptions common;
    std::string collection;
    std::string key;
    RecordSelection selection{.with_derived = true};
    std::vector<std::string> where;
    AsOfOptions at;
    bool digests = false;  // show records as they are in the ledger

    [[nodiscard]] bool has_selection() const {
        return !where.empty() || !selection.search.empty() || !selection.sort.empty() ||
               selection.limit || !selection.view.empty() || selection.only_outdated;
    }
};

void show_record_counts(const Node& node) {
    auto counts = Json::object();
    for (const auto& [name, count] : request_record_counts(node))
        if (!contract::is_protocol_collection(name)) counts.set(name, count);
    print_json(counts);
}

/// Adds the states of the cells and the derived columns, which only the read model has.
Json complete_record(const Node& node, const contract::RecordKey& key, Json record,
                     bool has_derived) {
    try {
        RecordReader reader{node, request_collection(node, key.collection)};
        if (!has_derived) reader.skip_private_values();
        reader.read({.keys = {key.key}, .with_derived = true}, [&](const ListedRecord& listed) {
            const auto shown = listed.cells.describe();
            if (has_derived) record = shown;
            for (const auto& [name, value] : base::loose::members_or_none(shown))
                if (const Json* stored = listed.stored.find(name);
                    stored == nullptr || registers::is_cleared(*stored))
                    record.set(name, value);
        });
    } catch (const RefusedError& why) {
        if (has_derived)
            print_error(std::string{"note: The derived columns are left out. "} + why.what());
    }
    return record;
}

/// Works without the read model.
void show_one_record(const Node& node, const StateOptions& options) {
    const auto& collection = options.collection;
    const auto key = resolve_key(node, collection, options.key);
    const auto stored =
        node.get("/v1/state/" + base::percent_encode(collection) + '/' + base::percent_encode(key));
    if (options.digests || contract::is_protocol_collection(collection)) return print_json(stored);
    const auto table = request_table(node, collection);
    const auto record = table->lineage.current_form(stored);
    PrivateValues values;
    auto note = try_private_request(collection, [&] {
        if (has_digests(record))
            values = PrivateValues::request(options.common.node(), collection, key);
    });
    if (values.has_undelivered()) note = kUndeliveredValuesNote;
    const auto shown = registers::describe_markers(values.reveal(record));
    const bool has_derived = !table->derived.empty();
    const bool is_complete =
        !has_derived && table->lineage.predecessors.empty() && !registers::has_gap(&record);
    print_json(is_complete ? shown : complete_record(node, {collection, key}, shown, has_derived));
    if (!note.empty()) print_error("note: " + note);
}

/// Prints one JSON object, with a line for each record in the order of the list.
void show_record_list(const Node& node, const StateOptions& options, RecordSelection selection) {
    selection.conditions = parse_where_options(options.where);
    RecordReader reader{options.common.node(), request_collection(node, options.collection)};
    if (options.digests) reader.skip_private_values();
    std::string line;  // it is printed when it is known whether a comma must follow
    reader.read(selection, [&](const ListedRecord& record) {
        print(line.empty() ? "{" : line + ',');
        line = "  " + base::quote_json(record.key) + ':' +
               base::write_json(options.digests ? record.stored : record.cells.describe());
    });
    if (!line.empty()) print(line);
    print(line.empty() ? "{}" : "}");
    if (reader.note().empty()) return;
    print_error("note: " + reader.note() +
                (selection.search.empty() ? "" : " The search has not included these values."));
}

void show_earlier_state(const Node& node, const StateOptions& options) {
    auto selection = options.selection;
    if (options.collection.empty() || !selection.search.empty() || !selection.sort.empty())
        throw UsageError{"--at needs a collection, and excludes --search and --sort. `jotchain "
                         "export --at` can sort."};
    const auto as_of = options.at.request(node, options.collection).value();
    selection.at = as_of.height;
    selection.today = as_of.day();
    if (as_of.time) print_error("note: As of " + as_of.describe() + '.');
    if (options.key.empty()) return show_record_list(node, options, selection);
    selection.keys = {resolve_key(node, options.collection, options.key)};
    RecordReader reader{options.common.node(), request_collection(node, options.collection)};
    if (options.digests) reader.skip_private_values();
    std::optional<Json> found;
    reader.read(selection, [&](const ListedRecord& record) {
        found = options.digests ? record.stored : record.cells.describe();
    });
    if (!found)
        throw RefusedError{"There was no record " + options.collection + '/' + options.key +
                           " as of " + as_of.describe() + '.'};
    print_json(*found);
    if (!reader.note().empty()) print_error("note: " + reader.note());
}

void show_state(const StateOptions& options) {
    if (options.has_selection() && (options.collection.empty() || !options.key.empty()))
        throw UsageError{
            "--search, --sort, --view, --where, --outdated and --limit need a collection without "
            "a key, for example: jotchain state students --search zoe"};
    const auto& node = options.common.node();
    if (!options.at.text.empty()) return show_earlier_state(node, options);
    if (options.collection.empty()) return show_record_counts(node);
    if (!options.key.empty()) return show_one_record(node, options);
    if (contract::is_protocol_collection(options.collection) && !options.has_selection())
        return print_json(node.get("/v1/state/" + options.collection));
    show_record_list(node, options, options.selection);
}

}  // namespace

void add_state(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "state",
         .summary = "Show, search and sort records.",
         .details =
             "The output is JSON. To see private values, you need the role reads_COLLECTION. A "
             "value that cannot be shown is {\"...\":REASON}, where the reason is `private`, `not "
             "delivered by NAME`, `erased` or `deleted`. A derived column has causes such as "
             "`withheld`.",
         .example = "jotchain state students --search zoe --where department=CS --sort name"});
    auto& options = command.make_options<StateOptions>();
    command.add_text("collection", options.collection,
                     "collection of the records, such as students (default: count the records of "
                     "each collection)");
    command.add_text("key", options.key, "key of the record (default: all records)");
    command.add_text("--search WORDS", options.selection.search,
                     "show records with words that begin like these, ignoring case and accents");
    command.add_list("--where CONDITION", options.where,
                     std::string{"show records that meet this condition: "} + kWhereForms +
                         ". You can repeat the option.");
    command.add_text("--view NAME", options.selection.view,
                     "show the records of this view of the contract, in its order");
    command.add_flag("--outdated", options.selection.only_outdated,
                     "show the records that were last written before a formula was registered");
    command.add_text("--sort MEMBER", options.selection.sort,
                     "sort by this member or by `key`, with numbers by value; --sort=-MEMBER "
                     "reverses the order (default: the bytes of the key)");
    command.add_number("--limit NUMBER", options.selection.limit, {1, 1'000'000'000},
                       "show at most this many records (default: all)");
    options.at.add_to(command);
    command.add_flag(
        "--digests", options.digests,
        "show the digests of private values. With a key, show the record as the ledger contains "
        "it, without the renamed members and defaults of a later contract.");
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { show_state(options); });
}

}  // namespace programs
