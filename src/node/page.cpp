// SPDX-License-Identifier: Apache-2.0
#include "node/page.hpp"

#include <string>
#include <string_view>
#include <utility>

#include "base/hash.hpp"

// The assembler includes the files from `web/`, which src/CMakeLists.txt adds to its search path.
asm(R"(
    .pushsection .rodata
    jot_page_html:
    .incbin "index.html"
    jot_page_html_end:
    jot_page_css:
    .incbin "page.css"
    jot_page_css_end:
    jot_page_js:
    .incbin "page.js"
    jot_page_js_end:
    .byte 0
    .popsection
    .globl jot_page_html, jot_page_html_end, jot_page_css, jot_page_css_end
    .globl jot_page_js, jot_page_js_end
    .hidden jot_page_html, jot_page_html_end, jot_page_css, jot_page_css_end
    .hidden jot_page_js, jot_page_js_end
)");
extern "C" {
extern const char jot_page_html[], jot_page_html_end[], jot_page_css[], jot_page_css_end[],
    jot_page_js[], jot_page_js_end[];
}

namespace node {

namespace {

constexpr std::string_view kPolicy =
    "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; "
    "img-src 'self' data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

struct File {
    std::string_view type;
    std::string_view text;
    std::string etag;

    File(std::string_view t, const char* begin, const char* end)
        : type{t}, text{begin, end}, etag{'"' + base::hex(base::sha256(text)) + '"'} {}
};

const File& content_of(api::PageFile file) {
    static const File html{"text/html; charset=utf-8", jot_page_html, jot_page_html_end};
    static const File css{"text/css; charset=utf-8", jot_page_css, jot_page_css_end};
    static const File js{"text/javascript; charset=utf-8", jot_page_js, jot_page_js_end};
    switch (file) {
        case api::PageFile::html: return html;
        case api::PageFile::css: return css;
        case api::PageFile::js: return js;
    }
    std::unreachable();
}

/// Whether If-None-Match is `*` or a list that contains the tag, which may be marked as weak (RFC
/// 9110, section 13.1.2).
bool matches(std::string_view if_none_match, std::string_view etag) {
    return if_none_match == "*" || if_none_match.contains(etag);
}

}  // namespace

api::Response page(api::PageFile file, std::string_view if_none_match) {
    const File& content = content_of(file);
    return {matches(if_none_match, content.etag) ? 304 : 200,
            std::string{content.type},
            std::string{content.text},
            {{"ETag", content.etag},
             {"Cache-Control", "no-cache"},
             {"Content-Security-Policy", std::string{kPolicy}},
             {"Referrer-Policy", "no-referrer"}}};
}

}  // namespace node
