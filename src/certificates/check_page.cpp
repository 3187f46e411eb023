// SPDX-License-Identifier: Apache-2.0
#include "certificates/check_page.hpp"

#include "base/base64url.hpp"

// src/CMakeLists.txt adds the folder of this file to the search path of the assembler.
asm(R"(
    .pushsection .rodata
    jot_check_page:
    .incbin "check.html"
    .byte 0
    .popsection
    .globl jot_check_page
    .hidden jot_check_page
)");
extern "C" const char jot_check_page[];

namespace certificates {

std::string make_check_page(const base::Json& site) {
    constexpr std::string_view kPlaceholder = "@SITE@";
    std::string page{jot_check_page};
    // As base64url, no text of a record can become markup.
    return page.replace(page.find(kPlaceholder), kPlaceholder.size(),
                        base::base64url(base::write_json(site)));
}

}  // namespace certificates
