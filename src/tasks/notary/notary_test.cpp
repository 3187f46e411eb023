// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>

#include <filesystem>
#include <fstream>
#include <thread>

#include "client/errors.hpp"
#include "notary/file_hashes.hpp"
#include "notary/notary_proof.hpp"
#include "tests/support/temporary_folder.hpp"
#include "text/saved_text.hpp"

namespace notary {
namespace {

using base::Json;
using client::RefusedError;
using client::UsageError;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::ThrowsMessage;

NotaryProof make_batch(int count) {
    std::vector<base::Hash> hashes(static_cast<std::size_t>(count));
    for (auto& hash : hashes) hash = base::sha256(std::to_string(--count));
    return {"token", add_salts(hashes), {}};
}

/// What a valid token shows after `wallet` has recorded `root`.
chain::CheckedProof make_records(const base::Hash& root, const std::string& wallet,
                                 std::int64_t time = 60) {
    std::vector<chain::RecordProof> records(3);
    records[0].key = notarisation_key(root, wallet);
    records[0].text = base::write_json(Json::object({{"time", time}, {"wallet", wallet}}));
    records[1].key = {"wallets", wallet};
    records[1].text = R"({"name":"Ada \"A\"","organisation":"alpha"})";
    records[2].key = {"roles", "organisation.alpha"};
    records[2].text = R"({"name":"Alpha Labs"})";
    chain::CheckedProof proof;
    proof.proof.facts = records;
    proof.block.header.iat = {60};
    return proof;
}

NotaryProof reread(const Json& json) { return parse_notary_proof(base::write_json(json), "p"); }

TEST(Notary, each_file_of_a_batch_has_a_proof_that_names_no_other) {
    for (int count = 1; count <= 9; ++count) {
        const auto batch = reread(to_json(make_batch(count)));
        const auto records = make_records(batch_root(batch.files, "ann"), "ann");
        EXPECT_EQ(describe_notarisation(check_notarisation(batch, records)),
                  R"(on 1970-01-01 00:01:00 UTC by "Ada \"A\"" of "Alpha Labs")");
        for (const auto& file : batch.files) {
            const auto single = reread(to_json(extract_file(batch, "ann", file.sha256).value()));
            EXPECT_THAT(single.files, ElementsAre(file));
            EXPECT_EQ(check_notarisation(single, records).wallet, "ann");
        }
        EXPECT_FALSE(extract_file(batch, "ann", base::sha256("other")));
    }
}

TEST(Notary, equal_files_share_a_leaf_and_each_batch_has_new_salts) {
    const auto hash = base::sha256("yes");
    EXPECT_EQ(add_salts({hash, base::sha256("no"), hash}).size(), 2U);
    EXPECT_NE(batch_root(add_salts({hash}), "ann"), batch_root(add_salts({hash}), "ann"));
}

TEST(Notary, a_copied_root_and_a_changed_leaf_prove_nothing) {
    auto batch = make_batch(3);
    const auto root = batch_root(batch.files, "ann");
    const auto is_refused = ThrowsMessage<RefusedError>(HasSubstr("recorded root"));
    EXPECT_THAT([&] { check_notarisation(batch, make_records(root, "eve")); }, is_refused);
    auto single = extract_file(batch, "ann", batch.files[0].sha256).value();
    single.position.value().index = 1;
    EXPECT_THAT([&] { check_notarisation(single, make_records(root, "ann")); }, is_refused);
    batch.files[2].sha256 = base::sha256("other");
    EXPECT_THAT([&] { check_notarisation(batch, make_records(root, "ann")); }, is_refused);
}

TEST(Notary, the_time_of_a_record_is_compared_with_that_of_its_block) {
    const auto batch = make_batch(1);
    const auto check = [&](std::int64_t time) {
        return describe_notarisation(
            check_notarisation(batch, make_records(batch_root(batch.files, "ann"), "ann", time)));
    };
    EXPECT_THAT(check(1), HasSubstr("as the ledger said on 1970-01-01 00:01:00 UTC"));
    EXPECT_THROW(check(61), RefusedError);
    EXPECT_THAT([&] { check_notarisation(batch, {}); },
                ThrowsMessage<RefusedError>(HasSubstr("lacks the record")));
}

