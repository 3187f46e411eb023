// SPDX-License-Identifier: Apache-2.0
// Each way of reading must say the same about a cell that is empty, erased or withheld.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/loose_json.hpp"
#include "base/percent.hpp"
#include "client/changes/compared_contract.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/records.hpp"
#include "client/sign_in.hpp"
#include "lang/compiler.hpp"
#include "tables/exports/export_selection.hpp"
#include "tables/exports/list_report.hpp"
#include "tables/exports/log_sheet.hpp"
#include "tables/import.hpp"
#include "tables/registers/typed_action.hpp"
#include "test_node/test_node.hpp"

namespace test_node {

namespace {

using base::Json;
using testing::HasSubstr;
using testing::Not;

constexpr const char* kMetersSource = R"(contract grid version 1;
collection meters keep history {
    key id: string(1..9);
    district: string("north", "south");
    tenant: private string(1..40);
    deposit?: private string(1..9);
    bond?: private string(1..9);
    tariff?: private string("day", "night");
    note?: private string(1..40);
    fee?: private decimal(2);
    derived twice = fee * 2;
    create, update, delete, erase by clerk;
    update fee by cashier;
    read tenant, fee by visitor if district == "north";
    read tenant by quiet if !exists(note);
    read tenant by auditor if bond != "7";
}
collection readings {
    key id: string(1..9);
    meter: ref meters;
    derived tariff = meter.tariff;
    create by clerk;
}
view "Plain" = meters where !exists(note) publish id;
view "Dear" = meters where fee > 20;
)";

constexpr const char* kMeters = "id,district,tenant,deposit,bond,tariff,note,fee\n"
                                "M1,north,Ann Lee,7,7,day,gate 4,12.50\n"
                                "M2,north,Bo Kim,8,8,night,,30.00\n"
                                "M3,south,Cy Roe,9,9,day,,45.00\n";

class CellStates : public testing::Test {
  protected:
    CellStates() { clerk.import_table("meters", kMeters); }

    /// Returns the answer of a path below `/v1/`, or else its status.
    [[nodiscard]] std::string get(const std::string& user, const std::string& path) const {
        const auto reply = node.user(user).node.send("GET", "/v1/" + path);
        return reply.status == 200 ? reply.body : std::to_string(reply.status);
    }
    /// Returns the keys of a list, and `?` for each undecided record.
    [[nodiscard]] std::string list(const std::string& user, const std::string& query) const {
        auto text = get(user, "private/meters?" + query);
        const auto page = base::parse_json(text).value();
        if (page.members() == nullptr) return text;
        std::string keys;
        for (const Json& row : client::list_of(page, "records"))
            keys += client::text_of(row, "key");
        return keys +
               std::string(static_cast<std::size_t>(base::loose::number_or(page, "undecided", 0)),
                           '?');
    }
    void erase(const std::string& key, const std::string& column) const {
        clerk.submit(
            fmt::format(R"([{{"action":"erase_meter","id":"{}","erased":["{}"]}}])", key, column));
    }
    void update(const User& user, const std::string& key, const std::string& members) const {
        const auto stored = clerk.node.get("/v1/state/meters/" + key);
        auto record = base::parse_json('{' + members + '}').value();
        for (const char* name : {"id", "district"})
            if (record.find(name) == nullptr) record.set(name, client::member_of(stored, name));
        user.submit(base::write_json(
            Json::Array{Json::object({{"action", "update_meter"},
                                      {"record", record},
                                      {"revision", client::member_of(stored, "revision")}})}));
    }
    /// Takes arguments as `jotchain submit` does.
    void correct(const std::vector<std::string>& arguments) const {
        std::optional<tables::PartialUpdate> partial;
        client::FileArguments files{false};
        const auto given =
            tables::read_named_action(clerk.node, "update_meter", arguments, false, partial, files);
        auto action = tables::complete_update(clerk.node, clerk.key, partial.value(), given, false);
        clerk.submit(base::write_json(Json::Array{std::move(action)}));
    }
    void edit(const design::Change& change) const {
        node.user("founder").change_register("grid", {{"meters", change}});
    }
    void begin_conversion(const std::string& column) const {
        edit(design::ConvertColumn{
            column, "Old", {.kind = design::Kind::integer, .is_private = true}, "It is missing"});
    }
    /// Returns the fault of each row, or else its status.  A new row has its warnings too.
    [[nodiscard]] std::vector<std::string> check_import(const std::string& csv) const {
        const auto fields = tables::request_import_fields(clerk.node, "meters");
        const tables::ImportFile file{csv, fields, {}, clerk.node.clock()};
        tables::Import task{
            clerk.node, {.action = fields.action(), .prints_warning = false}, file, {}};
        task.check(clerk.key, {});
        std::vector<std::string> results;
        for (const auto& row : task.rows()) {
            results.push_back(row.fault ? row.fault->code : row.is_unsaved() ? "saved" : "same");
            for (const auto& warning : row.warnings)
                if (row.status == tables::RowStatus::added) results.back() += ' ' + warning.code;
        }
        return results;
    }

