// SPDX-License-Identifier: Apache-2.0
#include "wire/messages.hpp"

#include <gtest/gtest.h>

#include "base/bencode.hpp"

namespace wire {

using base::Fault;

namespace {

template <class AnyId>
std::vector<AnyId> ids(std::size_t count) {
    std::vector<AnyId> list(count);
    for (std::size_t i = 0; i < count; ++i) list[i] = {base::sha256(std::to_string(i))};
    return list;
}

std::vector<Message> examples() {
    return {
        Hello{{base::sha256("n")},
              {7},
              base::uint128{1} << 100U,
              {base::sha256("h")},
              {4},
              {2},
              {{"blocks.txt", {base::sha256("t")}, {0}, {7}}}},
        HistoryMessage{GetOldIds{{1}, {9}}},
        HistoryMessage{OldIds{{1}, ids<base::BlockId>(2), {base::sha256("p")}}},
        HistoryMessage{GetOldBlocks{{1}, {9}, 2}},
        HistoryMessage{OldBlocks{{1}, 2, {"a.b.c"}}},
        Inv{ids<base::EntryId>(3)},
        Get{ids<base::EntryId>(2)},
        Entries{{"a.b.c", "d.e.f"}},
        Head{"a.b.c", ids<base::EntryId>(2)},
        NewBlock{"a.b.c", ids<base::EntryId>(2)},
        NewBlockEntries{{"a.b.c", "d.e.f"}},
        GetHeaders{ids<base::BlockId>(5)},
        Headers{{"a.b.c"}, true},
        GetBlocks{ids<base::BlockId>(2), 4},
        Blocks{{base::sha256("b")}, 0, {"a.b.c", "d.e.f"}},
        Identity{"a.b.c"},
        GetSnapshot{{8}, 3},
        SnapshotPart{"offer", true},
        PrivateMessage{PrivateStatus{{4}, {"a.b.c"}}},
        PrivateMessage{PutPrivate{{{{base::sha256("v")}, {base::sha256("t")}, {}, "WyJd"}}}},
        PrivateMessage{PrivateStored{ids<base::ValueId>(2)}},
        PrivateMessage{GetPrivate{ids<base::ValueId>(2), {base::sha256("r")}, Route::forwarded}},
        PrivateMessage{PrivateItems{{{{}, {}, {base::sha256("r")}, "a..b.c.d"}}, Route::returned}}};
}

}  // namespace

TEST(Messages, can_be_decoded_after_encoding) {
    for (const auto& message : examples()) {
        const auto read = decode(encode(message));
        ASSERT_TRUE(read.has_value());
        EXPECT_EQ(*read, message);
    }
}

TEST(Messages, have_only_one_encoding) {
    for (const auto& message : examples()) {
        const auto text = encode(message);
        for (std::size_t size = 0; size < text.size(); ++size)
            ASSERT_EQ(decode(std::string_view{text}.substr(0, size)).fault(), Fault::bad_message);
        EXPECT_EQ(decode(text + "x").fault(), Fault::bad_message);
        for (std::size_t at = 0; at < text.size(); ++at) {
            auto changed = text;
            changed[at] = static_cast<char>(changed[at] ^ 1);
            const auto read = decode(changed);
            if (read) {
                EXPECT_EQ(encode(*read), changed);
            }
        }
    }
}

TEST(Messages, with_too_many_items_are_refused) {
    const auto refused = [](const Message& message) {
        const auto read = decode(encode(message));
        return !read && read.fault() == Fault::bad_message;
    };
    EXPECT_FALSE(refused(Inv{ids<base::EntryId>(kIdsMax)}));
    EXPECT_TRUE(refused(Inv{ids<base::EntryId>(kIdsMax + 1)}));
    EXPECT_TRUE(refused(Get{ids<base::EntryId>(kIdsMax + 1)}));
    EXPECT_TRUE(refused(Head{"a.b.c", ids<base::EntryId>(kIdsMax + 1)}));
    EXPECT_FALSE(refused(NewBlock{std::string(65'536, 'a'), ids<base::EntryId>(kNewBlockIdsMax)}));
    EXPECT_TRUE(refused(NewBlock{"a.b.c", ids<base::EntryId>(kNewBlockIdsMax + 1)}));
    EXPECT_FALSE(refused(GetHeaders{ids<base::BlockId>(kLocatorMax)}));
    EXPECT_TRUE(refused(GetHeaders{ids<base::BlockId>(kLocatorMax + 1)}));
    EXPECT_FALSE(refused(GetBlocks{ids<base::BlockId>(kBlocksMax), 0}));
    EXPECT_TRUE(refused(GetBlocks{ids<base::BlockId>(kBlocksMax + 1), 0}));
    EXPECT_TRUE(refused(GetBlocks{}));
    EXPECT_TRUE(refused(Headers{std::vector<std::string>(kHeadersMax + 1, "a.b.c"), false}));
    EXPECT_TRUE(refused(Entries{{std::string(64 * 1024 + 1, 'a')}}));
    EXPECT_TRUE(refused(Entries{{"two\nlines"}}));
    EXPECT_TRUE(refused(Entries{std::vector<std::string>(9, std::string(64 * 1024, 'a'))}));
    Hello hello;
    hello.files.assign(kFilesMax, {"blocks.txt", {}, {0}, {1}});
    EXPECT_FALSE(refused(hello));
    hello.files.push_back(hello.files.front());
    EXPECT_TRUE(refused(hello));
    EXPECT_TRUE(refused(Hello{{}, {}, 0, {}, {}, {}, {{"blocks.txt", {}, {2}, {1}}}}));
}

TEST(Messages, can_offer_only_files_of_blocks) {
    const auto accepted = [](const std::string& name) {
        return decode(encode(Hello{{}, {}, 0, {}, {}, {}, {{name, {}, {0}, {1}}}})).has_value();
    };
    for (const auto* name :
         {"blocks.txt", "blocks-000000.txt", "blocks-999999.txt", "blocks-1000000.txt"})
        EXPECT_TRUE(accepted(name)) << name;
    for (const auto* name : {"",
                             "../a",
                             ".hidden",
                             "a/b",
                             "a\\b",
                             "pinned.json",
                             "segments",
                             "incoming",
                             "wallet.jwe",
                             "blocks.log",
                             "registration_blocks.txt",
                             "segments/blocks-000000.txt",
                             "Blocks.txt",
                             "blocks.txt\n",
                             "blocks-00000.txt",
                             "blocks-0000000.txt",
                             "blocks--00001.txt",
                             "blocks-+00001.txt",
                             "blocks-00000a.txt",
                             "blocks-99999999999999999999.txt",
                             "blocks-000000.txt ",
                             "blocks-000000.torrent",
                             "blocks-\x1b[2J00.txt"})
        EXPECT_FALSE(accepted(name)) << name;
    EXPECT_FALSE(accepted(std::string{"blocks.txt\0", 11}));
}

TEST(Messages, with_a_repeated_id_are_refused) {
    const std::vector<base::EntryId> entries(2, {base::sha256("e")});
    const std::vector<base::BlockId> blocks(2, {base::sha256("b")});
    for (const Message& message :
         std::vector<Message>{Inv{entries}, Get{entries}, Head{"a.b.c", entries},
                              GetHeaders{blocks}, GetBlocks{blocks, 0}})
        EXPECT_EQ(decode(encode(message)).fault(), Fault::bad_message) << encode(message);
}

TEST(Messages, with_unknown_names_or_members_are_refused) {
    EXPECT_EQ(decode("d1:t4:nopee").fault(), Fault::bad_message);
    EXPECT_EQ(decode("de").fault(), Fault::bad_message);
    auto inv = *base::parse_bencode(encode(Inv{}))->dict();
    inv.emplace("more", 1);
    EXPECT_EQ(decode(base::write_bencode(inv)).fault(), Fault::bad_message);
}

}  // namespace wire
