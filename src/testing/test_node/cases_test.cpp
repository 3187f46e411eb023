// SPDX-License-Identifier: Apache-2.0
// Tests forms with a linked record, files and a declaration, and what the number on a receipt
// finds.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <filesystem>
#include <string>
#include <tuple>
#include <vector>

#include "base/base64url.hpp"
#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/sign_in.hpp"
#include "client/transactions.hpp"
#include "lang/compiler.hpp"
#include "os/whole_file.hpp"
#include "published/forms/entry_limits.hpp"
#include "published/forms/upload_slots.hpp"
#include "test_node/test_node.hpp"

namespace published {

namespace {

namespace loose = base::loose;
using base::Json;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

constexpr const char* kCaseTables = R"(contract office version 1;
collection holders {
    key id: string(1..9); name?: private string(1..40); photo?: private file(1 KB, "image/*");
    create by clerk;
}
collection licences {
    key no: number; holder: ref holders; deputy?: ref holders; plate?: string(1..9);
    papers?: private file; a?: file; b?: file; table?: file(1 MB, "text/csv");
    create, update by clerk;
}
)";
constexpr const char* kCaseForm = R"(form "Apply" = licences
    ask holder.name, holder.photo, plate, papers
    office "<Town hall>" declaration "It is <true>.";)";

std::string write_text_part(const std::string& name, const std::string& text) {
    return fmt::format("--B\r\nContent-Disposition: form-data; name=\"{}\"\r\n\r\n{}\r\n", name,
                       text);
}

std::string write_file_part(const std::string& name, const std::string& content,
                            const std::string& file = "C:\\my papers.html") {
    return write_text_part(name + R"("; filename=")" + file, content);
}

const std::string kCaseAnswers = write_text_part("holder.name", "Ada Berg") +
                                 write_text_part("plate", "AB-1") +
                                 write_text_part("form.declaration", "yes");
