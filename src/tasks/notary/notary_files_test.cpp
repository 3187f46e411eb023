// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "client/errors.hpp"
#include "client/user_files.hpp"
#include "notary/notary_files.hpp"
#include "tests/support/temporary_folder.hpp"

namespace notary {
namespace {

TEST(NotaryFiles, a_folder_is_recorded_only_if_the_proof_has_each_of_its_files) {
    const TemporaryFolder folder;
    const NotaryProof proof{"token", add_salts({base::sha256("a"), base::sha256("b")}), {}};
    const auto compare = [&] { return compare_with_proof(folder.path(), {}, proof, {}); };
    EXPECT_FALSE(compare().is_recorded);
    client::write_text(folder / "first", "a");
    EXPECT_TRUE(compare().is_recorded);
    EXPECT_THAT(compare().sentence, testing::HasSubstr("lacks 1 of the recorded files"));
    client::write_text(folder / "second", "changed");
    EXPECT_FALSE(compare().is_recorded);
    EXPECT_THAT(compare().sentence, testing::HasSubstr("lacks 1 of the 2 files"));
    EXPECT_THROW(choose_proof_name(folder / "first", ""), client::UsageError);
}

}  // namespace
}  // namespace notary
