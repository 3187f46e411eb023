// SPDX-License-Identifier: Apache-2.0
#include "launch/redirect_file.hpp"

#include <unistd.h>

#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <utility>
#include <vector>

#include "log/notes.hpp"
#include "os/process.hpp"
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
    const std::string program = chosen != nullptr && *chosen != '\0' ? chosen : "xdg-open";
    std::vector<std::string> variables;
    for (char** variable = environ; *variable != nullptr; ++variable)
        if (!std::string_view{*variable}.starts_with("JOTCHAIN_"))
            variables.emplace_back(*variable);
    if (!os::start_detached({program, std::move(target)}, std::move(variables)))
        logging::write_note("note: " + program + " cannot be started. Open the link yourself.");
}

}  // namespace launch
