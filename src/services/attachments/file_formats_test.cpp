// SPDX-License-Identifier: Apache-2.0
// Values in records, stored bytes, and messages.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "attachments/file_messages.hpp"
#include "attachments/file_streams.hpp"
#include "tests/support/temporary_folder.hpp"

namespace attachments {

namespace {

using testing::ElementsAre;
using testing::IsEmpty;

std::string value_with(const std::string& members, const std::string& root = std::string(64, '0')) {
    return R"({"@file":")" + root + "\"," + members + '}';
}

struct StoredBytes : testing::Test {
    StoredBytes() { folder.prepare(); }

    [[nodiscard]] FileId write(std::string_view plain, const std::string& with_key) const {
        FileWriter writer{folder, std::ssize(plain), with_key};
        for (std::size_t at = 0; at < plain.size(); at += 50'000)
            writer.write(plain.substr(at, 50'000));
        EXPECT_EQ(writer.plain_hash(), base::sha256(plain));
        return writer.finish();
    }
    [[nodiscard]] std::string read(const FileId& file, const std::string& with_key) const {
        FileReader reader{folder, file, with_key};
        std::string plain(static_cast<std::size_t>(reader.plain_bytes()), '\0');
        reader.read(plain);
        return plain;
    }

    TemporaryFolder home;
    FileFolder folder{home.path()};
    std::string key = std::string(kFileKeyBytes, 'k');
};

}  // namespace

TEST(FileValues, are_found_at_any_depth_with_their_stored_size) {
    const std::string digest(43, 'A');
    const auto record = R"({"a":[)" + value_with(R"("size":5)") + ',' +
                        value_with(R"("key":"k","size":65537)") + R"(],"b":{"c":)" +
                        value_with(R"("secret":[{"...":")" + digest + R"("}],"size":1)") + "}}";
    EXPECT_THAT(find_file_values(record),
                ElementsAre(FileValue{{{}, 5}, ""}, FileValue{{{}, 65'569}, ""},
                            FileValue{{{}, 17}, digest}));
}

TEST(FileValues, that_no_upload_can_have_are_ignored) {
    for (const char* members :
         {R"("size":0)", R"("size":-1)", R"("size":2147483649)", R"("size":"5")", R"("name":"a")",
          R"("secret":[],"size":5)", R"("secret":{"key":"k"},"size":5)",
          R"("secret":[{"...":"short"}],"size":5)"})
        EXPECT_THAT(find_file_values(value_with(members)), IsEmpty()) << members;
    for (const auto& root : {std::string(64, 'A'), std::string(63, '0'), std::string{"../../x"}})
        EXPECT_THAT(find_file_values(value_with(R"("size":5)", root)), IsEmpty()) << root;
    EXPECT_THAT(find_file_values(R"({"@file":5,"size":5})"), IsEmpty());
    EXPECT_THAT(find_file_values(R"("@file")"), IsEmpty());
}

TEST_F(StoredBytes, have_the_promised_size_and_torrent) {
    for (const auto size : {1U, 64U, 16'384U, 65'536U, 65'537U, 131'072U, 200'000U}) {
        const std::string plain(size, static_cast<char>(size));
        const auto open = write(plain, "");
        EXPECT_EQ(open.torrent(), base::torrent_v2(open.name(), plain).id) << size;
        EXPECT_EQ(folder.hash(open, TorrentVersion::v1), base::torrent_v1(open.name(), plain).text);
        EXPECT_EQ(file_at(relative_path(open), open.bytes), open);
        EXPECT_EQ(read(open, ""), plain);
        const auto sealed = write(plain, key);
        EXPECT_EQ(sealed.bytes, encrypted_size(size));
        EXPECT_EQ(read(sealed, key), plain);
    }
    EXPECT_FALSE(file_at("attachments/../" + std::string(64, '0'), 5));
}

TEST_F(StoredBytes, cannot_be_changed_cut_or_opened_with_another_key) {
    const std::string plain(2 * kChunkBytes, 'a');
    for (const auto& with_key : {std::string{}, key}) {
        const auto file = write(plain, with_key);
        std::fstream{folder.path(file)}.seekp(70'000).write("damage", 6);
        EXPECT_THROW((void)read(file, with_key), UnreadableFile);
        EXPECT_FALSE(folder.hash(file, TorrentVersion::v2));
    }
    auto file = write(plain, key);
    EXPECT_THROW((void)read(file, std::string(kFileKeyBytes, 'x')), UnreadableFile);
    file.bytes = encrypted_size(kChunkBytes);
    std::filesystem::resize_file(folder.path(file), static_cast<std::uintmax_t>(file.bytes));
    EXPECT_THROW((void)read(file, key), UnreadableFile);
    EXPECT_THROW((void)read(write("short", ""), key), UnreadableFile);
}

TEST(FileMessages, are_read_as_written_and_have_limits) {
    const std::string store(kStoreIdBytes, 's');
    std::vector<Statement> statements{{Verb::keeps, {base::sha256("a")}}, {Verb::ask, {}}};
    const auto bytes = encode_file_message(store, statements);
    EXPECT_EQ(bytes.substr(0, 17), store + 'K');
    const auto message = decode_file_message(bytes).value_or(FileMessage{});
    EXPECT_EQ(message.store, store);
    EXPECT_EQ(message.statements, statements);
    EXPECT_FALSE(decode_file_message(""));
    EXPECT_FALSE(decode_file_message(bytes + 'K'));
    statements.resize(kStatementsMax + 1);
    EXPECT_FALSE(decode_file_message(encode_file_message(store, statements)));
}

}  // namespace attachments
