// SPDX-License-Identifier: Apache-2.0
#include "mail/mailer.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>
#include <system_error>

namespace mail {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::UnorderedElementsAre;
using Kind = http::SmtpFailure::Kind;
using enum Subscriptions::Refusal;

constexpr std::int64_t kHour = 3'600;
constexpr std::int64_t kDay = 24 * kHour;
constexpr const char* kCode = "12345678";

base::WalletId wallet_of(const std::string& name) { return {base::sha256(name)}; }

/// A node at UTC+2 that sends at 07:00.  The tests begin at 06:00.
struct DailyMail : testing::Test, MailerHost {
    DailyMail() { restart(); }

    void restart() {
        mailer.reset();
        subscriptions.emplace(file, [this](const std::string& text) {
            if (is_disk_full)
                throw std::system_error{std::make_error_code(std::errc::no_space_on_device)};
            file = text;
        });
        mailer.emplace(*subscriptions, *this, 7, log);
    }
    /// Returns the addresses for which the node has tried a mail.
    std::vector<std::string> after(std::int64_t seconds) {
        now.seconds += seconds;
        for (int steps = 0; mailer->step({now, 2 * kHour});)
            if (++steps > 100) throw std::logic_error{"The mailer does not come to rest."};
        return std::exchange(tried, {});
    }
    auto ask(const std::string& name, const std::string& address) {
        return subscriptions->subscribe({wallet_of(name), address, "en", kCode}, now);
    }
    auto confirm(const std::string& name, const char* code = kCode) {
        return subscriptions->confirm(wallet_of(name), code, now);
    }
    void join(const std::string& name) {
        EXPECT_EQ(ask(name, name + "@x.org"), std::nullopt);
        EXPECT_EQ(confirm(name), std::nullopt);
    }

    bool is_current() override { return is_ready; }
    bool has_right(const base::WalletId& wallet) override { return !barred.contains(wallet); }
    std::expected<std::optional<Letter>, std::string> write(const Recipient& recipient,
                                                            std::int64_t) override {
        while_counting();
        if (!can_count) return std::unexpected{"It cannot count."};
        return is_waiting || !recipient.code.empty() ? std::optional{Letter{}} : std::nullopt;
    }
    std::optional<http::SmtpFailure> send(const std::string& address, const Letter&) override {
        tried.push_back(address);
        file_while_sending = file;
        if (failures.contains(address)) return http::SmtpFailure{failures.at(address), "No."};
        return check_server();
    }
    std::optional<http::SmtpFailure> check_server() override {
        return is_server_down ? std::optional{http::SmtpFailure{Kind::server, "Down."}}
                              : std::nullopt;
    }
    bool is_stopping() override { return false; }

