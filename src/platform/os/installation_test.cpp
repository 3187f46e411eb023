// SPDX-License-Identifier: Apache-2.0
// tests/package/archive_runs.py tests the same functions in an archive.
#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <optional>
#include <string>

#include "os/authorities.hpp"
#include "os/own_program.hpp"
#include "tests/support/temporary_folder.hpp"

namespace os {

namespace {

namespace fs = std::filesystem;

fs::path create_file(const fs::path& path, fs::perms permissions = fs::perms::owner_read) {
    fs::create_directories(path.parent_path());
    std::ofstream{path} << "content\n";
    fs::permissions(path, permissions);
    return path;
}

}  // namespace

TEST(OwnProgram, is_the_executable_outside_an_archive) {
    EXPECT_EQ(archive_folder(), std::nullopt);
    EXPECT_EQ(own_program(), fs::canonical("/proc/self/exe"));
}

TEST(Companion, is_the_first_executable_file_in_an_absolute_folder_of_the_path) {
    const TemporaryFolder folder;
    create_file(folder / "relative/caddy", fs::perms::owner_all);
    create_file(folder / "text/caddy");
    fs::create_directories(folder / "folder/caddy");
    const auto first = create_file(folder / "first one/caddy", fs::perms::owner_all);
    create_file(folder / "second/caddy", fs::perms::owner_all);
    std::string path = fs::relative(folder / "relative").string() + ':';
    for (const char* name : {"missing", "text", "folder", "first one", "second"})
        path += ':' + folder / name;

    const char* variable = std::getenv("PATH");
    const std::string before = variable != nullptr ? variable : "";
    ::setenv("PATH", path.c_str(), 1);
    EXPECT_EQ(find_companion("caddy"), first);
    EXPECT_EQ(find_companion("restic"), std::nullopt);
    ::setenv("PATH", before.c_str(), 1);
}

TEST(SystemAuthorities, are_found_where_each_distribution_keeps_them) {
    for (const char* place : {"etc/ssl/certs/ca-certificates.crt", "etc/ssl/ca-bundle.pem",
                              "etc/pki/tls/certs/ca-bundle.crt", "etc/ssl/cert.pem",
                              "etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem"}) {
        const TemporaryFolder root;
        EXPECT_EQ(find_system_authorities(root.path()), std::nullopt);
        const auto file = create_file(root / place);
        EXPECT_EQ(find_system_authorities(root.path()), file);
    }
}

TEST(SystemAuthorities, are_not_a_link_whose_target_is_missing) {
    const TemporaryFolder root;
    const auto file = create_file(root / "etc/pki/tls/certs/ca-bundle.crt");
    fs::create_directories(root / "etc/ssl/certs");
    fs::create_symlink("missing", root / "etc/ssl/certs/ca-certificates.crt");
    EXPECT_EQ(find_system_authorities(root.path()), file);
}

}  // namespace os
