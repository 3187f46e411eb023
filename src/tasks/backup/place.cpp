// SPDX-License-Identifier: Apache-2.0
#include "backup/place.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <system_error>
#include <utility>

#include "backup/own_files.hpp"
#include "base/hash.hpp"
#include "base/loose_json.hpp"
#include "client/errors.hpp"
#include "os/random.hpp"
#include "text/saved_text.hpp"
#include "wallet/passphrase.hpp"

namespace backup {

using base::Json;
using client::UsageError;

namespace {

constexpr std::size_t kLocationBytesMax = 512;

/// No other variable reaches restic, because some would make it run a program.
struct LoginPart {
    Place::Kind kind;
    const char* variable;
    std::string_view prompt;  // empty: only from the environment
    bool is_required;
};
// Without keys, restic would ask the metadata address of a cloud for some.
constexpr std::array kLoginParts{
    LoginPart{Place::Kind::s3, "AWS_ACCESS_KEY_ID", "Access key id", true},
    LoginPart{Place::Kind::s3, "AWS_SECRET_ACCESS_KEY", "Secret access key", true},
    LoginPart{Place::Kind::s3, "AWS_DEFAULT_REGION", "", false},
    LoginPart{Place::Kind::rest, "RESTIC_REST_USERNAME", "User name (or nothing)", false},
    LoginPart{Place::Kind::rest, "RESTIC_REST_PASSWORD", "Password (or nothing)", false},
};

/// Returns true if the text has only letters, digits and the given characters.
bool is_made_of(std::string_view text, std::string_view others) {
    return std::ranges::all_of(text, [others](char one) {
        return (one >= 'a' && one <= 'z') || (one >= 'A' && one <= 'Z') ||
               (one >= '0' && one <= '9') || others.contains(one);
    });
}

bool is_printable(std::string_view text) { return base::is_utf8(text) && !base::has_control(text); }

/// ssh would take a word that begins with a hyphen as an option.
bool is_ssh_word(std::string_view text) {
    return !text.empty() && !text.starts_with('-') && is_made_of(text, "._-");
}

/// Returns no arguments unless the text is USER@HOST:PATH or //USER@HOST[:PORT]/PATH.
std::vector<std::string> parse_ssh_destination(std::string_view text) {
    const bool is_url = text.starts_with("//");
    if (is_url) text.remove_prefix(2);
    const auto end = text.find(is_url ? '/' : ':');
    const auto at = text.find('@');
    if (end == text.npos || end + 1 == text.size() || at > end) return {};
    const auto colon = std::min(text.find(':', at), end);
    const auto port = colon < end ? text.substr(colon + 1, end - colon - 1) : "22";
    if (!is_ssh_word(text.substr(0, at)) || !is_ssh_word(text.substr(at + 1, colon - at - 1)) ||
        port.empty() || port.find_first_not_of("0123456789") != port.npos)
        return {};
    return {"-p", std::string{port}, std::string{text.substr(0, colon)}};
}

/// The messages do not repeat the location, which may have a password.
void check_location(const Place& place) {
    const std::string_view text = place.location;
    const auto kind = place.kind();
    if (text.size() > kLocationBytesMax) throw UsageError{"A place has at most 512 bytes."};
    if (kind == Place::Kind::none)
        throw UsageError{"A place is a directory on another disk, sftp:USER@HOST:PATH, "
                         "s3:HOST/BUCKET/PATH or rest:https://HOST/PATH."};
    if (kind == Place::Kind::local ? !is_printable(text) || text.contains('\'')
                                   : !is_made_of(text, "._-~/:@%+=[]"))
        throw UsageError{"The place has a character that is not allowed, such as a quote."};
    if (kind == Place::Kind::sftp && list_ssh_destination(place).empty())
        throw UsageError{"Write the place as sftp:USER@HOST:PATH, or as "
                         "sftp://USER@HOST:PORT/PATH. It takes no password."};
    if ((kind == Place::Kind::s3 || kind == Place::Kind::rest) && text.contains('@'))
        throw UsageError{"Leave the login out of the place, because other users can see a command. "
                         "The command asks for it."};
    if (kind == Place::Kind::rest && !text.starts_with("rest:http://") &&
        !text.starts_with("rest:https://"))
        throw UsageError{"Write the place as rest:https://HOST/PATH."};
}

template <class Lookup>
void set_login(Place& place, const Lookup& lookup) {
    for (const auto& part : kLoginParts) {
        if (part.kind != place.kind()) continue;
        const std::string value{text::trim_blanks(lookup(part))};
        if (value.size() > wallet::kPassphraseBytesMax || !is_printable(value))
            throw UsageError{std::string{part.variable} + " must be one line of at most 1 KiB."};
        if (!value.empty())
            place.login[part.variable] = value;
        else if (part.is_required)
            throw UsageError{"This place needs a login. Run the command in a terminal, or set " +
                             std::string{part.variable} + '.'};
    }
}

}  // namespace

Place::Kind Place::kind() const {
    for (const auto& [start, result] : {std::pair{"/", Kind::local},
                                        {"sftp:", Kind::sftp},
                                        {"s3:", Kind::s3},
                                        {"rest:", Kind::rest}})
        if (location.starts_with(start)) return result;
    return Kind::none;
}

bool names_repository(const std::string& text) {
    namespace fs = std::filesystem;
    std::error_code ignored;
    if (fs::exists(text, ignored))
        return fs::exists(text + "/config", ignored) && fs::exists(text + "/keys", ignored);
    const auto kind = Place{text}.kind();
    return kind != Place::Kind::none && kind != Place::Kind::local;
}

Place parse_place(const std::string& text) {
    Place place{text};
    if (!text.empty() && text.find(':') >= text.find('/'))
        place.location = std::filesystem::absolute(text).lexically_normal();
    check_location(place);
    return place;
}

void ask_for_login(Place& place) {
    set_login(place, [](const LoginPart& part) -> std::string {
        if (const char* value = std::getenv(part.variable)) return value;
        if (part.prompt.empty() || ::isatty(STDIN_FILENO) == 0) return {};
        return wallet::passphrase_from_terminal(std::string{part.prompt} + " at the place: ");
    });
}

std::vector<std::string> list_ssh_destination(const Place& place) {
    return parse_ssh_destination(
        std::string_view{place.location}.substr(place.location.find(':') + 1));
}

std::optional<Place> read_place(const std::string& home) try {
    using namespace base::loose;
    const auto content = read_own_file(home, kPlaceFile);
    if (!content) return std::nullopt;
    const auto json = base::parse_json(*content).value_or(Json{});
    Place place{.location = text_or_empty(json, "location"),
                .days = number_or(json, "days", -1),
                .domain = text_or_empty(json, "domain"),
                .writer = text_or_empty(json, "writer"),
                .since = {number_or(json, "since", 0)}};
    if (*place.days < 0 || *place.days > kDaysMax || !is_made_of(place.writer, "") ||
        (!place.domain.empty() && !is_ssh_word(place.domain)))
        throw UsageError{"A value is not valid."};
    if (!place.location.empty()) check_location(place);
    set_login(place, [&json](const LoginPart& part) {
        return text_or_empty(member_or_null(json, "login"), part.variable);
    });
    return place;
} catch (const std::runtime_error&) {
    throw client::RefusedError{std::string{kPlaceFile} +
                               " in the data directory is damaged or cannot be read. Delete it, "
                               "and run `jotchain backups set PLACE`."};
}

Json write_place(const Place& place) {
    auto login = Json::object();
    for (const auto& [variable, value] : place.login) login.set(variable, value);
    return Json::object({{"days", place.days.value_or(kDaysDefault)},
                         {"domain", place.domain},
                         {"location", place.location},
                         {"login", std::move(login)},
                         {"since", place.since.seconds},
                         {"writer", place.writer}});
}

std::string make_writer_name() {
    return base::hex(base::sha256(os::random_bytes(16))).substr(0, 16);
}

std::string describe_restore(const Place& place) {
    const auto kind = place.kind();
    const auto source = kind == Place::Kind::none               ? "FILE"
                        : is_made_of(place.location, "._-/:@%") ? place.location
                                                                : '\'' + place.location + '\'';
    const auto command = place.domain.empty()
                             ? "restore " + source + " --home DIR --save-passphrase NEW_FILE"
                             : "setup --domain " + place.domain + " --restore " + source;
    const auto lines = ":\n\n    jotchain " + command + "\n\n";
    if (kind == Place::Kind::none)
        return "If a node with this wallet is lost, the code opens a downloaded backup" + lines;
    return "If the machine is lost, this command asks for the code and restores the node" + lines +
           (kind == Place::Kind::local
                ? "You also need the disk or the server that is mounted there.\n"
                : "You also need your login at the storage provider. It is not on this sheet.\n") +
           "The same command takes a backup that was downloaded from the page.\n\n";
}

}  // namespace backup
