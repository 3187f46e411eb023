// SPDX-License-Identifier: Apache-2.0
#include "backup/place.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "backup/local_place.hpp"
#include "backup/own_files.hpp"
#include "backup/records.hpp"
#include "client/errors.hpp"
#include "tests/support/temporary_folder.hpp"

namespace backup {

namespace {

TEST(Place, names_the_server_for_ssh) {
    EXPECT_THAT(list_ssh_destination(parse_place("sftp:u1@box.example:/a:b")),
                testing::ElementsAre("-p", "22", "u1@box.example"));
    EXPECT_THAT(list_ssh_destination(parse_place("sftp://u1@box.example:23//srv/a")),
                testing::ElementsAre("-p", "23", "u1@box.example"));
}

TEST(Place, has_no_secret_no_option_and_no_command) {
    for (const char* text :
         {"", "rclone:remote:path", "sftp:-oProxyCommand=x@host:path", "sftp:u@-host:path",
          "sftp:host:path", "sftp:u@host:", "sftp://u:hunter2@host/path", "sftp://u@host:x/path",
          "rest:https://u:hunter2@host/", "rest:host", "s3:host/a b", "s3:host/$(id)", "/mnt/a'b",
          "/mnt/a\nb"})
        EXPECT_THAT([text] { parse_place(text); }, testing::ThrowsMessage<client::UsageError>(
                                                       testing::Not(testing::HasSubstr("hunter2"))))
            << text;
}

TEST(Place, is_quoted_on_the_sheet) {
    EXPECT_THAT(describe_restore(parse_place("/mnt/My disk;x")),
                testing::HasSubstr("jotchain restore '/mnt/My disk;x' --home"));
    EXPECT_THAT(describe_restore({.location = "s3:host/b", .domain = "a.example"}),
                testing::AllOf(testing::HasSubstr("setup --domain a.example --restore s3:host/b\n"),
                               testing::HasSubstr("your login")));
}

// Threat: links-in-data-directory
TEST(Place, is_checked_again_when_it_is_read) {
    const TemporaryFolder home;
    Place place{"rest:http://host/", {{"RESTIC_PASSWORD_COMMAND", "id"}}};
    write_own_json(home.path(), kPlaceFile, write_place(place));
    EXPECT_TRUE(read_place(home.path()).value().login.empty());

    std::filesystem::rename(home / kPlaceFile, home / "target");
    std::filesystem::create_symlink("target", home / kPlaceFile);
    EXPECT_THROW(read_place(home.path()), client::RefusedError);
    EXPECT_EQ(read_backup_info(home.path()).last_run, api::BackupProblem::failed);

    for (const Place& hostile : {Place{"rclone:x"}, Place{"s3:host/without-keys"},
                                 Place{.location = "/mnt/a", .domain = "a; id"}}) {
        write_own_json(home.path(), kPlaceFile, write_place(hostile));
        EXPECT_THROW(read_place(home.path()), client::RefusedError) << hostile.location;
    }
}

TEST(Place, is_not_on_the_disk_of_the_data_directory) {
    const TemporaryFolder home;
    const TemporaryFolder beside;
    EXPECT_THROW(prepare_local_place(home.path(), beside / "new/repository"), client::RefusedError);
    EXPECT_TRUE(std::filesystem::is_empty(beside.path()));
}

}  // namespace

}  // namespace backup
