// SPDX-License-Identifier: Apache-2.0
#include "lives/worlds/subject.hpp"

#include <algorithm>

#include "client/client.hpp"

namespace lives {

namespace {

std::vector<Probe> list_probes(const Register& declared, const HiddenValues& hidden) {
    std::vector<Probe> probes;
    const auto add = [&](const std::string& collection, const Column& column) {
        if (!hidden.contains(column.id)) return;
        const auto& value = hidden.at(column.id).back();
        probes.push_back(
            {collection, column.name, column.is_number(), {value.first, value.second}});
    };
    for (const auto& column : declared.list_columns()) add("items", column);
    add("items", {.id = "scan"});
    add("tools", {.id = "maker"});
    add("tools", {.id = "site"});
    // Each of these limits lies between the results of the two worlds.
    probes.push_back({"items", "third", true, {"15000000"}});
    probes.push_back({"items", "rest", true, {"50000000", "-50000000"}});
    probes.push_back({"tools", "earned", true, {"50000000", "120000000"}});
    probes.push_back({"items", "tool"});
    return probes;
}

}  // namespace

Subject::Subject(const World& asked, const HiddenValues& values)
    : world{asked},
      hidden{values},
      height{world.product.request_height()},
      wallet{world.product.node().user(kPartialUser).wallet()},
      changes(client::list_of(
          world.product.admin().node.get("/v1/change-log?collection=items&limit=1000"), "changes")),
      probes{list_probes(world.model.declared, hidden)} {
    for (const auto& [id, all] : hidden)
        for (const auto& word : {all.back().first, all.back().second})
            if (!std::ranges::contains(words, word)) words.push_back(word);
    path_values = {
        {"{account}", {wallet}},
        {"{account}/keys/{key_id}", {wallet + "/keys/none"}},
        {"{action}", {"update_item"}},
        {"{block}", {std::to_string(client::number_of(changes.front(), "height"))}},
        {"{code}", {"forbidden"}},
        {"{collection}", {"items", "tools", "wallets"}},
        {"{collection}/{key}", {"tools/T1", "tools/T2"}},
        {"{contract}", {"life"}},
        {"{document}", {"API.md"}},
        {"{file}", {std::string(64, 'a')}},
        {"{function}", {"update_item"}},
        {"{organisation}", {"alpha"}},
        {"{request}", {"none"}},
        {"{script}", {"main.js"}},
        {"{table}", {"items", "tools"}},
        {"{table}/{view}", {"items/shown", "items/declared", "items/linked", "items/watched"}},
        {"{transaction}",
         {client::text_of(changes.front(), "transaction"),
          client::text_of(changes.back(), "transaction")}},
        {"{wallet}", {wallet}}};
    for (const auto& [key, versions] : world.model.histories)
        path_values["{collection}/{key}"].push_back("items/" + key);
    path_values["{table}/{key}"] = path_values.at("{collection}/{key}");
}

void Subject::add_entry(std::size_t guess) {
    auto values = base::Json::object();
    for (const auto& probe : probes)
        if (probe.collection == "items" && probe.guesses.size() == 2)
            values.set(probe.column, probe.guesses.at(guess));
    const auto& maker = hidden.at("maker").back();
    const auto& word = guess == 0 ? maker.first : maker.second;
    values.set(world.model.declared.column("tool").name + ".site", word);
    values.set("scan", inbox::SentFile{"", 0, word + ".pdf", "application/pdf", 1}.to_json());
    const auto number =
        world.product.node().add_entry({"items", "Apply", 1, values, "tools"}).value();
    path_values["{entry}"].push_back(number);
    path_values["{entry}/files/{index}"].push_back(number + "/files/0");
}

std::vector<std::string> Subject::fill_path(std::string_view path) const {
    if (!path.contains('{')) return {std::string{path}};
    const auto begin = path.find('{');
    const std::string parameters{path.substr(begin, path.rfind('}') + 1 - begin)};
    if (!path_values.contains(parameters))
        throw BrokenPromise{"a parameter of a path has no values",
                            "Add " + parameters + " to subject.cpp."};
    std::vector<std::string> paths;
    for (const auto& value : path_values.at(parameters))
        paths.push_back(std::string{path}.replace(begin, parameters.size(), value));
    return paths;
}

}  // namespace lives
