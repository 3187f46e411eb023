// SPDX-License-Identifier: Apache-2.0
#include "client/files/attempt_log.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <system_error>

#include "base/hash.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/files/file_arguments.hpp"
#include "os/random.hpp"
#include "os/whole_file.hpp"
#include "store/data_dir.hpp"

namespace client {

using base::Json;

namespace {

constexpr std::size_t kIdempotencyKeyBytesMax = 255;
constexpr std::size_t kAttemptFileBytesMax = 1'024;

std::string find_attempts_folder() {
    if (const auto state = find_state_folder()) return *state + "/attempts";
    throw UsageError{"An idempotency key needs a directory. Set HOME or XDG_STATE_HOME."};
}

std::string hash_json_list(Json::Array items) {
    return base::hex(base::sha256(base::write_json(Json{std::move(items)})));
}

/// Each upload of an encrypted file gets another key and root, so a file counts by its content.
Json without_file_keys(Json actions) {
    visit_files(actions, [](const std::string& /*path*/, Json& file) {
        if (const Json* details = contract::find_file_details(file);
            details != nullptr && details->find("key") != nullptr) {
            file = Json{*details};
            file.erase("key");
            file.erase(contract::kFileRootMember);
        }
    });
    return actions;
}

}  // namespace

std::optional<std::string> find_state_folder() {
    if (const char* set = std::getenv("XDG_STATE_HOME"); set != nullptr && *set == '/')
        return std::string{set} + "/jotchain";
    if (const char* home = std::getenv("HOME"); home != nullptr && *home == '/')
        return std::string{home} + "/.local/state/jotchain";
    return std::nullopt;
}

std::string hash_actions(const std::string& salt, const std::vector<Json>& actions) {
    return hash_json_list({salt, without_file_keys(Json{actions})});
}

AttemptLog::AttemptLog(const std::string& network, const std::string& wallet,
                       const std::string& key, const std::vector<Json>& actions)
    : folder_{find_attempts_folder()},
      name_{hash_json_list({network, wallet, key})},
      actions_hash_{hash_actions(key, actions)} {}

void AttemptLog::check_key(const std::string& key) {
    if (key.empty() || key.size() > kIdempotencyKeyBytesMax || !base::is_utf8(key))
        throw UsageError{"An idempotency key has 1 to 255 bytes of UTF-8."};
}

std::vector<SignedAttempt> AttemptLog::read() {
    while (const auto text = os::read_file(next_path(), kAttemptFileBytesMax)) {
        const auto json = base::parse_json(*text).value_or(Json{});
        try {
            if (text_of(json, "actions") != actions_hash_)
                throw UsageError{
                    "This idempotency key was used for other actions, which may have applied. "
                    "Nothing was submitted. Use a new key only for a new request."};
            attempts_.push_back({text_of(json, "id"), number_of(json, "seq"),
                                 number_of(json, "exp"), flag_of(json, "proposed")});
        } catch (const RefusedError&) {
            throw RefusedError{next_path() + " is damaged, so it is not known whether the actions "
                                             "have applied. Check that before you use a new key."};
        }
    }
    return attempts_;
}

bool AttemptLog::add(const SignedAttempt& attempt) {
    store::create_data_dir(folder_);
    const auto draft = folder_ + "/draft." + base::hex(os::random_bytes(16));
    os::write_file(draft,
                   base::write_json(Json::object({{"actions", actions_hash_},
                                                  {"exp", attempt.exp},
                                                  {"id", attempt.id},
                                                  {"proposed", attempt.is_proposal},
                                                  {"seq", attempt.seq}})),
                   0600);
    // Unlike `rename`, `link` does not replace the file of another process.
    const int error = ::link(draft.c_str(), next_path().c_str()) == 0 ? 0 : errno;
    ::unlink(draft.c_str());
    if (error == EEXIST) return false;
    if (error != 0) throw std::system_error{error, std::generic_category(), next_path()};
    os::sync_directory(folder_);
    attempts_.push_back(attempt);
    return true;
}

std::string AttemptLog::next_path() const {
    return folder_ + '/' + name_ + '.' + std::to_string(attempts_.size());
}

}  // namespace client
