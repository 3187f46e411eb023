// SPDX-License-Identifier: Apache-2.0
#include "backup/child_process.hpp"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include "os/process.hpp"
#include "tests/support/temporary_folder.hpp"

namespace backup {

namespace {

ChildProcess::Call call_bash(const std::string& script, const std::string& folder) {
    return {"/bin/bash", {"--norc", "-c", script}, {}, folder, std::chrono::minutes{10}};
}

}  // namespace

TEST(ChildProcess, sees_the_end_of_its_input_when_it_is_finished) {
    ChildProcess child{call_bash("cat; echo ' end'", "/")};
    child.write("all");
    EXPECT_EQ(child.finish(), "all end\n");
}

TEST(ChildProcess, sees_no_end_of_its_input_while_its_parent_dies) {
    const TemporaryFolder folder;
    const auto parent = os::fork_with_pipe(true);
    if (parent.pid == 0) {
        const ChildProcess child{
            call_bash("until [ -e closed ]; do sleep 0.01; done; ! read -t 0", folder.path())};
        ::closefrom(STDERR_FILENO + 1);  // as Linux does, before it kills the child
        const os::File closed{folder / "closed", O_WRONLY | O_CREAT, 0600};
        ::_exit(os::wait_for_child(WAIT_ANY) == 0 ? 0 : 1);
    }
    EXPECT_EQ(os::wait_for_child(parent.pid), 0);
}

}  // namespace backup