    TestNode node{{.source = kMetersSource,
                   .users = {{"alice", {"clerk", "reads_meters"}},
                             {"bob", {"visitor", "cashier"}},
                             {"carol", {"quiet"}},
                             {"dave", {"auditor"}},
                             {"erin", {"cashier"}}}}};
    const User& clerk = node.user("alice");
};

TEST_F(CellStates, an_old_file_undoes_no_erasure_and_no_correction_after_a_change_of_type) {
    const auto exported = clerk.export_table("meters");
    erase("M1", "deposit");
    update(clerk, "M2", R"("deposit":"80")");
    begin_conversion("deposit");
    for (const bool is_finished : {false, true}) {
        EXPECT_THAT(check_import(exported),
                    testing::ElementsAre("same", "same", is_finished ? "same" : "saved"));
        EXPECT_THAT(check_import("id,district,tenant,deposit\nM1,north,,7\nM2,north,,8"),
                    testing::ElementsAre("restores_erased", "reverts"));
        if (is_finished) break;
        update(clerk, "M2", R"("deposit":[],"deposit_2":80)");
        update(clerk, "M3", R"("deposit":[],"deposit_2":9)");
        edit(design::RemoveColumn{"deposit"});
    }
}

TEST_F(CellStates, an_emptied_cell_stays_protected_and_unchanged_after_a_change_of_type) {
    update(clerk, "M1", R"("deposit":[])");
    erase("M1", "deposit");
    erase("M2", "deposit");
    begin_conversion("deposit");
    const std::string file = "id,district,tenant,deposit\nM1,north,Al Lee,7";
    EXPECT_THAT(check_import(file), testing::ElementsAre("restores_erased"));
    update(clerk, "M3", R"("deposit":[],"deposit_2":9)");
    edit(design::RemoveColumn{"deposit"});
    const auto table = client::request_table(clerk.node, "meters");
    client::RecordReader reader{clerk.node, client::request_collection(clerk.node, "meters"),
                                &clerk.key};
    for (const char* key : {"M1", "M2"}) {
        update(clerk, key, R"("fee":"1.00")");
        Json::Array versions;
        reader.read_history(key, [&](Json version) { versions.push_back(std::move(version)); });
        const auto joined = table->lineage.join_change(
            Json::object({{"after", client::member_of(versions[0], "value")},
                          {"before", client::member_of(versions[1], "value")},
                          {"changed", client::member_of(versions[0], "changed")}}));
        EXPECT_THAT(client::texts_of(joined, "changed"), testing::ElementsAre("fee", "revision"));
        EXPECT_THAT(client::texts_of(joined, "converted"), testing::IsEmpty());
    }
    EXPECT_THAT(check_import(file), testing::ElementsAre("restores_erased"));
}

TEST_F(CellStates, emptying_a_column_includes_the_member_that_it_replaces) {
    begin_conversion("deposit");
    correct({"id=M1", "deposit_2="});
    EXPECT_EQ(list("alice", "empty.deposit_2=true"), "M1??");
}

TEST_F(CellStates, a_required_column_cannot_be_emptied_after_a_change_of_type) {
    begin_conversion("tenant");
    EXPECT_THROW(correct({"id=M1", "tenant="}), client::RefusedError);
    EXPECT_THROW(correct({"id=M1", "tenant_2="}), client::RefusedError);
    for (const char* id : {"id=M1", "id=M2", "id=M3"}) correct({id, "tenant=", "tenant_2=5"});
    edit(design::RemoveColumn{"tenant"});
    EXPECT_THROW(correct({"id=M1", "tenant_2="}), client::RefusedError);
    EXPECT_EQ(list("alice", "where.tenant_2=5"), "M1M2M3");
}

TEST_F(CellStates, an_erased_required_cell_blocks_no_update_after_two_changes_of_type) {
    erase("M1", "tenant");
    begin_conversion("tenant");
    for (const char* id : {"id=M2", "id=M3"}) correct({id, "tenant=", "tenant_2=5"});
    update(clerk, "M1", R"("fee":"1.00")");
    edit(design::RemoveColumn{"tenant"});
    update(clerk, "M1", R"("fee":"2.00")");
    edit(design::ConvertColumn{"tenant_2",
                               "Old",
                               {.kind = design::Kind::decimal,

                                .is_private = true},
                               "It is missing"});
    update(clerk, "M1", R"("fee":"3.00")");
    EXPECT_THAT(get("alice", "tables/meters/M1"), HasSubstr(R"("tenant_2_2":"erased")"));
}

TEST_F(CellStates, the_end_of_a_change_of_type_warns_of_records_that_are_not_converted) {
    const auto source = client::text_of(clerk.node.get("/v1/contracts/grid"), "source");
    const auto replace = [](std::string text, const std::string& from, const std::string& to) {
        return text.replace(text.find(from), from.size(), to);
    };
    const auto write_version = [&](const std::string& version, const std::string& members) {
        return replace(replace(source, "version 1", version), "deposit?: private string(1..9);",
                       "deposit_2?: private int; " + members);
    };
    node.user("founder").register_source(
        write_version("version 2", "deposit?: private string(1..9) replaced by deposit_2;"));
    const auto text = write_version("version 3", "removed deposit;");
    const client::ComparedContract last{clerk.node,
                                        {"grid.jot", text, lang::compile(text).value()}};
    erase("M1", "deposit");
    update(clerk, "M2", R"("deposit":[],"deposit_2":8)");
    EXPECT_THAT(client::describe_unconverted(clerk.node, last),
                testing::ElementsAre(HasSubstr("not converted to deposit_2: 1.")));
    update(clerk, "M3", R"("deposit":[],"deposit_2":9)");
    EXPECT_THAT(client::describe_unconverted(clerk.node, last), testing::IsEmpty());
}

TEST_F(CellStates, totals_and_exports_agree_during_a_change_of_type) {
    clerk.import_table("meters", "id,district,tenant,deposit\nM4,south,Di,much\nM5,south,Ed,100");
    erase("M5", "deposit");
    begin_conversion("deposit");
    update(clerk, "M1", R"("deposit":[],"deposit_2":7)");
    const std::string path = "totals/meters/private?of=deposit_2";
    EXPECT_THAT(get("alice", path), HasSubstr(R"({"count":3,"erased":1,"lacking":0,"max":9,)"
                                              R"("mean":"8.00","min":7,"missing":2,"sum":24})"));
    EXPECT_THAT(get("alice", path + "&group=district"),
                HasSubstr(R"({"count":2,"lacking":0,"max":8,"mean":"7.50","min":7,"sum":15})"));
    EXPECT_THAT(get("alice", path + "&key=M2"), HasSubstr(R"("min":8,"sum":8})"));
    EXPECT_THAT(get("alice", "totals/meters/private?group=deposit_2"),
                HasSubstr(R"("missing":4,"value":null)"));
    EXPECT_THAT(get("bob", path), HasSubstr(R"({"count":0,"lacking":2,"sum":0})"));
    for (const char* order : {"key", "tenant"}) {
        const auto request = Json::object(
            {{"collection", "meters"}, {"of", Json::Array{"deposit_2"}}, {"sort", order}});
        const auto totals = tables::read_list_report(clerk.node, request, {}).totals.value();
        EXPECT_THAT(totals.write_csv(',', csv::Formulas::kept),
                    HasSubstr("Total,5,3,2,24,8.00,7,9"));
    }
}

TEST_F(CellStates, the_group_without_a_value_counts_its_erased_cells) {
    update(clerk, "M1", R"("tariff":[])");
    erase("M2", "tariff");
    EXPECT_THAT(get("alice", "totals/meters/private?group=tariff"),
                HasSubstr(R"({"count":2,"erased":1,"members":{},"missing":1,"value":null})"));
    EXPECT_THAT(get("alice", "totals/meters/private?group=tariff&where.id=M1"),
                Not(HasSubstr("missing")));
    erase("M3", "fee");
    EXPECT_THAT(get("alice", "totals/meters/private?group=twice"),
                HasSubstr(R"({"count":1,"erased":1,"members":{},"missing":1,"value":null})"));
    for (const auto& [group, row] :
         {std::pair{"tariff", "(empty),2,1"}, {"twice", "(empty),1,1"}}) {
        const auto request = Json::object({{"collection", "meters"}, {"group", group}});
        const auto totals = tables::read_list_report(clerk.node, request, {}).totals.value();
        EXPECT_THAT(totals.write_csv(',', csv::Formulas::kept),
                    testing::AllOf(HasSubstr(",Records,Records (missing)\n"), HasSubstr(row)));
    }
}

TEST_F(CellStates, an_erased_cell_opens_no_row_after_a_change_of_type) {
    erase("M1", "bond");
    EXPECT_EQ(list("dave", ""), "M2M3");
    const auto source = client::text_of(clerk.node.get("/v1/contracts/grid"), "source");
    const auto write_version = [&](const std::string& version, const std::string& members) {
        auto next = source;
        for (const auto& [from, to] : {std::pair<std::string, std::string>{"version 1", version},
                                       {"bond?: private string(1..9);", members},
                                       {R"(bond != "7")", "bond_2 != 7"}})
            next.replace(next.find(from), from.size(), to);
        node.user("founder").register_source(next);
    };
    write_version("version 2",
                  "bond_2?: private int; bond?: private string(1..9) replaced by bond_2;");
    update(clerk, "M2", R"("bond":[],"bond_2":8)");
    EXPECT_EQ(list("alice", "ne.bond_2=7"), "M2??");
    update(clerk, "M3", R"("bond":[],"bond_2":9)");
    write_version("version 3", "bond_2?: private int; removed bond;");
    update(clerk, "M1", R"("note":"gate 5")");
    EXPECT_EQ(list("dave", ""), "M2M3");
    EXPECT_THAT(get("dave", "private/meters/M1"), Not(HasSubstr("Ann")));
    EXPECT_EQ(list("alice", "ne.bond_2=7"), "M2M3?");
    EXPECT_THAT(get("alice", "tables/meters/M1"), HasSubstr(R"({"bond_2":"erased"})"));
    update(clerk, "M1", R"("bond_2":1)");
    update(clerk, "M1", R"("bond_2":[])");
    EXPECT_EQ(list("dave", ""), "M1M2M3");
}

TEST_F(CellStates, an_emptied_cell_is_empty_and_an_erased_one_is_not) {
    const auto& admin = node.user("founder");
    client::sign_in(admin.node, "private", &admin.key)
        .post("/v1/published", base::parse_json(R"({"collection":"meters","on":true,"version":1,
                                                   "view":"Plain"})")
                                   .value());
    update(clerk, "M1", R"("note":[])");
    update(clerk, "M2", R"("note":"dog")");
    erase("M2", "note");
    erase("M3", "note");  // it has never had one
    EXPECT_EQ(list("carol", ""), "M1M3");
    EXPECT_EQ(list("alice", "empty.note=true"), "M1M3?");
    EXPECT_EQ(list("alice", "empty.note=or_missing"), "M1M2M3");
    const auto published =
        node.send({"GET", "/published/meters/Plain", "format=csv", "", "", "localhost"});
    EXPECT_THAT(published.body, testing::EndsWith("\nM1\nM3\n"));
    for (const char* path : {"history/meters/", "records/meters?key="}) {
        const std::string parameter = path[0] == 'h' ? "?emptied=true" : "&emptied=true";
        EXPECT_THAT(get("alice", path + ("M1" + parameter)), HasSubstr(R"("emptied":["note"])"));
        EXPECT_THAT(get("alice", path + ("M2" + parameter)), HasSubstr(R"({"note":"erased"})"));
    }
    tables::LogWording wording;
    const auto log =
        tables::read_log_sheet(clerk.node, {}, wording).sheet.write_csv(',', csv::Formulas::kept);
    EXPECT_THAT(log, HasSubstr("M1,changed,note,gate 4,,"));
    EXPECT_THAT(log, HasSubstr(",(erased),"));
}

