// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "base/loose_json.hpp"
#include "base/time_text.hpp"
#include "cli/common_options.hpp"
#include "client/changes/change_log.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/lists/similar_keys.hpp"
#include "client/records.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/records/record_changes.hpp"
#include "registers/cell.hpp"
#include "registers/table.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct HistoryOptions {
    cli::CommonOptions common;
    std::string collection;
    std::string key;
    bool digests = false;
};

/// Prints what the node has found out about the sign-offs and the private values of a version.
void print_version_findings(const Json& version) {
    namespace loose = base::loose;
    if (const Json* holding = version.find("sign_offs"))
        for (const auto& [name, claim] : members_of(member_of(version, "value"))) {
            if (!base::has_members(claim, {"at", "by", "meaning"})) continue;
            const auto label = "  Sign-off " + base::quote_json(name);
            if (const Json* found = holding->find(name); found == nullptr)
                print(label + " is not valid.");
            else if (!list_of(*found, "uncovered").empty())
                print(label + " does not cover: " + base::write_json(*found->find("uncovered")));
        }
    std::map<std::string, std::set<std::string>> names;  // by fate
    for (const Json& one : loose::items_or_none(loose::member_or_null(version, "fates")))
        names[text_of(one, "fate")].insert(
            one.find("member") ? base::quote_json(text_of(one, "member")) : "the reason");
    for (const auto& [fate, label] : {std::pair{"erased", "Erased"}, {"expired", "Expired"}})
        if (names.contains(fate))
            print(fmt::format("  {} since: {}", label, fmt::join(names.at(fate), ", ")));
}

/// `older` is null for the first version.
void print_record_version(const Json& version, const Json& older, const registers::Table& table,
                          PartyNames& people) {
    constexpr std::int64_t kEndOfYear9999 = 253'402'300'799;
    auto joined = Json::object({{"changed", member_of(version, "changed")}});
    if (const Json* value = older.find("value")) joined.set("before", *value);
    if (const Json* value = version.find("value")) joined.set("after", *value);
    joined = table.lineage.join_change(std::move(joined));
    RecordChange change{.changed = texts_of(joined, "changed")};
    if (const Json* value = joined.find("before")) change.before = *value;
    if (const Json* value = joined.find("after")) change.after = *value;
    const auto time = std::clamp<std::int64_t>(number_of(version, "iat"), 0, kEndOfYear9999);
    const auto what = version.find("from_snapshot") ? "as in the snapshot"
                                                    : fmt::format("{} by {}", change.verb(),
                                                                  describe_version_author(version));
    print(fmt::format("{}, block {}: {}", base::readable_time({time}), number_of(version, "height"),
                      what));
    print_reasons(version);
    change.print_members(&people);
    print_version_findings(version);
}

void show_history(const HistoryOptions& options) {
    const auto& common = options.common;
    RecordReader reader{common.node(), request_collection(common.node(), options.collection)};
    if (options.digests) reader.skip_private_values();
    PartyNames people{common.node()};
    const auto table = request_table(common.node(), options.collection);
    Json newer;
    const auto key = resolve_key(common.node(), options.collection, options.key);
    const auto begins_at = reader.read_history(key, [&](Json version) {
        if (common.json)
            print_json(registers::describe_markers(version));
        else if (!newer.is_null())
            print_record_version(newer, version, *table, people);
        newer = std::move(version);
    });
    if (begins_at > 0)
        print_error(fmt::format("note: The history begins at block {}. The node has started from a "
                                "snapshot and is still validating the earlier blocks.",
                                begins_at));
    if (newer.is_null())
        throw RefusedError{(begins_at > 0 ? "Since the snapshot, there has been no record "
                                          : "There has never been a record ") +
                           options.collection + '/' + options.key + '.'};
    if (!common.json) print_record_version(newer, {}, *table, people);
    if (!reader.note().empty()) print_error("note: " + reader.note());
}

}  // namespace

void add_history(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "history",
         .summary = "Show who changed a record, how, when and why.",
         .details = "The newest change comes first. With --json, each line is a complete version "
                    "with the id of its transaction. To see private values, you need the role "
                    "reads_COLLECTION.",
         .example = "jotchain history students S001"});
    auto& options = command.make_options<HistoryOptions>();
    command.add_text("collection", options.collection, "collection of the record, such as students")
        .required();
    command.add_text("key", options.key, "key of the record").required();
    command.add_flag("--digests", options.digests,
                     "show the digests of private values, as the ledger contains them");
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { show_history(options); });
}

}  // namespace programs
