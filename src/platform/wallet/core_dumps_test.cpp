// SPDX-License-Identifier: Apache-2.0
#include "wallet/core_dumps.hpp"

#include <gtest/gtest.h>
#include <sys/prctl.h>
#include <sys/resource.h>

namespace {

TEST(CoreDumps, are_disabled_for_the_process_and_its_children) {
    wallet::disable_core_dumps();
    rlimit limit{};
    ASSERT_EQ(getrlimit(RLIMIT_CORE, &limit), 0);
    EXPECT_EQ(limit.rlim_cur, 0);
    EXPECT_EQ(limit.rlim_max, 0);
    EXPECT_EQ(prctl(PR_GET_DUMPABLE), 0);
    EXPECT_NO_THROW(wallet::disable_core_dumps()) << "it is called for every key file";
}

}  // namespace