TEST_F(CellStates, a_condition_on_a_withheld_value_is_refused_or_counted) {
    for (const char* query : {"gt.deposit=7", "ne.tariff=day", "empty.note=true", "sort=-note"}) {
        EXPECT_EQ(list("bob", query), "403") << query;
        EXPECT_EQ(get("bob", std::string{"tables/meters?"} + query), "403") << query;
    }
    EXPECT_EQ(get("bob", "totals/meters/private?ne.tariff=day"), "403");
    EXPECT_EQ(list("bob", "ne.fee=30.00&key=M1&key=M2&key=M3"), "M1?");
    EXPECT_EQ(list("bob", "empty.fee=false&key=M1&key=M3"), "M1M3");
    EXPECT_EQ(list("carol", "view=Dear"), "??");
    erase("M2", "fee");
    EXPECT_EQ(list("alice", "gt.twice=50&where.district=north"), "?");
    EXPECT_EQ(list("alice", "gt.fee=20&where.tariff=day"), "M3") << "M2 fails the other condition";
    EXPECT_THAT(get("alice", "totals/meters/private?gt.fee=20"),
                HasSubstr(R"("undecided":1,"undecided_erased":1)"));
    for (const char* path : {"private/meters?gt.twice=50", "tables/meters?gt.fee=20"})
        EXPECT_THAT(get("alice", path), HasSubstr(R"("undecided_erased":1)")) << path;
    EXPECT_THAT(get("bob", "private/meters?ne.fee=30.00&key=M3"),
                testing::Not(HasSubstr("undecided_erased")));
    EXPECT_THAT(get("alice", "tables/meters?gt.twice=50&format=csv"),
                testing::AllOf(HasSubstr("\nM3,"), testing::Not(HasSubstr("\nM2,"))));
    EXPECT_THAT(get("alice", "tables/meters?gt.twice=50&format=csv&with_undecided=true"),
                testing::ContainsRegex("\nM2,.*#erased,#erased.*\nM3,"));
    client::RecordReader reader{clerk.node, client::request_collection(clerk.node, "meters")};
    reader.read({.view = "Dear"}, [](const client::ListedRecord&) {});
    EXPECT_THAT(reader.note(), HasSubstr("1 record is left out"));
    client::RecordReader stranger{node.user("erin").node, reader.collection()};
    EXPECT_THAT([&] { stranger.read({.view = "Dear"}, [](const client::ListedRecord&) {}); },
                testing::ThrowsMessage<client::RefusedError>(HasSubstr("reads_meters")));
}

