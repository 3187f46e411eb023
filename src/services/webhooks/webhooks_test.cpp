// SPDX-License-Identifier: Apache-2.0
// The delivery is tested with real nodes: see webhook_failures.py and webhook_outages.py.
#include <gtest/gtest.h>

#include "os/whole_file.hpp"
#include "tests/support/temporary_folder.hpp"
#include "webhooks/receiver.hpp"
#include "webhooks/signature.hpp"

namespace webhooks {
namespace {

using namespace std::chrono_literals;

TEST(WebhookSignature, is_the_hmac_of_id_time_and_body) {
    EXPECT_EQ(sign("whsec_AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=", "evt_1", {1'800'000'000},
                   R"({"type":"record.changed"})"),
              "v1,lqMN1foALNI2I/eBZVEsL63gXJ3bSVv75lPX+PeZBzY=");
    EXPECT_TRUE(is_secret(new_secret()));
    EXPECT_NE(new_secret(), new_secret());
    EXPECT_FALSE(is_secret("whsec_AAAA"));
}

TEST(WebhookPause, doubles_up_to_five_minutes_and_a_receiver_can_ask_for_an_hour) {
    EXPECT_EQ(pause_after(1, {}), 1s);
    EXPECT_EQ(pause_after(4, {}), 8s);
    EXPECT_EQ(pause_after(1'000'000, {}), 5min);
    EXPECT_EQ(pause_after(1, {"", 90s}), 90s);
    EXPECT_EQ(pause_after(1, {"", 1h}), 1h);
}

struct WebhookFilesTest : testing::Test {
    WebhookFilesTest() {
        files.write({"erp", "https://erp.example", new_secret(), {{"a"}, {"b", "c"}}, {{7}}});
        webhook = files.read("erp").value();
        files.write_progress(webhook, progress);
    }
    TemporaryFolder folder;
    WebhookFiles files{folder.path()};
    Webhook webhook;
    Progress progress{{{9}, "0123456789abcdef", 2}, "It fails.", true};
};

TEST_F(WebhookFilesTest, progress_counts_only_for_its_revision) {
    EXPECT_EQ(files.read_progress(webhook), progress);
    files.write(webhook);
    files.write_progress(webhook, progress);  // the node has not noticed the change yet
    EXPECT_EQ(files.read_progress(files.read("erp").value()), Progress{{{7}}});
}

TEST_F(WebhookFilesTest, a_cut_file_never_leaves_out_a_change) {
    for (const std::string ending : {".progress", ".webhook"}) {
        const auto path = folder.path() + "/erp" + ending;
        const auto text = os::read_file(path, 9'999).value();
        for (std::size_t size = 0; size + 1 < text.size(); size += 13) {
            os::write_file(path, text.substr(0, size), 0600);
            EXPECT_EQ(files.read_progress(webhook).position, webhook.after);
            EXPECT_TRUE(files.read_progress(webhook).problem.contains("damaged"));
            EXPECT_EQ(files.read("erp").has_value(), ending == ".progress");
        }
    }
    EXPECT_EQ(files.names(), std::vector<std::string>{"erp"});
}

}  // namespace
}  // namespace webhooks
