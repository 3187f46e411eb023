// SPDX-License-Identifier: Apache-2.0
#include "templates/files.hpp"

// src/CMakeLists.txt writes template_files.s, which calls the macro for each file.  A zero byte
// ends each path and each text, and an empty path ends the list.
asm(R"(
    .macro jot_template_file path
    .asciz "\path"
    .incbin "contracts/\path"
    .byte 0
    .endm
    .pushsection .rodata
    .globl jot_template_files
    .hidden jot_template_files
    jot_template_files:
    .include "template_files.s"
    .byte 0
    .popsection
)");
extern "C" const char jot_template_files[];

namespace templates {

const std::map<std::string_view, std::string_view>& built_in_files() {
    static const auto kFiles = [] {
        std::map<std::string_view, std::string_view> files;
        for (const char* next = jot_template_files; *next != '\0';) {
            const std::string_view path{next};
            const std::string_view text{next + path.size() + 1};
            files.emplace(path, text);
            next += path.size() + text.size() + 2;
        }
        return files;
    }();
    return kFiles;
}

}  // namespace templates
