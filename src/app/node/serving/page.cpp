// SPDX-License-Identifier: Apache-2.0
#include "node/serving/page.hpp"

#include <map>
#include <string>
#include <string_view>

#include "base/hash.hpp"
#include "node/built_in_files.hpp"

namespace node {

namespace {

constexpr std::string_view kPolicy =
    "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; "
    "img-src 'self' data:; frame-src blob:; base-uri 'none'; form-action 'none'; frame-ancestors "
    "'none'";

struct File {
    std::string type;
    std::string_view bytes;
    bool is_compressed = true;
    std::string etag = '"' + base::hex(base::sha256(bytes)) + '"';
};

std::string type_of_page_file(std::string_view name) {
    if (name.ends_with(".css")) return "text/css";
    return name.ends_with(".js") ? "text/javascript" : "text/html";
}

/// The script web/bundle describes the format of the packs.
std::map<std::string, File> read_page_files() {
    std::map<std::string, File> files{
        {"index.html", {"text/html", built_in_files().at("index.html"), false}}};
    for (const char* pack : {"app.pack", "docs.pack"})
        for (auto rest = built_in_files().at(pack); !rest.empty();) {
            const std::string line{rest.substr(0, rest.find('\n') + 1)};
            const auto name = line.substr(0, line.find(' '));
            const auto bytes = rest.substr(line.size(), std::stoul(line.substr(name.size())));
            files.emplace(name, File{type_of_page_file(name), bytes});
            rest.remove_prefix(line.size() + bytes.size());
        }
    return files;
}

/// The name of a part of the application, such as chunk-T5H2MBUO.js, changes with its content.
bool has_hash(std::string_view name) { return name.ends_with(".js") && name.contains('-'); }

/// Whether If-None-Match is `*` or a list that contains the tag, which may be marked as weak (RFC
/// 9110, section 13.1.2).  A proxy that compresses can add a suffix before its last quote.
bool matches(std::string_view if_none_match, std::string_view etag) {
    return if_none_match == "*" || if_none_match.contains(etag.substr(0, etag.size() - 1));
}

}  // namespace

api::Response page(const std::string& name, std::string_view if_none_match) {
    static const auto kFiles = read_page_files();
    if (!kFiles.contains(name))
        return api::problem(404, "Not Found",
                            name.starts_with("docs/")
                                ? "There is no such document. /docs lists all documents."
                                : "The web application has no such file.");
    const File& file = kFiles.at(name);
    api::Response response{
        matches(if_none_match, file.etag) ? 304 : 200,
        file.type + "; charset=utf-8",
        std::string{file.bytes},
        {{"ETag", file.etag},
         {"Cache-Control", has_hash(name) ? "max-age=31536000, immutable" : "no-cache"},
         {"Content-Security-Policy", std::string{kPolicy}},
         {"Referrer-Policy", "no-referrer"}}};
    if (file.is_compressed) response.headers.emplace_back("Content-Encoding", "gzip");
    return response;
}

}  // namespace node
