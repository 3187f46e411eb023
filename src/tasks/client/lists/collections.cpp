// SPDX-License-Identifier: Apache-2.0
#include "client/lists/collections.hpp"

#include <memory>
#include <optional>
#include <utility>

#include "base/nearest.hpp"
#include "base/percent.hpp"
#include "client/changes/node_records.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "contract/contract.hpp"
#include "registers/catalog.hpp"
#include "registers/parser/parser.hpp"

namespace client {

using base::Json;

namespace {

registers::SharedTable read_listed_table(const Json& item) {
    registers::Table table{text_of(item, "name")};
    const auto read_column = [](const Json& one, registers::Origin origin) {
        return registers::Column{.name = text_of(one, "name"),
                                 .type = {.is_private = flag_of(one, "private")},
                                 .origin = origin};
    };
    for (const Json& one : list_of(item, "members")) {
        table.columns.push_back(read_column(one, registers::Origin::entered));
        if (table.columns.back().type.is_private) table.privacy = registers::Privacy::readers;
    }
    if (item.find("derived"))
        for (const Json& one : list_of(item, "derived"))
            table.derived.push_back(read_column(one, registers::Origin::derived));
    return std::make_shared<const registers::Table>(std::move(table));
}

}  // namespace

registers::Registers request_registers(const Node& node) {
    const auto answer = node.get("/v1/contracts");
    registers::Registers all;
    for (const Json& item : list_of(answer, "contracts"))
        all.push_back(registers::parse_register(item));
    return all;
}

registers::SharedRegister request_register(const Node& node, const std::string& name) {
    return registers::parse_register(node.get("/v1/contracts/" + base::percent_encode(name)));
}

registers::SharedRegister request_owning_register(const Node& node, const std::string& collection) {
    return registers::find_owning_register(NodeRecords{node}, collection);
}

registers::SharedTable request_table(const Node& node, const std::string& collection) {
    return registers::share_table(request_owning_register(node, collection), collection);
}

std::vector<registers::SharedTable> request_collections(const Node& node) {
    const auto answer = node.get("/v1/collections");
    std::vector<registers::SharedTable> all;
    for (const Json& item : list_of(answer, "collections")) all.push_back(read_listed_table(item));
    return all;
}

registers::SharedTable request_collection(const Node& node, const std::string& name) {
    std::vector<std::string> known;
    for (const auto& collection : request_collections(node)) {
        if (collection->name == name) return collection;
        known.push_back(collection->name);
    }
    if (contract::is_protocol_collection(name)) return make_bare_table(name);
    throw RefusedError{"There is no collection called " + name + '.' +
                       suggest_listed_name(name, known)};
}

registers::SharedTable make_bare_table(std::string name) {
    return std::make_shared<const registers::Table>(registers::Table{std::move(name)});
}

std::map<std::string, std::int64_t> request_record_counts(const Node& node) {
    const auto answer = node.get("/v1/collections");
    std::map<std::string, std::int64_t> counts;
    for (const Json& item : list_of(answer, "collections"))
        counts[text_of(item, "name")] = number_of(item, "count");
    return counts;
}

std::int64_t request_record_count(const Node& node, const std::string& collection) {
    return request_record_counts(node)[collection];
}

std::string suggest_listed_name(const std::string& typed, const std::vector<std::string>& known) {
    if (const auto meant = base::closest_match(typed, known); !meant.empty())
        return " Did you mean " + meant + '?';
    std::string text;
    for (const auto& name : known) text += (text.empty() ? " Use one of these: " : ", ") + name;
    return text.empty() ? text : text + '.';
}

}  // namespace client
