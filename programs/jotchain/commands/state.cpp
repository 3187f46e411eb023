// SPDX-License-Identifier: Apache-2.0
#include <set>

#include "api/request.hpp"
#include "programs/jotchain/client.hpp"
#include "programs/jotchain/errors.hpp"
#include "programs/jotchain/io.hpp"
#include "programs/jotchain/private_values.hpp"

namespace programs {

using base::Json;

namespace {

struct StateOptions {
    CommonOptions common;
    std::string collection;
    std::string key;
    bool history = false;
    bool digests = false;  // show records as they are in the ledger
};

/// Puts private values into records, and says on stderr why it cannot show some.
class PrivateReader {
  public:
    explicit PrivateReader(const StateOptions& options) : options_{options} {}

    /// `value` is the record with the key in the options, or the whole collection if there is none.
    Json reveal(const std::string& collection, const Json& value,
                std::optional<std::int64_t> height = {}) {
        if (options_.digests || !has_digests(value)) return value;
        const auto values = request(collection, height);
        if (values.has_undelivered())
            print_note("The node has not received some private values yet. It fetches them as soon "
                       "as a member that has them is connected.");
        return values.reveal(value);
    }

  private:
    PrivateValues request(const std::string& collection, std::optional<std::int64_t> height) {
        if (refused_.contains(collection)) return {};
        const auto heading = "The private values in " + collection + " are not shown. ";
        try {
            return PrivateValues::request(options_.common, collection, options_.key, height);
        } catch (const RefusedError& why) {
            print_note(heading + why.what());
        } catch (const UsageError& why) {
            print_note(heading + "They need a wallet with the role reads_" + collection + ". " +
                       why.what());
        }
        refused_.insert(collection);
        return {};
    }
    void print_note(const std::string& text) {
        if (notes_.insert(text).second) print_error("note: " + text);
    }

    const StateOptions& options_;
    std::set<std::string> refused_;  // collections
    std::set<std::string> notes_;    // that were printed
};

void show_history(const StateOptions& options) {
    if (options.key.empty())
        throw UsageError{"--history needs a collection and a key, for example: jotchain state "
                         "students S001 --history"};
    const auto url = node_url(options.common);
    const std::string path = "/v1/history/" + api::percent_encode(options.collection) + '/' +
                             api::percent_encode(options.key);
    PrivateReader reader{options};
    bool found = false;
    for (std::string query;;) {
        const auto page = get(url, path + query);
        for (const Json& version : list_of(page, "versions")) {
            print_json(reader.reveal(options.collection, version, number_of(version, "height")));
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
    auto answer = get(node_url(options.common), path);
    PrivateReader reader{options};
    if (!options.collection.empty()) return print_json(reader.reveal(options.collection, answer));
    auto state = Json::object();
    for (const auto& [name, records] : members_of(member_of(answer, "state")))
        state.set(name, reader.reveal(name, records));
    answer.set("state", std::move(state));
    print_json(answer);
}

}  // namespace

void add_state(CommandLine& line) {
    auto& command = line.add(
        {.name = "state",
         .summary = "Show records.",
         .details =
             "The output is JSON. To see private values, you need the role reads_COLLECTION. A "
             "value that cannot be shown is {\"...\":REASON}, where the reason is `private`, `not "
             "delivered by NAME` or `deleted`. A private member that was erased is [].",
         .example = "jotchain state students S001"});
    auto& options = command.make_options<StateOptions>();
    command.add_text("collection", options.collection,
                     "collection of the records, such as students (default: all collections)");
    command.add_text("key", options.key, "key of the record (default: all records)");
    command.add_flag("--history", options.history,
                     "show all versions of the record, the newest first");
    command.add_flag("--digests", options.digests,
                     "show the digests of private values, as the ledger contains them");
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] {
        if (options.history) return show_history(options);
        show_records(options);
    });
}

}  // namespace programs