const std::string kCasePdf = "\xef\xbb\xbf\r\n%PDF-1.7 secret\r\n--" + std::string(200'000, 'x');

struct Cases : testing::Test {
    Cases() {
        sign_in("founder").post(
            "/v1/published",
            Json::object(
                {{"collection", "licences"}, {"on", true}, {"version", 1}, {"view", "Apply"}}));
    }

    [[nodiscard]] client::Credential sign_in(const std::string& user) const {
        return client::sign_in(node.user(user).node, "private", &node.user(user).key);
    }
    [[nodiscard]] api::Response send(const char* method, std::string body = "") const {
        api::Request request;
        request.set_target(method, "/published/licences/Apply");
        request.body = std::move(body);
        request.content_type = "multipart/form-data; boundary=B";
        return node.send(std::move(request));
    }
    [[nodiscard]] api::Response post(const std::string& parts) const {
        return send("POST", parts + "--B--\r\n");
    }
    /// Returns the number.
    [[nodiscard]] std::string apply() const {
        const auto page = post(kCaseAnswers + write_file_part("holder.photo", "", "") +
                               write_file_part("papers", kCasePdf));
        EXPECT_EQ(page.status, 200) << page.body;
        return page.body.substr(page.body.find(R"(id="number">)") + 12, 14);
    }
    [[nodiscard]] Json search(const std::string& user, const std::string& text) const {
        return sign_in(user).post("/v1/inbox/search", Json::object({{"search", text}}));
    }
    [[nodiscard]] std::string download(const std::string& user, const std::string& number,
                                       const char* index = "0") const {
        const auto reply = node.user(user).node.send(
            "GET", fmt::format("/v1/inbox/entries/{}/files/{}", number, index));
        return reply.status == 200 ? reply.body : std::to_string(reply.status);
    }
    [[nodiscard]] std::string locate_file(const std::string& number) const {
        return node.path_of("inbox." + number + ".0.file");
    }

    test_node::TestNode node{{std::string{kCaseTables} + kCaseForm,
                              {{"alice", {"clerk", "reads_holders", "reads_licences"}},
                               {"bob", {"clerk", "reads_licences"}}}}};
};

TEST(CaseForms, name_the_column_for_which_they_cannot_ask) {
    for (const auto& [columns, words] : std::vector<std::pair<std::string, std::string>>{
             {"holder.name, deputy.name", "only one reference"},
             {"plate.name", "no reference"},
             {"holder.age", "not a stored column"},
             {"holder.name.first", "not a stored column"},
             {"holder", "refers to another record"},
             {"table", "no PDF"},
             {"papers, a, b, holder.photo", "three files"},
             {"plate, plate", "twice"},
             {"plate office \"" + std::string(201, 'x') + '"', "200 characters"}}) {
        const auto compiled =
            lang::compile(fmt::format(R"({}form "F" = licences ask {};)", kCaseTables, columns));
        ASSERT_FALSE(compiled) << columns;
        EXPECT_THAT(compiled.error().front().message, HasSubstr(words));
    }
}

TEST_F(Cases, show_the_office_the_linked_record_and_the_declaration) {
    EXPECT_THAT(send("GET").body,
                AllOf(HasSubstr("&lt;Town hall&gt;"), HasSubstr(">Holder</legend>"),
                      HasSubstr(R"(for="field-holder.name">Name <)"),
                      HasSubstr("multipart/form-data"), HasSubstr("(JPEG, PNG, ≤ 1 KB, optional)"),
                      HasSubstr("(PDF, JPEG, PNG, ≤ 10 MB, optional)"),
                      HasSubstr("It is &lt;true&gt;.")));
    const auto page = post(write_text_part("plate", "AB-1") + write_file_part("papers", kCasePdf));
    EXPECT_EQ(page.status, 422);
    EXPECT_THAT(page.body, AllOf(HasSubstr("Tick this box"), HasSubstr("Choose your files again"),
                                 HasSubstr(R"(value="AB-1")")));
}

TEST_F(Cases, keep_a_file_encrypted_for_those_who_may_read_both_records) {
    const auto number = apply();
    const auto entry = sign_in("alice").get("/v1/inbox/entries/" + number);
    EXPECT_THAT(base::write_json(entry),
                AllOf(HasSubstr(R"("linked":{"collection":"holders","reference":"holder",)"
                                R"("unplaced":{},"values":{"name":"Ada Berg"}})"),
                      HasSubstr(R"("values":{"plate":"AB-1"})"), HasSubstr("It is <true>."),
                      HasSubstr(R"({"column":"papers","index":0,"name":"my papers.pdf",)")));
    EXPECT_EQ(download("alice", number), kCasePdf);
    EXPECT_EQ(download("alice", number, "1"), "404");
    EXPECT_EQ(download("bob", number), "404");
    EXPECT_TRUE(client::list_of(search("bob", "Ada"), "numbers").empty());
    EXPECT_FALSE(os::read_file(locate_file(number), 1 << 20).value().contains("secret"));

    node.user("founder").change_register("office",
                                         {{"holders", design::RenameColumn{"name", "Full name"}},
                                          {"licences", design::RenameColumn{"holder", "Driver"}}});
    EXPECT_THAT(base::write_json(sign_in("alice").get("/v1/inbox/entries/" + number)),
                HasSubstr(R"("reference":"driver","unplaced":{},"values":{"full_name":)"));
    EXPECT_THAT(client::text_of(node.user("alice").node.get("/v1/contracts/office"), "source"),
                HasSubstr("ask driver.full_name, driver.photo"));
}

TEST_F(Cases, refuse_a_file_by_its_bytes_and_its_size) {
    const std::string jpeg = "\xff\xd8\xff" + std::string(500, 'x');
    for (const auto& [part, words] : std::vector<std::pair<std::string, std::string>>{
             {write_file_part("papers", "<html>", "a.pdf"), "not of a type"},
             {write_file_part("papers", "<html>%PDF-1.7", "a.pdf"), "not of a type"},
             {write_file_part("papers", "", "a.pdf"), "not of a type"},
             {write_file_part("holder.photo", "%PDF-1.7"), "not of a type"},
             {write_file_part("holder.photo", jpeg + jpeg), "too large"},
             {write_file_part("papers", "%PDF-" + std::string(9'999'996, 'x')), "too large"}}) {
        const auto page = post(kCaseAnswers + part);
        EXPECT_EQ(page.status, 422);
        EXPECT_THAT(page.body, HasSubstr(words));
    }
    EXPECT_EQ(post(std::string(api::kFormBodyBytesMax, 'x')).status, 413);
    EXPECT_EQ(post(kCaseAnswers + write_file_part("a", jpeg)).status, 409);
    for (const auto& body :
         {kCaseAnswers, kCaseAnswers + kCaseAnswers + "--B--", std::string{"--B"},
          write_text_part("plate", kCasePdf) + "--B--", std::string{"x"}})
        EXPECT_EQ(send("POST", body).status, 400);
    EXPECT_TRUE(client::list_of(search("alice", ""), "numbers").empty());
    EXPECT_EQ(post(kCaseAnswers + write_file_part("holder.photo", jpeg)).status, 200);
}

TEST_F(Cases, take_an_entry_without_files_when_the_quota_of_the_node_is_used) {
    const auto claimed = inbox::SentFile{"", 0, "a.pdf", "application/pdf", inbox::kFilesQuota};
    ASSERT_TRUE(
        node.add_entry({"licences", "Apply", 1, Json::object({{"papers", claimed.to_json()}})}));
    const auto page = post(kCaseAnswers + write_file_part("papers", kCasePdf));
    EXPECT_EQ(page.status, 503);
    EXPECT_THAT(page.body, AllOf(HasSubstr("no further files"), HasSubstr("Ada Berg")));
    EXPECT_EQ(post(kCaseAnswers).status, 200);
}

TEST(CaseFiles, have_a_quota_for_each_address_and_limited_memory) {
    EntryLimits limits{200};
    for (int count = 0; count < 10; ++count)
        EXPECT_TRUE(limits.take_files("192.0.2.1", inbox::kFileBytesMax, 0));
    EXPECT_FALSE(limits.take_files("192.0.2.1", inbox::weigh_file(1), 0));
    EXPECT_TRUE(limits.take_files("192.0.2.1", 0, 0) && limits.take("192.0.2.1", 0));
    EXPECT_TRUE(limits.take_files("192.0.2.2", inbox::kFileBytesMax, 0));
    EXPECT_TRUE(limits.take_files("192.0.2.1", 9 * inbox::kFileBytesMax, 86'400'000));

    const auto slots = std::make_shared<UploadSlots>();
    auto large = slots->take("192.0.2.1", UploadSlots::kBytesMax - 2);
    const auto small = slots->take("192.0.2.1", 1);
    EXPECT_TRUE(large && small);
    EXPECT_FALSE(slots->take("192.0.2.1", 1) || slots->take("192.0.2.2", 2));
    large.reset();
    EXPECT_TRUE(slots->take("192.0.2.1", 2));
}

TEST_F(Cases, find_the_records_of_an_accepted_entry_by_its_number) {
    const auto number = apply();
    EXPECT_EQ(search("alice", number).find("closed"), nullptr);
    const auto& clerk = node.user("alice");
    const auto actions = base::parse_json(R"([{"action":"create_holder","record":{"id":"H1"}},
        {"action":"create_licence","record":{"holder":"H1"}}])");
    const auto token = client::sign_transaction(clerk.key, clerk.node, *actions.value().array());
    const auto payload = token.substr(0, token.rfind('.')).substr(token.find('.') + 1);
    const auto mark = client::text_of(sign_in("alice").get("/v1/inbox/entries/" + number), "mark");
    const auto marked = jose::sign_token(clerk.key, jose::Typ::transaction,
                                         base::base64url_decode(payload).value() + mark);
    std::ignore = clerk.node.send("POST", "/v1/tokens", {"application/jwt", marked});
    node.clock().sleep_for(std::chrono::days{400});
    auto typed = number;
    std::erase(typed, '-');
    for (char& sign : typed) sign = sign == '0' ? 'o' : static_cast<char>(sign | 0x20);
    EXPECT_THAT(base::write_json(search("bob", typed)),
                AllOf(HasSubstr(R"("outcome":"accepted")"),
                      HasSubstr(R"([{"collection":"licences","key":"1"},)"
                                R"({"collection":"holders","key":"H1"}])")));
    EXPECT_FALSE(std::filesystem::exists(locate_file(number)));
}

TEST_F(Cases, find_the_day_of_a_rejected_entry_and_no_answers) {
    const auto number = apply();
    node.clock().sleep_for(std::chrono::days{3});
    sign_in("alice").post("/v1/inbox/reject", Json::object({{"numbers", Json::Array(1, number)}}));
    const auto answer = search("alice", number);
    const auto& closed = client::member_of(answer, "closed");
    EXPECT_EQ(client::text_of(closed, "outcome"), "rejected");
    EXPECT_EQ((client::number_of(closed, "decided") - client::number_of(closed, "received") + 600) /
                  86'400,
              3);
    const auto kept = os::read_file(node.path_of("inbox." + number.substr(0, 1) + ".closed"), 999);
    EXPECT_THAT(kept.value() + base::write_json(answer), Not(HasSubstr("Ada")));
    EXPECT_FALSE(std::filesystem::exists(locate_file(number)));
    EXPECT_EQ(loose::member_or_null(search("alice", "0000-0000-0000"), "closed"), Json{});
}

}  // namespace

}  // namespace published
