// SPDX-License-Identifier: Apache-2.0
#include "hosting/service_environment.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdlib>
#include <sstream>
#include <string_view>

#include "cli/text_layout.hpp"
#include "hosting/machine.hpp"
#include "os/authorities.hpp"
#include "os/whole_file.hpp"
#include "text/saved_text.hpp"

namespace hosting {

namespace {

constexpr std::array<std::string_view, 8> kConnectionVariables{
    "https_proxy", "HTTPS_PROXY", "http_proxy",    "HTTP_PROXY",
    "no_proxy",    "NO_PROXY",    "SSL_CERT_FILE", "SSL_CERT_DIR"};

std::string unquote_value(std::string_view value) {
    const auto is_within = [value](char quote) {
        return value.size() > 1 && value.starts_with(quote) && value.ends_with(quote);
    };
    if (is_within('\'')) return std::string{value.substr(1, value.size() - 2)};
    const bool is_quoted = is_within('"');
    if (is_quoted) value = value.substr(1, value.size() - 2);
    std::string plain;
    for (std::size_t at = 0; at < value.size(); ++at) {
        if (value[at] == '\\' && at + 1 < value.size() &&
            (!is_quoted || std::string_view{"\"\\`$"}.contains(value[at + 1])))
            ++at;
        plain += value[at];
    }
    return plain;
}

}  // namespace

std::map<std::string, std::string> parse_connection_variables(const std::string& text) {
    std::map<std::string, std::string> variables;
    std::istringstream lines{cli::replace_texts(text, "\\\n", "")};
    for (std::string line; std::getline(lines, line);) {
        const std::string_view assignment = line;
        const auto sign = assignment.find('=');
        const auto name = ::text::trim_blanks(assignment.substr(0, sign));
        if (sign != assignment.npos && std::ranges::contains(kConnectionVariables, name))
            variables[std::string{name}] =
                unquote_value(::text::trim_blanks(assignment.substr(sign + 1)));
    }
    return variables;
}

void adopt_service_environment() {
    if (::access(kEnvironmentFile, R_OK) != 0) return;
    const auto content = os::read_file(kEnvironmentFile, kSystemFileBytesMax).value_or("");
    for (const auto& [name, value] : parse_connection_variables(content))
        ::setenv(name.c_str(), value.c_str(), 1);
    os::trust_system_authorities();  // the value in the file may be empty
}

}  // namespace hosting
