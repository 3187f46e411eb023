// SPDX-License-Identifier: Apache-2.0
#include "tables/exports/export_service.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <functional>
#include <string>
#include <string_view>
#include <utility>

#include "base/base64url.hpp"
#include "client/transport.hpp"
#include "csv/table.hpp"
#include "tables/exports/list_report.hpp"
#include "tables/exports/log_sheet.hpp"
#include "tables/table_service.hpp"
#include "test_node/test_node.hpp"

namespace tables {

using testing::HasSubstr;
using testing::Not;

namespace {

constexpr const char* kExportedSource = R"(contract shop version 1;
collection tools title "{name}" {
    key id: string(1..9);
    name: string(1..40);
    create, update;
}
collection loans title "{tool} {due}" {
    key id: string(1..9);
    tool: ref tools;
    due: date;
    fee: decimal(2);
    state: string("open", "back");
    borrower: private string(1..40);
    create, update;
}
labels "de" { loans.state."open": "offen"; })";

struct ServedExport {
    api::Response last_line = {};
    std::string file = {};
};

ServedExport request_export(const client::Node& node, std::string body) {
    ServedExport served;
    const auto receive = [&](std::string_view text) {
        const auto line = base::parse_json(text).value();
        if (const auto* piece = line.find("bytes"))
            served.file += base::base64url_decode(*piece->string()).value();
    };
    served.last_line =
        report_refusals([&] { return serve_export({node, {}, {}, std::move(body), receive}); });
    if (served.file.starts_with(csv::kByteOrderMark))
        served.file.erase(0, csv::kByteOrderMark.size());
    return served;
}

/// Passes requests on to a node, and lets a test act before the second page of a list is read.
class BetweenPages : public client::Transport {
  public:
    BetweenPages(client::Node node, std::function<void()> act)
        : node_{std::move(node)}, act_{std::move(act)} {}

    http::HttpReply send(std::string_view method, const std::string& /*address*/,
                         const std::string& target, const http::HttpBody& body) override {
        if (act_ && target.contains("after=")) std::exchange(act_, {})();
        // Short pages save the test a thousand records.
        auto shortened = target;
        if (const auto limit = target.find("limit=1000"); limit != std::string::npos)
            shortened.replace(limit, 10, "limit=2");
        return node_.send_with_retries(method, shortened, body);
    }
    http::HttpReply stream(const std::string& /*address*/, const std::string& target,
                           const http::StreamedRequest& request) override {
        return node_.stream(target, request);
    }

  private:
    client::Node node_;
    std::function<void()> act_;
};

class ExportService : public testing::Test {
  protected:
    ExportService() {
        reader().submit(R"([{"action":"create_tool","record":{"id":"T1","name":"Saw"}},
            {"action":"create_tool","record":{"id":"T2","name":"=1+1"}},
            {"action":"create_tool","record":{"id":"T3","name":"Drill"}},
            {"action":"create_tool","record":{"id":"T4","name":"Plane"}}])");
        reader().import_table(
            "loans", "id,tool,due,fee,state,borrower\nL1,T1,2027-03-01,1234.50,open,Zoë\n");
    }

    [[nodiscard]] const test_node::User& reader() const { return node_.user("founder"); }
    [[nodiscard]] const test_node::User& guest() const { return node_.user("carol"); }

  private:
    test_node::TestNode node_{{.source = kExportedSource}};
};

}  // namespace

TEST_F(ExportService, filters_sorts_and_hides_columns) {
    EXPECT_EQ(request_export(reader().node, R"({"format":"csv","list":{"collection":"tools",
        "where":{"id":{"ne":"T2"}},"sort":"-name","hidden":["name"]}})")
                  .file,
              "id,revision\nT1,1\nT4,1\nT3,1\n");
}

