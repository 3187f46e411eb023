// SPDX-License-Identifier: Apache-2.0
#include "os/process.hpp"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <sys/wait.h>
#include <array>

#include "os/whole_file.hpp"
#include "tests/support/temporary_folder.hpp"

namespace os {

TEST(Process, gives_both_outputs_and_its_status) {
    const auto child = start_captured("sh", {"name", "-c", "echo $0; echo b >&2; exit 7"}, true);
    std::string output;
    while (read_some(child.pipe, 100, output)) {
    }
    EXPECT_EQ(output, "name\nb\n");
    EXPECT_EQ(wait_for_child(child.pid), W_EXITCODE(7, 0));
}

TEST(Process, fails_if_the_program_is_missing) {
    const TemporaryFolder folder;
    const auto child = start_captured(folder / "missing", {"name"}, true);
    EXPECT_EQ(wait_for_child(child.pid), W_EXITCODE(3, 0));
    EXPECT_FALSE(start_detached({folder / "missing"}, {}));
}

TEST(Process, is_killed_if_it_ignores_the_request_to_end) {
    const auto child =
        start_captured("sh", {"sh", "-c", "trap '' TERM; echo; exec sleep 1d"}, true);
    std::string output;
    ASSERT_TRUE(read_some(child.pipe, 1, output));
    terminate_child(child.pid, {});
    EXPECT_EQ(wait_for_child(child.pid), std::nullopt);
}

TEST(Process, gets_only_the_given_environment_when_it_is_confined) {
    const TemporaryFolder folder;
    const std::array streams{File{"/dev/null", O_RDONLY},
                             File{folder / "out", O_WRONLY | O_CREAT, 0600},
                             File{folder / "errors", O_WRONLY | O_CREAT, 0600}};
    const auto run = [&](const std::string& program) {
        return wait_for_child(start_confined({program}, {"A=1"}, folder.path(), streams, "failed"));
    };
    EXPECT_EQ(run("/usr/bin/env"), 0);
    EXPECT_EQ(read_file(folder / "out", 100), "A=1\n");
    EXPECT_EQ(run(folder / "missing"), W_EXITCODE(127, 0));
    EXPECT_EQ(read_file(folder / "errors", 100), "failed");
}

}  // namespace os