    base::Time now{(21'000 * kDay) + (4 * kHour)};
    std::string file;
    std::string file_while_sending;
    bool is_disk_full = false;
    bool is_ready = true;
    bool is_waiting = true;
    bool can_count = true;
    bool is_server_down = false;
    std::function<void()> while_counting = [] {};
    std::set<base::WalletId> barred;
    std::map<std::string, Kind> failures;
    std::vector<std::string> tried;
    logging::Logger log{logging::Logger::Style::silent};
    std::optional<Subscriptions> subscriptions;
    std::optional<Mailer> mailer;
};

TEST_F(DailyMail, comes_once_in_a_local_day_from_its_hour_on) {
    join("a");
    EXPECT_THAT(after(kHour - 1), IsEmpty());
    EXPECT_THAT(after(1), ElementsAre("a@x.org"));
    EXPECT_THAT(after((17 * kHour) - 1), IsEmpty());
    EXPECT_THAT(after(7 * kHour), IsEmpty());
    EXPECT_THAT(after(1), ElementsAre("a@x.org"));
    EXPECT_THAT(after((5 * kDay) + kHour), ElementsAre("a@x.org"));
}

TEST_F(DailyMail, is_not_repeated_after_a_crash_or_a_new_subscription) {
    join("a");
    EXPECT_THAT(after(kHour), ElementsAre("a@x.org"));
    file = file_while_sending;
    restart();
    EXPECT_THAT(after(1), IsEmpty());
    subscriptions->unsubscribe(wallet_of("a"));
    EXPECT_THAT(file, Not(HasSubstr("a@x.org")));
    restart();
    join("a");
    EXPECT_THAT(after(1), IsEmpty());
    subscriptions->unsubscribe(wallet_of("a"));
    EXPECT_THAT(after(kDay), IsEmpty());
}

TEST_F(DailyMail, survives_a_clock_that_is_set_back) {
    join("a");
    EXPECT_THAT(after(kHour + (100 * kDay)), ElementsAre("a@x.org"));
    EXPECT_THAT(after(-8 * kHour), IsEmpty());
    EXPECT_THAT(after(-99 * kDay), ElementsAre("a@x.org"));
}

TEST_F(DailyMail, stays_away_for_the_day_if_nothing_waits) {
    join("a");
    is_waiting = false;
    EXPECT_THAT(after(kHour), IsEmpty());
    is_waiting = true;
    EXPECT_THAT(after(kHour), IsEmpty());
    EXPECT_THAT(after(kDay), ElementsAre("a@x.org"));
}

TEST_F(DailyMail, waits_until_the_node_is_current_and_can_count_and_save) {
    join("a");
    is_ready = can_count = false;
    EXPECT_THAT(after(kHour), IsEmpty());
    is_ready = true;
    EXPECT_THAT(after(1), IsEmpty());
    EXPECT_EQ(mailer->info().problem, "It cannot count.");
    can_count = is_disk_full = true;
    EXPECT_THAT(after(kHour), IsEmpty());
    EXPECT_THAT(mailer->info().problem, HasSubstr("mail.txt"));
    is_disk_full = false;
    EXPECT_THAT(after(kHour), ElementsAre("a@x.org"));
    EXPECT_FALSE(mailer->info().is_failing());
}

TEST_F(DailyMail, is_not_sent_if_the_person_ends_it_at_the_last_moment) {
    join("a");
    while_counting = [this] { subscriptions->unsubscribe(wallet_of("a")); };
    EXPECT_THAT(after(kHour), IsEmpty());
}

TEST_F(DailyMail, needs_the_right_on_each_day_and_forgets_the_address_after_30_days_without) {
    join("a");
    join("b");
    barred = {wallet_of("a"), wallet_of("b")};
    EXPECT_THAT(after(kHour), IsEmpty());
    barred = {wallet_of("b")};
    restart();
    EXPECT_THAT(after(29 * kDay), ElementsAre("a@x.org"));
    EXPECT_THAT(file, HasSubstr("b@x.org"));
    EXPECT_THAT(after(kDay), ElementsAre("a@x.org"));
    EXPECT_THAT(file, Not(HasSubstr("b@x.org")));
    EXPECT_EQ(mailer->info().subscribers, 1);
}

TEST_F(DailyMail, pauses_for_all_while_the_server_fails) {
    join("a");
    join("b");
    is_server_down = true;
    EXPECT_EQ(after(kHour).size(), 1);
    for (const int pause : {2, 4, 8, 16, 32, 64, 128, 256, 512, 900, 900}) {
        EXPECT_THAT(after(pause - 1), IsEmpty());
        EXPECT_EQ(after(1).size(), 1);
    }
    EXPECT_THAT(mailer->info().problem, HasSubstr("Down."));
    is_server_down = false;
    restart();
    EXPECT_THAT(after(1), UnorderedElementsAre("a@x.org", "b@x.org"));
}

TEST_F(DailyMail, reports_a_failing_server_before_any_mail_is_due) {
    is_server_down = true;
    after(0);
    EXPECT_TRUE(mailer->info().is_failing());
    is_server_down = false;
    after(2);
    EXPECT_FALSE(mailer->info().is_failing());
}

TEST_F(DailyMail, of_one_person_can_fail_without_holding_back_others) {
    for (const char* name : {"a", "b", "c"}) join(name);
    failures = {{"a@x.org", Kind::deferred}, {"b@x.org", Kind::rejected}};
    EXPECT_THAT(after(kHour), UnorderedElementsAre("a@x.org", "b@x.org", "c@x.org"));
    EXPECT_EQ(mailer->info().refused, 2);
    EXPECT_TRUE(subscriptions->find(wallet_of("b"), now).is_refused);
    failures.clear();
    EXPECT_THAT(after(2), ElementsAre("a@x.org"));
    EXPECT_THAT(after(kDay), UnorderedElementsAre("a@x.org", "b@x.org", "c@x.org"));
    EXPECT_FALSE(mailer->info().is_failing());
}

TEST_F(DailyMail, that_may_have_arrived_is_not_repeated) {
    join("a");
    failures = {{"a@x.org", Kind::uncertain}};
    EXPECT_THAT(after(kHour), ElementsAre("a@x.org"));
    EXPECT_TRUE(mailer->info().is_failing());
    restart();
    EXPECT_THAT(after(kHour), IsEmpty());
}

TEST_F(DailyMail, goes_to_a_new_address_only_after_its_code) {
    join("a");
    EXPECT_EQ(ask("a", "a@x.org"), std::nullopt);
    EXPECT_THAT(after(0), IsEmpty());
    EXPECT_EQ(ask("a", "new@x.org"), std::nullopt);
    EXPECT_THAT(after(0), ElementsAre("new@x.org"));
    EXPECT_THAT(file, Not(HasSubstr("new@")));
    EXPECT_EQ(confirm("b"), no_code);
    EXPECT_THAT(after(kHour), ElementsAre("a@x.org"));
    EXPECT_EQ(confirm("a"), no_code);
    ask("a", "new@x.org");
    EXPECT_EQ(confirm("a"), std::nullopt);
    EXPECT_EQ(confirm("a"), no_code);
    EXPECT_THAT(after(kDay), ElementsAre("new@x.org"));
}

TEST_F(DailyMail, code_allows_five_guesses) {
    ask("a", "a@x.org");
    for (const char* guess : {"", "1234567", "123456789", "12345679"})
        EXPECT_EQ(confirm("a", guess), wrong_code);
    EXPECT_EQ(confirm("a", "0"), no_code);
    EXPECT_EQ(confirm("a"), no_code);
}

TEST_F(DailyMail, code_that_is_refused_is_no_failure_of_the_node) {
    failures = {{"typo@x.org", Kind::rejected}};
    ask("a", "typo@x.org");
    EXPECT_THAT(after(0), ElementsAre("typo@x.org"));
    EXPECT_THAT(after(1'000), IsEmpty());
    EXPECT_TRUE(subscriptions->find(wallet_of("a"), now).is_refused);
    EXPECT_FALSE(mailer->info().is_failing());
}

// Threat: mail-flood
TEST_F(DailyMail, codes_are_limited_for_a_mailbox_a_wallet_and_the_node) {
    for (const char* spelling : {"vic@x.org", "V.ic@X.org", "vic+1@x.org"})
        EXPECT_EQ(ask(spelling, spelling), std::nullopt);
    for (int i = 0; i < 5; ++i) EXPECT_EQ(ask("a", std::to_string(i) + "@y.org"), std::nullopt);
    subscriptions->unsubscribe(wallet_of("a"));
    restart();
    now.seconds += kDay - 1;
    EXPECT_EQ(ask("b", "vic+2@x.org"), too_many_codes);
    EXPECT_EQ(ask("a", "5@y.org"), too_many_codes);
    EXPECT_THAT(after(0), IsEmpty());
    const auto line = file.substr(0, file.find('\n') + 1);
    for (auto count = 8; count < kCodesPerNodeMax; ++count) file += line;
    restart();
    EXPECT_EQ(ask("b", "b@z.org"), too_many_codes);
    now.seconds += 1;
    EXPECT_EQ(ask("a", "vic@x.org"), std::nullopt);
}

TEST_F(DailyMail, has_a_limited_list_that_fits_its_file) {
    const auto address = std::string(64, 'a') + '@' + std::string(185, 'b') + ".org";
    for (std::size_t i = 1; i < kSubscribersMax; ++i)
        file += R"({"address":")" + address + R"(","wallet":")" +
                base::text(wallet_of(std::to_string(i))) + "\"}\n";
    restart();
    ask("b", "b@x.org");
    join("a");
    EXPECT_EQ(confirm("b"), full);
    EXPECT_EQ(ask("c", "c@x.org"), full);
    EXPECT_LT(file.size(), kSavedBytesMax / 2);
}

TEST_F(DailyMail, ignores_damaged_lines_of_its_file) {
    join("a");
    file = "\xFF{\n[]\n" + file + R"({"address":"b@x.org\r\nBcc: c@x.org","wallet":")" +
           base::text(wallet_of("b")) + "\"}";
    restart();
    EXPECT_THAT(after(kHour), ElementsAre("a@x.org"));
}

}  // namespace
}  // namespace mail
