// SPDX-License-Identifier: Apache-2.0
#include "inbox/entry_files.hpp"

#include <gtest/gtest.h>

#include <filesystem>

#include "base/base64url.hpp"
#include "inbox/mark.hpp"
#include "os/whole_file.hpp"
#include "tests/support/temporary_folder.hpp"

namespace inbox {

TEST(InboxFiles, keep_the_entries_of_another_key_and_drop_an_interrupted_write) {
    const TemporaryFolder home;
    const jose::Secret key{std::string(32, 'a')};
    const jose::Secret other_key{std::string(32, 'b')};
    const auto entry = complete_entry(
        {{"people", "Apply", 1, base::Json::object({{"name", "Zoe"}})}, {}, "secret", {7}});
    EntryFiles{home.path(), key}.add(entry, {20});
    os::write_file(home / "inbox.A.txt.new", "rest", 0600);

    EntryFiles foreign{home.path(), other_key};
    EXPECT_EQ(foreign.count_unreadable(), 1U);
    foreign.save_checked({10});  // the restored chain is shorter

    const EntryFiles own{home.path(), key};
    ASSERT_NE(own.find(entry->number), nullptr);
    EXPECT_EQ(own.entries().front()->sent.values, entry->sent.values);
    EXPECT_EQ(own.find_checked({30}).value, 10);
    foreign.remove([](const auto&, base::Time received) { return received.seconds == 7; }, {10},
                   {Closing::Outcome::expired, {8}});
    EXPECT_TRUE(std::filesystem::is_empty(home.path()));
}

TEST(InboxFiles, keep_the_organisation_that_an_entry_gets_later) {
    const TemporaryFolder home;
    const jose::Secret key{std::string(32, 'a')};
    Entry entry{{"people", "Apply", 1, base::Json::object({{"name", "Zoe"}})}, {}, "secret", {7}};
    EntryFiles files{home.path(), key};
    files.add(complete_entry(entry), {20});
    entry.organisation = "town";
    entry.is_for_owner = true;
    files.replace({complete_entry(entry)});
    const auto entries = EntryFiles{home.path(), key}.entries();
    ASSERT_EQ(entries.size(), 1U);
    EXPECT_EQ(entries.front()->organisation, "town");
    EXPECT_TRUE(entries.front()->is_for_owner);
}

TEST(InboxFiles, delete_the_sent_files_that_have_no_entry) {
    const TemporaryFolder home;
    const jose::Secret key{std::string(32, 'a')};
    const auto values = base::Json::object({{"scan", SentFile{"", 0, "a.pdf", "", 3}.to_json()}});
    const auto entry = complete_entry({{"people", "Apply", 1, values}, {}, "secret", {7}});
    EntryFiles{home.path(), key}.add(entry, {20}, {"abc"});
    const auto stray = home / "inbox.AAAA-AAAA-AAAA.0.file";
    os::write_file(stray, "rest", 0600);
    EXPECT_FALSE(EntryFiles(home.path(), jose::Secret{std::string(32, 'b')}).read_sent(*entry, 0));
    EXPECT_TRUE(std::filesystem::exists(stray)) << "an unreadable entry may need it";
    EXPECT_EQ(EntryFiles(home.path(), key).read_sent(*entry, 0), "abc");
    EXPECT_FALSE(std::filesystem::exists(stray));
}

TEST(InboxFiles, forget_no_accepted_entry_in_a_flood) {
    const TemporaryFolder home;
    const auto make = [](int place) {
        return std::make_shared<const Entry>(Entry{.sent = {},
                                                   .private_columns = {},
                                                   .secret = {},
                                                   .received = {},
                                                   .number = 'A' + std::to_string(place)});
    };
    note_closed(home.path(), {make(0)}, {Closing::Outcome::accepted, {1}});
    Entries flood;
    for (int place = 1; place <= 501; ++place) flood.push_back(make(place));
    note_closed(home.path(), flood, {Closing::Outcome::rejected, {2}});
    EXPECT_TRUE(find_closed(home.path(), "A0") && find_closed(home.path(), "A2"));
    EXPECT_FALSE(find_closed(home.path(), "A1"));
}

TEST(InboxMark, is_found_after_a_payload_of_any_length) {
    for (std::string payload = "{}"; payload.size() < 200; payload += ' ') {
        const auto mark =
            find_mark("a." + base::base64url(payload + make_mark("secret", {})) + ".b");
        ASSERT_TRUE(mark);
        EXPECT_EQ(mark->number, derive_number("secret"));
        EXPECT_FALSE(find_mark("a." + base::base64url(payload) + ".b"));
    }
    for (const char* text : {"", ".", "..", "a.%%%%.b"}) EXPECT_FALSE(find_mark(text));
}

}  // namespace inbox