TEST_F(ExportService, escapes_formulas_unless_the_caller_wants_exact_texts) {
    const std::string request = R"({"format":"csv","list":{"collection":"tools","key":["T2"]})";
    const auto safe = request_export(reader().node, request + '}');
    EXPECT_THAT(safe.file, HasSubstr("T2,'=1+1,"));
    EXPECT_THAT(safe.last_line.body, HasSubstr(R"("escaped":["name"])"));
    const auto exact = request_export(reader().node, request + R"(,"exact":true})");
    EXPECT_THAT(exact.file, HasSubstr("T2,=1+1,"));
    EXPECT_THAT(exact.last_line.body, HasSubstr(R"("escaped":[])"));
}

TEST_F(ExportService, gives_private_values_only_to_readers) {
    for (const char* request :
         {R"({"format":"csv","list":{"collection":"loans"}})", R"({"format":"csv","changes":{}})",
          R"({"format":"csv","changes":{"wording":{}}})"}) {
        EXPECT_THAT(request_export(reader().node, request).file, HasSubstr("Zoë")) << request;
        EXPECT_THAT(request_export(guest().node, request).file,
                    testing::AllOf(HasSubstr("L1"), Not(HasSubstr("Zoë"))));
    }
}

TEST_F(ExportService, has_each_record_once_and_in_order_although_one_moves_meanwhile) {
    const auto rename = [this] {
        reader().submit(
            R"([{"action":"update_tool","record":{"id":"T1","name":"Axe"},"revision":1}])");
    };
    BetweenPages transport{reader().node, rename};
    const auto served =
        request_export(client::Node{"", std::nullopt, transport},
                       R"({"format":"csv","list":{"collection":"tools","sort":"name"}})");
    EXPECT_EQ(served.file, "id,name,revision\nT2,'=1+1,1\nT1,Axe,2\nT3,Drill,1\nT4,Plane,1\n");
}

TEST_F(ExportService, writes_the_change_log_in_the_words_of_the_client) {
    const auto file = request_export(reader().node, R"({"format":"csv","changes":{
        "collection":["loans"],"utc_offset":60,"wording":{"language":"de",
        "words":{"column.time":"Zeit","change.created":"Neu"},
        "labels":{"loans":"Leihen","loans.due":"Frist","create_loan":"Verleihen"}}}})")
                          .file;
    for (const char* part :
         {"Zeit (UTC+01:00),collection,record,key,", ",Leihen,Saw 01.03.2027,L1,Neu,Tool,,Saw,",
          ",Frist,,01.03.2027,", R"(,Fee,,"1.234,50",)", ",State,,offen,", ",Verleihen,"})
        EXPECT_THAT(file, HasSubstr(part));
    EXPECT_THAT(file, Not(HasSubstr("Revision")));
}

TEST_F(ExportService, stops_at_its_limits) {
    const auto list = base::Json::object({{"collection", "tools"}});
    LogWording wording;
    EXPECT_EQ(read_list_report(reader().node, list, {12}).rows.rows.size(), 5U);
    for (const ExportLimit limit : {ExportLimit{.cells_max = 11}, ExportLimit{.bytes_max = 99}}) {
        EXPECT_THROW(read_list_report(reader().node, list, limit), ExportLimit::Exceeded);
        EXPECT_THROW(read_log_sheet(reader().node, {}, wording, limit), ExportLimit::Exceeded);
    }
}

TEST_F(ExportService, refuses_a_wrong_request) {
    for (const char* request :
         {"", "[]", R"({"format":"csv"})", R"({"format":"ods","changes":{}})",
          R"({"format":"csv","changes":{},"list":{}})", R"({"format":"csv","changes":{"from":1}})",
          R"({"format":"csv","changes":{"wording":{"words":{"a":1}}}})",
          R"({"format":"csv","list":{"collection":"tools","columns":["id"]}})"})
        EXPECT_EQ(request_export(reader().node, request).last_line.status, 400) << request;
    EXPECT_EQ(request_export(reader().node, R"({"format":"csv","list":{"collection":"tool"}})")
                  .last_line.status,
              409);
}

}  // namespace tables