TEST_F(CellStates, a_mark_keeps_its_cell_and_a_text_like_a_mark_survives) {
    update(clerk, "M2", R"("note":"#withheld")");
    update(clerk, "M3", R"("note":"'#erased")");
    const auto before = clerk.export_table("meters");
    EXPECT_THAT(before, testing::AllOf(HasSubstr(",'#withheld,"), HasSubstr(",''#erased,")));
    const auto partial = get("bob", "tables/meters?format=csv");
    EXPECT_THAT(partial, HasSubstr("#withheld,#withheld,#withheld"));
    for (const auto& file : {partial, before, get("alice", "tables/meters?format=csv")})
        EXPECT_THAT(check_import(file), testing::Each("same")) << file;
    EXPECT_THAT(check_import("id,district,tenant,note\nM4,north,Di Fox,#withheld"),
                testing::ElementsAre("saved lacks_value"));
    clerk.import_table("meters", "id,district,tenant,note,fee\nM1,south,#erased,'#erased,#invalid");
    EXPECT_THAT(get("alice", "tables/meters/M1"),
                testing::ContainsRegex(R"("south","fee":"12.50".*"note":"#erased".*"Ann Lee")"));
}

TEST_F(CellStates, a_saved_filter_forgets_a_value_that_has_left_the_district) {
    const auto& visitor = node.user("bob");
    client::sign_in(visitor.node, "private", &visitor.key)
        .post("/v1/own-views", base::parse_json(R"({"base":"","collection":"meters","id":"a",
            "filters":[{"member":"tenant","op":"in","values":["Ann Lee","Bo Kim"]}],
            "name":"Two","query":""})")
                                   .value());
    update(clerk, "M2", R"("tenant":"Bo Lind")");
    update(clerk, "M1", R"("district":"south")");
    EXPECT_THAT(get("bob", "own-views"), HasSubstr(R"("values":["Bo Kim"])"));
}

TEST_F(CellStates, a_rename_or_an_open_conversion_is_not_the_work_of_the_next_author) {
    edit(design::RenameColumn{"note", "Remark"});
    begin_conversion("tenant");
    update(node.user("bob"), "M1", R"("fee":"1.00")");
    for (const char* path : {"history/meters/M1?limit=1", "change-log?collection=meters&limit=1"})
        EXPECT_THAT(get("bob", path), HasSubstr(R"("changed":["fee","revision"])"));
    EXPECT_THROW(
        clerk.submit(R"([{"action":"create_meter","record":{"id":"M4","district":"north"}}])"),
        client::RefusedError);
}

TEST_F(CellStates, a_renamed_choice_has_its_label_in_a_lookup_and_in_the_search) {
    clerk.import_table("readings", "id,meter\nR1,M2");
    edit(design::RenameChoice{"tariff", "night", "Off-peak"});
    EXPECT_EQ(list("alice", "q=peak"), "M2");
    EXPECT_EQ(list("alice", "q=peak+ann"), "");
    EXPECT_EQ(list("bob", "q=peak"), "??");
    EXPECT_THAT(get("bob", "records/meters?q=peak"), HasSubstr(R"("total":0)"));
    const auto report = tables::read_list_report(
        clerk.node, base::parse_json(R"({"collection":"readings","labels":"en"})").value(), {});
    EXPECT_THAT(report.rows.write_csv(',', csv::Formulas::kept), HasSubstr(",Off-peak,"));
}

TEST_F(CellStates, pages_in_a_private_or_derived_order_skip_no_unchanged_record) {
    for (const std::string order : {"sort=fee&limit=1", "sort=twice&limit=1"}) {
        clerk.submit(R"([{"action":"create_meter",
            "record":{"id":"M4","district":"north","tenant":"Eli Tor","fee":"0.01"}}])");
        const auto first = base::parse_json(get("alice", "private/meters?" + order)).value();
        const auto after = "&after=" + base::percent_encode(client::text_of(first, "next"));
        EXPECT_EQ(list("founder", order + after), "M1") << "nothing has changed yet";
        clerk.submit(R"([{"action":"delete_meter","id":"M4"}])");
        EXPECT_EQ(list("alice", order + after), "M1");
        EXPECT_THAT(get("alice", "private/meters?" + order + after), Not(HasSubstr("warning")));
        // The position of another person or order tells only its offset.
        EXPECT_EQ(list("founder", order + after), "M2");
        EXPECT_THAT(get("founder", "private/meters?" + order + after), HasSubstr("can skip"));
        EXPECT_THAT(get("alice", "private/meters?sort=tenant" + after), HasSubstr("can skip"));
    }
}

TEST_F(CellStates, a_private_column_takes_decimals_in_a_list_and_a_view_in_an_export) {
    EXPECT_EQ(list("alice", "in.fee=" + base::percent_encode("[12.5,30]")), "M1M2");
    tables::ExportSelection selection;
    selection.collection = "meters";
    selection.view = "Dear";
    const auto height = client::number_of(clerk.node.get("/v1/collections"), "height");
    EXPECT_EQ(tables::read_export_table(clerk.node, selection, height)
                  .to_sheet({"id"})
                  .write_csv(',', csv::Formulas::kept),
              "id\nM2\nM3\n");
}

}  // namespace

}  // namespace test_node
