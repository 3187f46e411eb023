// SPDX-License-Identifier: Apache-2.0
#include "lives/worlds/questions.hpp"

#include <fmt/format.h>

#include <cstddef>

#include "base/json.hpp"
#include "base/percent.hpp"
#include "client/client.hpp"
#include "contract/disclosure.hpp"

namespace lives {

using api::Endpoint;
using base::Json;

namespace {

using Strings = std::vector<std::string>;

constexpr std::string_view kWithTitles = "titles=true&";

Questions ask_with(const Subject& subject, const Endpoint& endpoint, const Strings& queries) {
    Questions questions;
    for (const auto& path : subject.fill_path(endpoint.path))
        for (const auto& query : queries)
            questions.push_back(
                {fmt::format("{}?{}", path, query), endpoint.method == "POST" ? "{}" : ""});
    return questions;
}

Questions post_each(const Subject& subject, const Endpoint& endpoint, const Strings& bodies) {
    Questions questions;
    for (const auto& body : bodies)
        questions.push_back({subject.fill_path(endpoint.path).front(), body});
    return questions;
}

Questions ask_plainly(const Subject& subject, const Endpoint& endpoint) {
    return ask_with(subject, endpoint, {""});
}

/// The first one lies before the last correction.
Strings list_earlier_blocks(const Subject& subject) {
    Strings heights;
    for (const auto index :
         {std::size_t{3}, subject.changes.size() * 2 / 3, subject.changes.size() - 1})
        heights.push_back(std::to_string(client::number_of(subject.changes.at(index), "height")));
    return heights;
}

Questions ask_at_heights(const Subject& subject, const Endpoint& endpoint) {
    Strings queries{""};
    for (const auto& height : list_earlier_blocks(subject)) queries.push_back("at=" + height);
    return ask_with(subject, endpoint, queries);
}

Strings list_selections(const Subject& subject, const std::string& collection) {
    Strings queries{"", "view=watched"};
    for (const auto& column : subject.world.model.declared.columns)
        if (column.has_view) queries.push_back("view=" + column.id);
    for (const auto& word : subject.words)
        queries.push_back(fmt::format("{}q={}", kWithTitles, base::percent_encode(word)));
    queries.push_back("as=" + subject.world.product.admin().wallet());
    queries.insert(queries.end(), {"q=7000", "q=3000"});  // most values begin like one of these
    for (const auto& probe : subject.probes) {
        if (probe.collection != collection) continue;
        queries.push_back(fmt::format("empty.{}=false", probe.column));
        for (const auto& guess : probe.guesses)
            for (const char* op : {"where", "ne", "gt"})
                queries.push_back(
                    fmt::format("{}.{}={}", op, probe.column, base::percent_encode(guess)));
    }
    return queries;
}

Strings list_orders(const Subject& subject, const std::string& collection) {
    Strings queries{"earlier=true&emptied=true&sign_offs=true", "compact=true", "key=T2"};
    for (const auto& [key, versions] : subject.world.model.histories)
        queries.back() += "&key=" + key;
    queries.push_back(queries.back() + "&earlier=true");
    const auto heights = list_earlier_blocks(subject);
    for (const auto& height : heights) queries.push_back("at=" + height);
    for (const auto& probe : subject.probes) {
        if (probe.collection != collection) continue;
        queries.push_back("sort=" + probe.column);
        queries.push_back("limit=1&offset=1&sort=-" + probe.column);
        if (probe.is_number) queries.push_back("limit=1&following=true&sort=" + probe.column);
        if (!probe.guesses.empty())
            queries.push_back(fmt::format("at={}&ge.{}={}", heights.front(), probe.column,
                                          base::percent_encode(probe.guesses.front())));
    }
    return queries;
}

Strings list_sums(const Subject& subject, const std::string& collection) {
    Strings queries;
    for (const auto& probe : subject.probes)
        if (probe.collection == collection)
            for (const char* start : {"of=", "group=", "group=year:", "group=id&of="})
                queries.push_back(start + probe.column);
    return queries;
}

/// All lists share the code that selects records.  So most get only every nth question.
std::size_t choose_sample_step(const Endpoint& endpoint) {
    if (endpoint.method == "POST") return 23;
    if (endpoint.access != api::Access::reader) return 7;
    return endpoint.path.starts_with("/v1/keys") ? 5 : 1;
}

/// The requests of web/src/documents/reading.ts: records by key, and the rows that refer to them.
Strings list_document_reads(const Subject& subject, const std::string& collection,
                            bool is_private) {
    std::string keys = "key=T1&key=T2";
    for (const auto& [key, versions] : subject.world.model.histories) keys += "&key=" + key;
    const auto start =
        fmt::format("today={}&emptied=true&limit=1000&", write_day(subject.world.model.today));
    Strings queries{start + "linked=true&" + keys};
    if (is_private) return queries;
    queries.insert(queries.end(), {start + keys, start + "outdated=true&" + keys});
    if (collection == "items")
        queries.push_back(fmt::format("{}sort=key&with_undecided=true&in.{}={}", start,
                                      subject.world.model.declared.column("tool").name,
                                      base::percent_encode(R"(["T1","T2"])")));
    return queries;
}

Questions ask_list(const Subject& subject, const Endpoint& endpoint) {
    const auto phase = subject.changes.size();  // gives each life another sample
    Questions questions;
    const auto today = write_day(subject.world.model.today);
    for (const auto& path : subject.fill_path(endpoint.path)) {
        if (path.contains("wallets")) continue;
        const std::string collection = path.contains("items") ? "items" : "tools";
        const auto ask = [&](const std::string& query) {
            if (endpoint.method == "GET")
                questions.push_back({fmt::format("{}?{}", path, query)});
            else
                questions.push_back({path, base::write_json(Json::object({{"query", query}}))});
        };
        const bool is_private = path.starts_with("/v1/private");
        if (is_private || path.starts_with("/v1/records"))
            for (const auto& query : list_document_reads(subject, collection, is_private))
                ask(query);
        auto queries = list_selections(subject, collection);
        if (!path.starts_with("/v1/keys"))
            for (const auto& query :
                 (path.starts_with("/v1/totals") ? list_sums : list_orders)(subject, collection))
                queries.push_back(query);
        for (std::size_t index = 0; index < queries.size(); ++index) {
            if (index > 1 && (index + phase) % choose_sample_step(endpoint) != 0) continue;
            ask(fmt::format("linked=true&today={}&{}", today, queries[index]));
        }
    }
    return questions;
}

/// Asks for each digest under its own key, and under that of a record which the reader may see.
Questions ask_disclosures(const Subject& subject, const Endpoint& endpoint) {
    std::string open_key;
    for (const auto& record : subject.world.model.list_records(subject.world.model.today))
        if (record.owner == "alpha" && record.cell("district").show() == "passed")
            open_key = record.key;
    Strings bodies;
    for (const Json& change : subject.changes) {
        Json::Array values;
        const auto text = base::write_json(change);
        for (const auto digest : contract::find_digests(text))
            for (const auto& key : {client::text_of(change, "key"), open_key})
                values.push_back(
                    Json::object({{"digest", digest},
                                  {"height", client::number_of(change, "height")},
                                  {"key", key},
                                  {"transaction", client::text_of(change, "transaction")}}));
        bodies.push_back(
            base::write_json(Json::object({{"collection", "items"}, {"values", values}})));
    }
    return post_each(subject, endpoint, bodies);
}

Strings list_exports(const Subject& subject) {
    Strings lists{
        R"({"collection":"items"})", R"({"collection":"tools"})",
        R"({"collection":"items","labels":"en"})", R"({"collection":"items","q":"7000"})",
        fmt::format(R"({{"collection":"items","at":{}}})", list_earlier_blocks(subject).front())};
    lists.push_back(fmt::format(R"({{"collection":"items","titles":true,"q":"{}"}})",
                                subject.hidden.at("maker").back().first));
    for (const auto& probe : subject.probes)
        if (probe.is_number || probe.column == "tool")
            lists.push_back(
                fmt::format(R"({{"collection":"{0}","labels":"en","group":"{1}","sort":"{1}"}})",
                            probe.collection, probe.column));
    return lists;
}

Questions ask_workbooks(const Subject& subject, const Endpoint& endpoint) {
    return post_each(subject, endpoint,
                     {list_exports(subject).front(),
                      R"({"name":"items","labels":"en","rows":[["tool"],["T1"],["T2"]]})"});
}

Questions ask_spreadsheets(const Subject& subject, const Endpoint& endpoint) {
    Strings bodies{R"({"format":"csv","list":{"collection":"items"}})",
                   R"({"format":"csv","changes":{"collection":["items","tools"]}})"};
    for (const auto& list : list_exports(subject))
        bodies.push_back(fmt::format(R"({{"format":"xlsx","list":{}}})", list));
    return post_each(subject, endpoint, bodies);
}

Questions ask_statements(const Subject& subject, const Endpoint& endpoint) {
    return post_each(subject, endpoint, {R"({"collections":["items","tools"],"private":true})"});
}

/// A preview says whether a cell changes its record, and whether it has an earlier value.
Questions ask_previews(const Subject& subject, const Endpoint& endpoint) {
    Strings bodies;
    for (const auto& column : subject.world.model.declared.list_columns()) {
        if (!subject.hidden.contains(column.id) ||
            (!column.is_for_cashier && column.id != "person"))
            continue;
        auto body =
            fmt::format("{{\"check\":true,\"decimal_mark\":\"point\"}}\nid,{}\n", column.name);
        for (const auto& value : subject.hidden.at(column.id))
            body += fmt::format("{},{}\n", value.key, value.first);
        bodies.push_back(body);
    }
    return post_each(subject, endpoint, bodies);
}

Questions ask_dry_runs(const Subject& subject, const Endpoint& endpoint) {
    const Json& change = subject.changes.front();
    const auto& model = subject.world.model;
    const auto stored = subject.world.product.admin().node.get("/v1/records/items?key=" +
                                                               client::text_of(change, "key"));
    const Json& value = client::member_of(client::list_of(stored, "records").at(0), "value");
    auto record = Json::object({{"id", client::text_of(change, "key")}});
    for (const auto& column : model.declared.list_columns())
        if (const Json* cell = value.find(column.name); cell != nullptr && !column.is_computed())
            record.set(column.name, *cell);
    const auto action = Json::object({{"action", "update_item"},
                                      {"reason", "A test"},
                                      {"record", record},
                                      {"revision", client::number_of(value, "revision")}});
    Strings bodies;
    for (const auto& wallet : {subject.wallet, subject.world.product.node().user("alice").wallet()})
        bodies.push_back(base::write_json(
            Json::object({{"actions", Json::Array(1, action)}, {"wallet", wallet}})));
    return post_each(subject, endpoint, bodies);
}

Questions ask_own_views(const Subject& subject, const Endpoint& endpoint) {
    Strings bodies;
    for (const auto& probe : subject.probes)
        if (!probe.guesses.empty())
            bodies.push_back(
                fmt::format(R"({{"id":"a","collection":"{}","name":"A","base":"","query":"",)"
                            R"("filters":[{{"member":"{}","op":"in","values":["{}"]}}]}})",
                            probe.collection, probe.column, probe.guesses.front()));
    return post_each(subject, endpoint, bodies);
}

Questions ask_inbox(const Subject& subject, const Endpoint& endpoint) {
    const auto& numbers = subject.path_values.at("{entry}");
    if (endpoint.method == "GET") return {{subject.fill_path(endpoint.path).front()}};
    if (endpoint.path.ends_with("reject"))
        return post_each(subject, endpoint,
                         {base::write_json(Json::object(
                             {{"numbers", Json::Array(numbers.begin(), numbers.end())}}))});
    Strings bodies{"{}"};
    for (const auto& word : subject.words)
        bodies.push_back(base::write_json(Json::object({{"search", word}})));
    return post_each(subject, endpoint, bodies);
}

Questions ask_keys(const Subject& subject, const Endpoint& endpoint) {
    const Json::Array texts(subject.words.begin(), subject.words.end());
    return post_each(subject, endpoint, {base::write_json(Json::object({{"texts", texts}}))});
}

Questions ask_identifiers(const Subject& subject, const Endpoint& endpoint) {
    return post_each(subject, endpoint, {R"({"column":"id","count":1})"});
}

Questions ask_mentions(const Subject& subject, const Endpoint& endpoint) {
    Strings queries;
    for (const auto& probe : subject.probes)
        for (const auto& guess : probe.guesses)
            queries.push_back(
                fmt::format("member={}&text={}", probe.column, base::percent_encode(guess)));
    return ask_with(subject, endpoint, queries);
}

/// The designer counts the records that a change would break.
Questions ask_designer(const Subject& subject, const Endpoint& endpoint) {
    auto source = subject.world.product.request_source();
    const auto edit = Json::object({{"collection", "items"},
                                    {"member", "district"},
                                    {"value", "absent"},
                                    {"verb", "retire_choice"}});
    return post_each(
        subject, endpoint,
        {base::write_json(Json::object({{"source", source}})),
         base::write_json(Json::object({{"edits", Json::Array(1, edit)}, {"source", source}}))});
}

/// A button compares each hidden value with a guess, and would put the result into a private or a
/// public column.
Questions ask_button_values(const Subject& subject, const Endpoint& endpoint) {
    const auto& declared = subject.world.model.declared;
    const auto& tool = declared.column("tool").name;
    Strings sources{declared.column("person").name, tool + ".maker", tool + ".kit.site"};
    for (const auto& probe : subject.probes)
        if (probe.collection == "items" && !probe.guesses.empty())
            sources.push_back(fmt::format(R"(if({} {}, "yes", "no"))", probe.column,
                                          probe.is_number
                                              ? "> " + probe.guesses.front()
                                              : "== " + base::quote_json(probe.guesses.front())));
    Json::Array keys;
    for (const auto& [key, versions] : subject.world.model.histories) keys.emplace_back(key);
    Strings bodies;
    for (const auto& source : sources)
        for (const char* column : {"maker", "serial"}) {
            const auto formula =
                Json::object({{"collection", "tools"}, {"column", column}, {"source", source}});
            bodies.push_back(base::write_json(Json::object(
                {{"collection", "items"}, {"formulas", Json::Array(1, formula)}, {"keys", keys}})));
        }
    for (const auto& probe : subject.probes) {
        if (probe.collection != "items") continue;
        const auto emptying =
            Json::object({{"collection", "items"}, {"column", probe.column}, {"source", ""}});
        bodies.push_back(base::write_json(Json::object({{"collection", "items"},
                                                        {"edits", 1},
                                                        {"formulas", Json::Array(1, emptying)},
                                                        {"keys", keys}})));
    }
    return post_each(subject, endpoint, bodies);
}

Questions post_contract(const Subject& subject, const Endpoint& endpoint) {
    const auto contract = subject.world.product.admin().node.get("/v1/state/epochs/contract.life");
    return post_each(subject, endpoint, {base::write_json(Json::object({{"contract", contract}}))});
}

/// The proposal compares each cell with the names of records.
Questions ask_second_workbook(const Subject& subject, const Endpoint& endpoint) {
    std::string header = "Id";
    std::string row = "1";
    for (const auto& word : subject.words) {
        header += "\tGuess";
        row += '\t' + word;
    }
    constexpr const char* kChoices = R"({"add_to":"life","sheets":[{"name":"","header_row":1}]})";
    return post_each(subject, endpoint, {fmt::format("{}\n{}\n{}\n", kChoices, header, row)});
}

Questions ask_changes(const Subject& subject, const Endpoint& endpoint) {
    return ask_with(subject, endpoint,
                    {"collection=items&collection=tools&limit=1000", "collection=items&after=start",
                     "collection=items&compact=true&only_changed=true"});
}

Questions ask_events(const Subject& subject, const Endpoint& endpoint) {
    const auto network = subject.world.product.admin().node.get("/v1/network");
    auto query = fmt::format("status=true&last_event_id={}.0.0.0&changed=items&refers=wallets/{}",
                             *network.find("id")->string(), subject.wallet);
    for (const auto& record : subject.path_values.at("{collection}/{key}"))
        query += "&refers=" + record;
    for (const auto& probe : subject.probes) query += "&changed=items." + probe.column;
    return ask_with(subject, endpoint, {query});
}

Questions ask_proofs(const Subject& subject, const Endpoint& endpoint) {
    return ask_with(subject, endpoint,
                    {"record=" + subject.path_values.at("{collection}/{key}").back()});
}

Questions ask_applied(const Subject& subject, const Endpoint& endpoint) {
    return ask_with(subject, endpoint, {"id=" + subject.path_values.at("{transaction}").front()});
}

Questions ask_about_others(const Subject& subject, const Endpoint& endpoint) {
    return ask_with(subject, endpoint, {"", "wallet=" + subject.world.product.admin().wallet()});
}

/// Adds a sample of the selections and orders of lists.  The formats take turns.
void add_flat_lists(const Subject& subject, const std::string& path, const Strings& formats,
                    std::size_t step, Questions& questions) {
    const std::string collection = path.contains("items") ? "items" : "tools";
    auto queries = list_selections(subject, collection);
    for (const auto& query : list_orders(subject, collection)) queries.push_back(query);
    for (auto index = subject.changes.size() % step; index < queries.size(); index += step) {
        std::string_view query = queries[index];
        if (query.starts_with(kWithTitles)) query.remove_prefix(kWithTitles.size());
        questions.push_back(
            {fmt::format("{}?{}&{}", path, formats[index % formats.size()], query)});
    }
}

Questions ask_tables(const Subject& subject, const Endpoint& endpoint) {
    const Strings formats{"format=json", "format=csv"};
    auto questions = ask_with(subject, endpoint, formats);
    for (const auto& path : subject.fill_path(endpoint.path))
        add_flat_lists(subject, path, formats, 3, questions);
    questions.push_back({fmt::format("/v1/tables/items?{}q={}", kWithTitles,
                                     subject.hidden.at("maker").back().first)});
    return questions;
}

Questions ask_published(const Subject& subject, const Endpoint& endpoint) {
    const Strings formats{"format=html", "format=json", "format=csv"};
    auto questions = ask_with(subject, endpoint, formats);
    questions.push_back({"/published/items/apply"});
    add_flat_lists(subject, subject.fill_path(endpoint.path).front(), formats, 1, questions);
    for (const auto& word : subject.words)
        questions.push_back({"/published/items/linked?q=" + base::percent_encode(word)});
    return questions;
}

/// No view publishes the private file.
Questions ask_pictures(const Subject& /*subject*/, const Endpoint& /*endpoint*/) {
    return {{"/published/items/linked/" + std::string(64, 'a')}};
}

/// The key is taken in both worlds, and each person is in only one of them.
Questions send_guesses(const Subject& subject, const Endpoint& endpoint) {
    const auto& model = subject.world.model;
    const auto key = model.declared.is_numbered ? "" : "id=" + model.histories.rbegin()->first;
    const auto& person = subject.hidden.at("person").back();
    auto questions = ask_plainly(subject, endpoint);
    for (const auto& guess : Strings{person.first, person.second, std::string(999, 'x')})
        questions.push_back(
            {"/published/items/apply", fmt::format("{}&{}={}&{}.maker={}&form.declaration=yes", key,
                                                   model.declared.column("person").name, guess,
                                                   model.declared.column("tool").name,
                                                   subject.hidden.at("maker").back().first)});
    return questions;
}

/// After a private column was removed and a public one added, the node suspects new readers.
Question write_item(const Subject& subject, const std::string& key, Json body) {
    if (subject.world.model.declared.needs_reasons) body.set("_reason", "A test");
    return {"/v1/tables/items/" + key + "?accept_new_readers=true", base::write_json(body)};
}

/// Each guess changes nothing in the first world.  A node that noticed this could keep the
/// revision, or accept a column that the caller may not write.
Questions patch_guesses(const Subject& subject, const Endpoint& /*endpoint*/) {
    const auto& declared = subject.world.model.declared;
    Questions questions;
    const auto add = [&](const std::string& key, const char* id, const std::string& text) {
        questions.push_back(
            write_item(subject, key, Json::object({{declared.column(id).name, text}})));
    };
    add(subject.hidden.at("person").back().key, "receipt", "1");
    for (const char* id : {"paid", "person", "price", "visit"})
        if (const auto values = subject.hidden.find(id); values != subject.hidden.end())
            add(values->second.back().key, id, values->second.back().first);
    return questions;
}

std::string guess_tool(const Subject& subject, const char* key) {
    return base::write_json(Json::object({{"id", key},
                                          {"maker", subject.hidden.at("maker").back().first},
                                          {"serial", "2"},
                                          {"site", subject.hidden.at("site").back().first}}));
}

/// T2 exists, and has these values in the first world.
Questions create_guesses(const Subject& subject, const Endpoint& /*endpoint*/) {
    return {{"/v1/tables/tools", guess_tool(subject, "T2")},
            {"/v1/tables/tools", guess_tool(subject, "T3")}};
}

Questions call_with_guess(const Subject& subject, const Endpoint& /*endpoint*/) {
    const auto stored = subject.world.product.admin().node.get("/v1/state/tools/T2");
    return {{"/v1/actions/update_tool",
             fmt::format(R"({{"record":{},"revision":{}}})", guess_tool(subject, "T2"),
                         client::number_of(stored, "revision"))}};
}

Questions delete_hidden_record(const Subject& subject, const Endpoint& /*endpoint*/) {
    return {write_item(subject, subject.hidden.at("person").back().key, Json::object())};
}

std::vector<Topic> list_topics() {
    using enum Reach;
    // clang-format off
    return {
        {private_values, ask_list, {"/v1/private/{collection}", "/v1/totals/{collection}/private",
            "/v1/keys/{collection}/private"}},
        {private_values, ask_at_heights, {"/v1/private/{collection}/{key}"}},
        {private_values, ask_plainly, {"/v1/private/{collection}/{key}/history",
            "/v1/attention/views"}},
        {private_values, ask_changes, {"/v1/change-log/private"}},
        {private_values, ask_disclosures, {"/v1/disclosures"}},
        {private_values, ask_previews, {"/v1/import/{action}"}},
        {private_values, ask_workbooks, {"/v1/workbook"}},
        {private_values, ask_spreadsheets, {"/v1/spreadsheets"}},
        {private_values, ask_statements, {"/v1/statements"}},
        {private_values, ask_button_values, {"/v1/design/values"}},
        {private_values, ask_tables, {"GET /v1/tables/{table}"}, Asker::cashier_account},
        {private_values, ask_at_heights, {"GET /v1/tables/{table}/{key}"}, Asker::cashier_account},
        {success, ask_plainly, {"/v1/tables", "/v1/tables/openapi.json"}, Asker::cashier_account},
        {success, patch_guesses, {"PATCH /v1/tables/{table}/{key}"}, Asker::cashier_account},
        {success, create_guesses, {"POST /v1/tables/{table}"}, Asker::clerk_account},
        {success, delete_hidden_record, {"DELETE /v1/tables/{table}/{key}"}, Asker::clerk_account},
        {success, call_with_guess, {"/v1/actions/{name}"}, Asker::clerk_account},
        {success, ask_published, {"GET /published/{table}/{view}"}, Asker::stranger},
        {refusal, ask_pictures, {"/published/{table}/{view}/{picture}"}, Asker::stranger},
        {success, send_guesses, {"POST /published/{table}/{view}"}, Asker::stranger},
        {success, ask_list, {"/v1/records/{collection}", "/v1/totals/{collection}",
            "/v1/keys/{collection}"}},
        {success, ask_changes, {"/v1/change-log", "/v1/changes"}},
        {success, ask_events, {"/v1/events"}},
        {success, ask_dry_runs, {"/v1/dry-run"}},
        {success, ask_own_views, {"POST /v1/own-views"}},
        // The account may add records, but may read only a part of them.
        {private_values, ask_inbox, {"/v1/inbox"}, Asker::clerk_account},
        {refusal, ask_inbox, {"/v1/inbox/entries/{entry}",
            "/v1/inbox/entries/{entry}/files/{index}"}, Asker::clerk_account},
        {private_values, ask_inbox, {"/v1/inbox/search"}},
        {success, ask_inbox, {"/v1/inbox/reject"}},
        {success, ask_keys, {"/v1/keys"}},
        {success, ask_identifiers, {"/v1/identifiers/{collection}"}},
        {success, ask_mentions, {"/v1/mentions/{collection}"}},
        {success, ask_plainly, {"/v1/unerased/{collection}"}},
        {success, ask_designer, {"/v1/design/compile"}},
        {success, ask_plainly, {"GET /v1/registers", "/v1/registers/{contract}"}},
        {success, post_contract, {"POST /v1/registers"}},
        {success, ask_second_workbook, {"/v1/design/proposal"}},
        {success, ask_proofs, {"/v1/proofs"}},
        {success, ask_applied, {"/v1/applied"}},
        {success, ask_about_others, {"/v1/rights", "/v1/attention", "/v1/transactions"}},
        {success, ask_plainly, {"/v1/status", "/v1/network", "/v1/welcome", "/v1/chain",
            "/v1/blocks", "/v1/blocks/{block}", "/v1/transactions/{transaction}", "/v1/functions",
            "/v1/functions/{function}", "/v1/contracts", "/v1/contracts/{contract}",
            "/v1/organisations", "/v1/uploads/{wallet}", "/v1/wallets/{wallet}", "/v1/collections",
            "/v1/state/{collection}", "/v1/state/{collection}/{key}",
            "/v1/history/{collection}/{key}", "/v1/trails/{collection}",
            "/v1/proofs/{collection}/{key}", "/v1/proofs/{transaction}", "/v1/succession",
            "/v1/sites",
            "GET /v1/own-views", "GET /v1/published", "GET /v1/check-page",
            "/v1/wallets/{wallet}/organisation-plan"}},
        // These are only for operators, managers, or the sender of a lost transaction.
        {refusal, ask_plainly, {"/metrics", "/v1/exports", "/v1/backup", "/v1/backup/receipt",
            "/v1/reads", "/v1/rights/acceptances", "/v1/disclosures/{transaction}",
            "POST /v1/published", "/v1/published/{table}/{view}", "/v1/service-accounts",
            "/v1/service-accounts/{account}/remove", "/v1/service-accounts/{account}/confirm",
            "/v1/service-accounts/{account}/keys",
            "/v1/service-accounts/{account}/keys/{key_id}/revoke"}},
        // The node of a test has no bytes of files.  They are encrypted with a private value.
        {refusal, ask_plainly, {"/v1/files", "/v1/files/{file}", "/v1/files/{file}/status",
            "/v1/files/{file}/torrent", "/v1/torrents", "/v1/torrents/{file}", "/announce"}},
        // The check page has only what its site shows to anybody.
        {refusal, ask_plainly, {"/check", "/check/{file}", "/.well-known/jwt-vc-issuer/check",
            "POST /v1/check-page"}},
        // The reader writes during the life, and both worlds must tell the same story.
        {refusal, ask_plainly, {"/v1/tokens", "/v1/batches"}},
        // These read no records of a register.
        {refusal, ask_plainly, {"/", "/app/main.css", "/app/pages.css", "/app/{script}", "/docs",
            "/docs/style.css", "/docs/{document}", "/healthz", "/readyz", "/v1/openapi.json",
            "/v1/peer",
            "/v1/errors/{code}", "/.well-known/jwks.json", "/v1/login", "/v1/login/challenge",
            "/v1/login/keep", "/v1/login/resume",
            "/v1/login/jwks.json", "/v1/sessions", "/v1/logout", "/v1/browser/open",
            "/v1/browser/poll", "/v1/browser/enter", "/v1/browser/renew", "/v1/browser/request",
            "/v1/sign-on", "/v1/sign-on/begin", "/v1/sign-on/finish", "/v1/sign-on/renew",
            "/v1/sign-on/end", "/v1/sign-on/confirm", "/v1/sign-on/sign", "/v1/sign-on/token",
            "/v1/sign-on/take-over", "/v1/sign-on/link", "/v1/sign-on/approve",
            "/v1/sign-on/decline", "/v1/mail", "/v1/mail/subscribe", "/v1/mail/confirm",
            "/v1/mail/unsubscribe", "/v1/join-requests", "/v1/join-requests/decline",
            "/v1/organisation-requests", "/v1/organisation-requests/{request}",
            "/v1/organisations/{organisation}", "/v1/protocol-check", "/v1/vouchers",
            "/v1/checkpoint", "/v1/design/cells", "/v1/own-views/remove"}}};
    // clang-format on
}

}  // namespace

const Topic& find_topic(const Endpoint& endpoint) {
    static const auto topics = list_topics();
    const auto name = fmt::format("{} {}", endpoint.method, endpoint.path);
    for (const auto& topic : topics)
        for (const auto path : topic.paths)
            if (path == endpoint.path || path == name) return topic;
    throw BrokenPromise{"an endpoint has no questions",
                        "Add " + name + " to src/testing/lives/worlds/questions.cpp."};
}

}  // namespace lives
