// SPDX-License-Identifier: Apache-2.0
#include "backup/repository.hpp"

#include <fcntl.h>
#include <sys/file.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <initializer_list>
#include <optional>
#include <set>
#include <thread>
#include <utility>

#include "backup/scratch_folder.hpp"
#include "base/loose_json.hpp"
#include "base/percent.hpp"
#include "os/own_program.hpp"
#include "text/saved_text.hpp"

namespace backup {

using client::RefusedError;

namespace {

constexpr const char* kStreamName = "jotchain.backup";
constexpr int kSilentWorkFactor = 12;
constexpr std::int64_t kCheckedParts = 30;  // daily backups read all data once in a month
constexpr std::size_t kDumpPieceBytes = 1 << 20;
constexpr std::size_t kForgetArgumentsMax = 1'000;  // the system limits a command line

class WrongPasswordError : public RefusedError {
  public:
    explicit WrongPasswordError(const Place& place)
        : RefusedError{"The recovery sheet does not open " + place.location +
                       ". The backups there belong to another node, or to another sheet. Each node "
                       "needs a place of its own."} {}
};

std::string find_program(const std::string& name, const std::string& package) {
    const auto path = os::find_companion(name);
    if (!path) throw RefusedError{name + " is not installed. Install the package " + package + '.'};
    return *path;
}

bool has_room_for_restic(const std::string& folder) {
    constexpr std::uintmax_t kFreeBytesMin = 32 << 20;
    std::error_code ignored;
    return std::filesystem::space(folder, ignored).available >= kFreeBytesMin;
}

/// restic writes each encrypted pack to a temporary file, and must also send from a full disk.
std::string choose_temporary_folder() {
    const char* chosen = std::getenv("TMPDIR");
    const std::string folder = chosen != nullptr ? chosen : "/tmp";
    return has_room_for_restic(folder) ? folder : "/dev/shm";
}

/// Other variables could choose another repository, or a command that restic runs.
std::vector<std::string> list_harmless_variables() {
    std::vector<std::string> variables{"TMPDIR=" + choose_temporary_folder()};
    for (const char* name : {"PATH", "SSL_CERT_FILE", "SSL_CERT_DIR", "HTTPS_PROXY", "https_proxy",
                             "HTTP_PROXY", "http_proxy", "NO_PROXY", "no_proxy"})
        if (const char* value = std::getenv(name))
            variables.push_back(std::string{name} + '=' + value);
    return variables;
}

/// ssh reads no configuration, and trusts the key that the server has shown first.
std::string make_ssh_command(const Place& place) {
    auto command = std::string{"ssh -F /dev/null -o BatchMode=yes -o IdentitiesOnly=yes "
                               "-o StrictHostKeyChecking=accept-new -o ServerAliveInterval=60 "
                               "-o UserKnownHostsFile="} +
                   kSshHostsFile + " -i " + kSshKeyFile + " -s";
    for (const auto& word : list_ssh_destination(place)) command += ' ' + word;
    return command + " sftp";
}

void make_ssh_key(const std::string& home) try {
    ChildProcess{{find_program("ssh-keygen", "openssh-client"),
                  {"-q", "-t", "ed25519", "-N", "", "-C", "jotchain", "-f", kSshKeyFile},
                  list_harmless_variables(),
                  home,
                  kAnswerTimeMax}}
        .finish();
} catch (const ProgramError& error) {
    if (!std::string_view{error.what()}.contains("No user exists")) throw;
    throw RefusedError{"ssh cannot look up the account of the node. For the service, "
                       "`systemctl restart jotchain` creates it."};
}

/// Before version 0.16, restic takes the login for its REST server only in the URL.
std::string add_rest_login(const Place& place) {
    const auto part = [&place](const char* name) {
        return place.login.contains(name) ? base::percent_encode(place.login.at(name)) : "";
    };
    auto location = place.location;
    if (place.kind() == Place::Kind::rest && !place.login.empty())
        location.insert(location.find("//") + 2,
                        part("RESTIC_REST_USERNAME") + ':' + part("RESTIC_REST_PASSWORD") + '@');
    return location;
}

bool mentions_any(const ProgramError& error, std::initializer_list<std::string_view> phrases) {
    const std::string_view message = error.what();
    return std::ranges::any_of(phrases, [message](auto one) { return message.contains(one); });
}

}  // namespace

bool reports_damage(const ProgramError& error) {
    return mentions_any(error, {"repository contains errors", "LoadIndex returned errors",
                                "ciphertext verification failed", "not found in repository",
                                "invalid data returned", "invalid hash", "wrong data returned"});
}

bool reports_no_space(const ProgramError& error) {
    return mentions_any(error, {"no space left", "quota exceeded", "Insufficient Storage"});
}

os::File wait_for_turn(const std::string& home, const std::stop_token& stop) {
    os::File lock{home + '/' + kTurnLockFile, O_RDWR | O_CREAT | O_NOFOLLOW, 0600};
    const auto deadline = std::chrono::steady_clock::now() + kPatienceDefault;
    while (::flock(lock.descriptor(), LOCK_EX | LOCK_NB) != 0) {
        if (stop.stop_requested() || std::chrono::steady_clock::now() > deadline)
            throw RefusedError{
                "Another process of this node is still using the place. Wait for its end."};
        std::this_thread::sleep_for(std::chrono::milliseconds{100});
    }
    return lock;
}

Repository::Repository(std::string home, Place place, std::string password,
                       std::chrono::seconds patience, std::stop_token stop)
    : home_{std::move(home)},
      place_{std::move(place)},
      password_{std::move(password)},
      patience_{patience},
      stop_{std::move(stop)} {
    if (place_.kind() == Place::Kind::sftp && !std::filesystem::exists(home_ + '/' + kSshKeyFile))
        make_ssh_key(home_);
}

Repository Repository::relocate(const std::string& folder) const {
    auto other = *this;
    other.place_ = Place{folder};
    return other;
}

ChildProcess::Call Repository::make_call(std::vector<std::string> arguments,
                                         const std::string& password) const {
    arguments.insert(arguments.end(),
                     {cache_.empty() ? "--no-cache" : "--cache-dir=" + cache_, "--quiet"});
    if (place_.kind() == Place::Kind::sftp)
        arguments.insert(arguments.end(), {"-o", "sftp.command=" + make_ssh_command(place_)});
    ChildProcess::Call call{find_program("restic", "restic"),
                            std::move(arguments),
                            list_harmless_variables(),
                            home_,
                            patience_,
                            {password},
                            stop_};
    call.environment.push_back("RESTIC_REPOSITORY=" + add_rest_login(place_));
    call.environment.push_back("RESTIC_PASSWORD=" + password);
    for (const auto& [name, value] : place_.login) {
        call.environment.push_back(name + '=' + value);
        if (name.contains("SECRET") || name.contains("PASSWORD"))
            call.secrets.insert(call.secrets.end(), {value, base::percent_encode(value)});
    }
    return call;
}

std::string Repository::ask(std::vector<std::string> arguments, const std::string& password,
                            std::string_view input) const try {
    auto call = make_call(std::move(arguments), password);
    call.patience = std::min(patience_, kAnswerTimeMax);
    ChildProcess restic{std::move(call)};
    restic.write(input);
    return restic.finish();
} catch (const ProgramError& error) {
    explain(error);
}

void Repository::explain(const ProgramError& error) const {
    const std::string message = error.what();
    if (message.contains("wrong password")) throw WrongPasswordError{place_};
    const bool is_denied = message.contains("Permission denied (");
    if (place_.kind() != Place::Kind::sftp ||
        (!is_denied && !message.contains("unable to start the sftp session")))
        throw error;
    // restic can end before it has passed on the reason of ssh.
    const auto cause = is_denied
                           ? "The server does not accept the key of this node. Add"
                           : message + "\nIf the server does not know the key of this node, add";
    const auto key = read_own_file(home_, kSshPublicKeyFile).value_or("");
    throw RefusedError{cause +
                       " this line to .ssh/authorized_keys there, and run the command again:\n" +
                       std::string{text::trim_blanks(key)}};
}

void Repository::work(std::vector<std::string> arguments) const {
    auto call = make_call(std::move(arguments), password_);
    call.patience *= kSilentWorkFactor;
    const auto turn = wait_for_turn(home_);
    try {
        ChildProcess{call}.finish();
    } catch (const ProgramError& error) {
        if (!mentions_any(error, {"already locked"})) throw;
        open({});  // The node was stopped during an increment.
        ChildProcess{call}.finish();
    }
}

void Repository::open(const std::vector<std::string>& earlier) const {
    for (std::size_t tried = 0;; ++tried) try {
            const auto& password = tried == 0 ? password_ : earlier[tried - 1];
            ask({"unlock"}, password);
            if (tried > 0) ask({"key", "add"}, password, password_ + '\n');
            return;
        } catch (const WrongPasswordError&) {
            if (tried == earlier.size()) throw;
        }
}

void Repository::open_or_create(const std::vector<std::string>& earlier) const try {
    open(earlier);
} catch (const ProgramError& error) {
    if (!std::string_view{error.what()}.contains("Is there a repository")) throw;
    ask({"init"}, password_);
}

void Repository::read_with_cache(const std::function<void(const Repository&)>& read) const {
    require_answer();
    auto reader = *this;
    reader.patience_ *= kSilentWorkFactor;  // it first reads two files for each increment
    if (place_.kind() == Place::Kind::local) return read(reader);  // the system has a cache
    std::optional<ScratchFolder> cache;
    try {
        reader.cache_ = std::filesystem::absolute(cache.emplace().path());
    } catch (const std::system_error&) {
        return read(reader);
    }
    try {
        if (has_room_for_restic(reader.cache_)) return read(reader);
    } catch (const std::runtime_error&) {
        if (has_room_for_restic(reader.cache_)) throw;
    }
    cache.reset();
    reader.cache_.clear();
    read(reader);
}

/// restic can leave out the snapshots that do not fit into its cache, and still succeed.
void Repository::require_room_in_cache() const {
    if (!cache_.empty() && !has_room_for_restic(cache_))
        throw RefusedError{"TMPDIR has no room for the cache of restic."};
}

void Repository::require_answer() const {
    require_room_in_cache();
    ask({"cat", "config", "--no-lock"}, password_);
}

/// restic reads all snapshots for this, and there can be a million increments.
Source Repository::open_list(std::vector<std::string> options) const {
    options.insert(options.begin(), {"snapshots", "--json", "--no-lock"});
    return [this, restic = std::make_shared<ChildProcess>(
                      make_call(std::move(options), password_))](std::size_t count) {
        try {
            auto piece = restic->read(count);
            require_room_in_cache();
            return piece;
        } catch (const ProgramError& error) {
            explain(error);
        }
    };
}

Snapshots Repository::list() const { return parse_snapshots(open_list({"--tag", kSnapshotTag})); }

Increments Repository::list_series(const std::string& base) const {
    std::set<std::string> names;
    return parse_increments(
        open_list({"--tag", kIncrementTag + (",base=" + base)}),
        [&names](const Increment& one) { return names.insert(one.name).second; });
}

Increment Repository::find_latest_increment() const {
    const auto of_each_host =
        parse_increments(open_list({"--tag", kIncrementTag, "--latest", "1"}));
    return of_each_host.empty() ? Increment{} : of_each_host.back();
}

/// Each increment adds a snapshot and a file to the index.  With `--force`, restic reads none of
/// the snapshots.  With a cache, it does not download the index again.
void Repository::store_increment(const Increment& increment, const Output::Fill& fill) const {
    auto writer = *this;
    if (has_room_for_restic(home_)) writer.cache_ = kCacheFolder;
    ChildProcess restic{writer.make_call({"backup", "--stdin", "--stdin-filename", kStreamName,
                                          "--force", "--tag", write_tags(increment)},
                                         password_)};
    fill([&restic](std::string_view bytes) { restic.write(bytes); });
    restic.finish();
}

std::unique_ptr<ChildProcess> Repository::begin_backup(const Snapshot& snapshot) const {
    return std::make_unique<ChildProcess>(make_call(
        {"backup", "--stdin", "--stdin-filename", kStreamName, "--tag", write_tags(snapshot)},
        password_));
}

std::unique_ptr<ChildProcess> Repository::begin_restore(const Snapshot& snapshot) const {
    return std::make_unique<ChildProcess>(
        make_call({"dump", "--no-lock", snapshot.id, std::string{"/"} + kStreamName}, password_));
}

void Repository::mark_as_damaged(const Snapshot& snapshot) const {
    work({"tag", "--add", kDamagedTag, "--tag", write_tags(snapshot)});
}

void Repository::run_check(const std::string& option) const try {
    work({"check", option});
} catch (const ProgramError& error) {
    if (!reports_damage(error)) throw;
    throw DamageError{error.what()};
}

void Repository::check(std::int64_t round) const {
    run_check("--read-data-subset=" + std::to_string(round % kCheckedParts + 1) + '/' +
              std::to_string(kCheckedParts));
}

void Repository::check_all() const { run_check("--read-data"); }

bool Repository::is_readable(const Snapshot& snapshot) const try {
    const auto restic = begin_restore(snapshot);
    while (!restic->read(kDumpPieceBytes).empty()) {
    }
    return true;
} catch (const ProgramError& error) {
    if (!reports_damage(error)) throw;
    return false;
}

// From version 0.16 on, this is another name of `repair index`.
void Repository::rebuild_index() const { work({"rebuild-index"}); }

void Repository::rebuild_index_from_packs() const { work({"rebuild-index", "--read-all-packs"}); }

void Repository::forget(const Snapshots& snapshots) const {
    for (auto next = snapshots.begin(); next != snapshots.end();) {
        std::vector<std::string> arguments{"forget"};
        for (; next != snapshots.end() && arguments.size() < kForgetArgumentsMax; ++next)
            arguments.push_back(next->id);
        work(std::move(arguments));
    }
}

bool Repository::forget_increments(const Snapshots& kept) const {
    Snapshots needless;
    for (const auto& one :
         find_needless(parse_increments(open_list({"--tag", kIncrementTag})), kept))
        needless.push_back({one.id});
    forget(needless);
    return !needless.empty();
}

// By default, restic leaves some unused data, which may have erased values.
void Repository::prune() const { work({"prune", "--max-unused", "0"}); }

void Repository::delete_unused_packs() const { work({"prune", "--max-repack-size", "0"}); }

void Repository::remove_password(const std::string& password) const try {
    const auto keys =
        base::parse_json(ask({"key", "list", "--json"}, password)).value_or(base::Json{});
    for (const auto& key : base::loose::items_or_none(keys))
        if (base::loose::member_or_null(key, "current") == base::Json{true})
            work({"key", "remove", base::loose::text_or_empty(key, "id")});
} catch (const WrongPasswordError&) {
    // That sheet was replaced before the repository had learned of it.
}

}  // namespace backup
