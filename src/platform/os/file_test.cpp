// SPDX-License-Identifier: Apache-2.0
#include "os/file.hpp"

#include <fcntl.h>
#include <gtest/gtest.h>

#include <cerrno>
#include <system_error>
#include <utility>

#include "tests/support/temporary_folder.hpp"

namespace os {

TEST(File, is_closed_by_its_last_owner) {
    File kept{"/dev/null", O_RDONLY};
    const int replaced = kept.descriptor();
    {
        File other{"/dev/null", O_RDONLY};
        kept = std::move(other);
    }
    EXPECT_EQ(::fcntl(replaced, F_GETFD), -1);
    EXPECT_EQ(::fcntl(kept.descriptor(), F_GETFD), FD_CLOEXEC);
}

TEST(File, reports_a_failure_by_an_exception_or_by_errno) {
    const TemporaryFolder folder;
    const auto path = folder / "missing";
    EXPECT_THROW((void)File(path, O_RDONLY), std::system_error);
    const auto file = File::try_open(path, O_RDONLY);
    EXPECT_EQ(errno, ENOENT);
    EXPECT_FALSE(file.is_open());
    EXPECT_FALSE(file.sync());
    EXPECT_THROW(write_all(file, "text"), std::system_error);
}

}  // namespace os