TEST(Notary, a_batch_in_the_block_of_a_take_over_was_signed_by_the_node) {
    const auto batch = make_batch(1);
    const auto was_held = [&](std::int64_t block) {
        auto proven = make_records(batch_root(batch.files, "ann"), "ann");
        auto& records = std::get<std::vector<chain::RecordProof>>(proven.proof.facts);
        records[0].text =
            base::write_json(Json::object({{"block", block}, {"time", 60}, {"wallet", "ann"}}));
        records[1].text = R"({"held_until":7,"name":"Ada","organisation":"alpha"})";
        return check_notarisation(batch, proven).was_key_held;
    };
    EXPECT_TRUE(was_held(7));
    EXPECT_FALSE(was_held(8));
}

TEST(Notary, a_damaged_proof_is_refused_with_its_cause) {
    const auto batch = make_batch(2);
    const auto single = to_json(extract_file(batch, "ann", batch.files[0].sha256).value());
    for (const auto& [member, value, cause] :
         std::vector<std::tuple<std::string, Json, std::string>>{
             {"format", "jotchain-notary-2", "unknown format"},
             {"proof", 1, "member proof"},
             {"files", Json::Array{}, "1 to 250000 files"},
             {"files", Json::Array{Json::object({{"salt", "00"}})}, "member salt"},
             {"files", *to_json(batch).find("files"), "exactly one file"},
             {"index", -1, "its index"},
             {"path", Json::Array{Json{1}}, "member path"}}) {
        auto changed = single;
        changed.set(member, value);
        EXPECT_THAT([&] { reread(changed); }, ThrowsMessage<RefusedError>(HasSubstr(cause)));
    }
    const auto text = base::write_json(single);
    EXPECT_THAT([&] { parse_notary_proof(text.substr(0, 60), "p"); },
                ThrowsMessage<RefusedError>(HasSubstr("cut off")));
    const auto mail = "> ```json\r\n> " + text.substr(0, 40) + "\r\n> " + text.substr(40) + "\n```";
    EXPECT_EQ(to_json(parse_notary_proof(text::unwrap_token(mail), "p")), single);
    const auto unfinished = to_json(UnfinishedBatch{"network", "ann", batch.files});
    EXPECT_THAT([&] { reread(unfinished); }, ThrowsMessage<RefusedError>(HasSubstr("--finish")));
    EXPECT_EQ(parse_unfinished_batch(base::write_json(unfinished), "p").files, batch.files);
}

TEST(FileHashes, a_folder_is_searched_without_links_and_special_files) {
    const TemporaryFolder folder;
    const std::string large(700'000, 'x');
    std::filesystem::create_directories(folder / "in/ner");
    std::ofstream{folder / "in/ner/a\n\xff"} << large;
    std::ofstream{folder / "empty"} << "";
    std::ofstream{folder / "own.proof"} << "{}";
    std::filesystem::create_symlink("..", folder / "in/loop");
    ASSERT_EQ(::mkfifo((folder / "pipe").c_str(), 0600), 0);
    const auto list = list_files({folder.path()}, {folder / "in/../own.proof", folder / "absent"});
    EXPECT_THAT(list.skipped, ElementsAre(folder / "in/loop", folder / "pipe"));
    EXPECT_THAT(hash_files(list.files), ElementsAre(base::sha256(""), base::sha256(large)));
    EXPECT_THAT(show_path(list.files[1]), testing::EndsWith("a%0A%FF"));
    EXPECT_EQ(list_files({folder / "in/loop"}, {}).files.size(), 3U);
    for (const auto& path : {folder / "pipe", folder / "absent"}) {
        const auto names_it = ThrowsMessage<UsageError>(HasSubstr(path + " cannot be read"));
        EXPECT_THAT([&] { list_files({path}, {}); }, names_it);
        EXPECT_THAT([&] { hash_files({folder / "empty", path}); }, names_it);
    }
}

TEST(FileHashes, a_file_that_changes_meanwhile_is_refused) {
    const TemporaryFolder folder;
    const auto path = folder / "log";
    std::ofstream{path} << std::string(4'000'000, 'x');
    const std::jthread writer{[&path](const std::stop_token& stop) {
        for (std::fstream file{path}; !stop.stop_requested();) file.seekp(0) << 'y' << std::flush;
    }};
    const auto hash_until_refused = [&path] {
        for (;;) hash_files({path});
    };
    EXPECT_THAT(hash_until_refused, ThrowsMessage<UsageError>(HasSubstr("it has changed")));
}

}  // namespace
}  // namespace notary
