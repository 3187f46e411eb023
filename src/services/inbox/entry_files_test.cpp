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
    foreign.remove([](const auto&, base::Time received) { return received.seconds == 7; }, {10});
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
