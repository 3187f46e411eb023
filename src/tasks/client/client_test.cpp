// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <string>

#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/node.hpp"
#include "client/node_reply.hpp"
#include "client/sign_in.hpp"
#include "http/http_server.hpp"
#include "log/notes.hpp"

namespace client {

using base::Json;

namespace {

using testing::HasSubstr;
using testing::ThrowsMessage;

/// A server that gives every request the same answer, which no real node would give.
class OddServer {
  public:
    OddServer(int status, const std::string& body)
        : server_{{}, [status, body](const api::Request&, const http::Respond& respond) {
                      respond(api::Response{status, "application/json", body, {}});
                  }} {}
    [[nodiscard]] Node node() const { return Node{server_.local_url()}; }

  private:
    http::HttpServer server_;
};

TEST(Client, refuses_an_answer_with_a_missing_or_mistyped_member) {
    const auto answer = Json::object({{"height", "7"}});
    EXPECT_EQ(text_of(answer, "height"), "7");
    EXPECT_THAT([&] { number_of(answer, "height"); },
                ThrowsMessage<RefusedError>(HasSubstr("member height has the wrong type")));
    EXPECT_THAT([&] { text_of(answer, "id"); },
                ThrowsMessage<RefusedError>(HasSubstr("member id is missing")));
}

TEST(Client, does_not_take_the_404_of_a_proxy_for_a_missing_record) {
    const OddServer proxy{404, "<h1>Not Found</h1>"};
    EXPECT_THAT([&] { (void)proxy.node().find("/v1/state/students/S001"); },
                ThrowsMessage<RefusedError>(HasSubstr("HTTP status 404")));
    EXPECT_TRUE(
        is_absent({404, "", R"({"detail":"No such record","type":"/v1/errors/not_found"})"}));
}

TEST(Client, says_that_a_transaction_may_have_applied_if_the_answer_does_not_name_it) {
    const OddServer server{200, "{}"};
    EXPECT_THAT([&] { submit_token(server.node(), "a.b.c"); },
                ThrowsMessage<RefusedError>(
                    HasSubstr(base::hex(base::sha256("a.b.c")) + " may have applied")));
}

TEST(Client, passes_the_warning_of_a_node_on_as_a_note) {
    static std::string notes;
    logging::set_note_handler([](std::string_view text) { notes = text; });
    read_acceptance({202, "", R"({"warning":"No peer is connected."})"});
    logging::set_note_handler(nullptr);
    EXPECT_EQ(notes, "warning: No peer is connected.");
}

TEST(SignIn, sends_no_credential_where_others_can_read_it) {
    EXPECT_THROW(login_origin("http://192.0.2.7:8001"), UsageError);
    EXPECT_EQ(login_origin("http://localhost:8001/"), "http://127.0.0.1:8001");
    EXPECT_EQ(login_origin("https://register.example:8001/ledger/"),
              "https://register.example:8001/ledger");
}

}  // namespace

}  // namespace client
