// SPDX-License-Identifier: Apache-2.0
#include "launch/redirect_file.hpp"

#include <fcntl.h>
#include <spawn.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <vector>

#include "log/notes.hpp"
#include "os/whole_file.hpp"

namespace launch {

RedirectFile::RedirectFile(const std::string& path, const std::string& link)
    : path_{std::filesystem::absolute(path)} {
    os::write_file(path_,
                   R"(<!doctype html><meta http-equiv="refresh" content="0;url=)" + link + "\">\n",
                   0600);
}

RedirectFile::~RedirectFile() { std::remove(path_.c_str()); }

void open_in_browser(std::string target) {
    const char* chosen = std::getenv("BROWSER");
    std::string program = chosen != nullptr && *chosen != '\0' ? chosen : "xdg-open";
    const std::array<char*, 3> arguments{program.data(), target.data(), nullptr};
    std::vector<char*> variables;
    for (char** variable = environ; *variable != nullptr; ++variable)
        if (!std::string_view{*variable}.starts_with("JOTCHAIN_")) variables.push_back(*variable);
    variables.push_back(nullptr);
    posix_spawn_file_actions_t files;
    ::posix_spawn_file_actions_init(&files);
    for (const int file : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO})
        ::posix_spawn_file_actions_addopen(&files, file, "/dev/null", O_RDWR, 0);
    // The browser would otherwise keep the ports of this process open.
    ::posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1);
    posix_spawnattr_t attributes;
    ::posix_spawnattr_init(&attributes);
    sigset_t none;  // a node blocks the signals that stop it
    ::sigemptyset(&none);
    ::posix_spawnattr_setsigmask(&attributes, &none);
    ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID | POSIX_SPAWN_SETSIGMASK);
    pid_t child = 0;
    if (::posix_spawnp(&child, program.c_str(), &files, &attributes, arguments.data(),
                       variables.data()) != 0)
        logging::write_note("note: " + program + " cannot be started. Open the link yourself.");
    ::posix_spawnattr_destroy(&attributes);
    ::posix_spawn_file_actions_destroy(&files);
}

}  // namespace launch
