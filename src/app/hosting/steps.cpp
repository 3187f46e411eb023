// SPDX-License-Identifier: Apache-2.0
#include "hosting/steps.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <chrono>
#include <cstddef>
#include <cstdlib>
#include <filesystem>
#include <stdexcept>
#include <system_error>
#include <thread>

#include "backup/requested_run.hpp"
#include "cli/config_file.hpp"
#include "hosting/service_environment.hpp"
#include "hosting/service_files.hpp"
#include "hosting/systemd.hpp"
#include "http/local_proxy.hpp"
#include "os/file.hpp"
#include "os/whole_file.hpp"
#include "store/config_location.hpp"

namespace hosting {

namespace fs = std::filesystem;

namespace {

/// The user of the service must read the copy, whatever the umask was when it was unpacked.
void copy_readable(const fs::path& from, const fs::path& to) {
    fs::create_directories(to.parent_path());
    fs::copy_file(from, to);
    const bool is_program = (fs::status(from).permissions() & fs::perms::owner_exec) != fs::perms{};
    if (::chmod(to.c_str(), is_program ? 0755 : 0644) != 0) os::throw_errno(to);
}

/// Returns Caddy's last reason for having no certificate, as a paragraph, or an empty text.
std::string quote_caddy_error() {
    constexpr std::size_t kBytesMax = 800;
    std::string found;
    for (const auto& line : read_journal(kProxyUnit, 40))
        if (const auto at = line.find("could not get certificate"); at != line.npos)
            found = line.substr(at);  // the beginning has codes for colours
    return found.empty() ? "" : "\nCaddy has logged: " + found.substr(0, kBytesMax);
}

}  // namespace

void copy_program(const std::string& source) {
    const fs::path folder{kProgramFolder};
    const auto fresh = fs::path{folder}.replace_filename(".jotchain.new");
    const auto old = fs::path{folder}.replace_filename(".jotchain.old");
    fs::remove_all(fresh);
    fs::remove_all(old);
    if (!fs::is_directory(source))
        copy_readable(source, fresh / "bin/jotchain");
    else
        for (const auto& entry : fs::recursive_directory_iterator{source})
            if (entry.is_regular_file())
                copy_readable(entry, fresh / entry.path().lexically_relative(source));
    os::write_file(fresh / fs::path{kCopyMark}.filename(), "", 0644);
    if (!os::File{fresh, O_RDONLY}.sync_file_system()) os::throw_errno(fresh);
    // A node that runs keeps the files that it has mapped.
    if (fs::exists(folder)) fs::rename(folder, old);
    fs::rename(fresh, folder);
    os::sync_directory(folder.parent_path());
    fs::remove_all(old);
    std::error_code has_another_program;
    fs::create_symlink(folder / "bin/jotchain", "/usr/local/bin/jotchain", has_another_program);
    const char* others = std::getenv("PATH");
    const auto path =
        (folder / "bin").string() + ':' + (others != nullptr ? others : "/usr/bin:/bin");
    ::setenv("PATH", path.c_str(), 1);
}

void write_system_file(const std::string& path, const std::string& text) {
    fs::create_directories(fs::path{path}.parent_path());
    struct stat old{};
    const bool exists = ::stat(path.c_str(), &old) == 0;
    os::write_file(path, text, exists ? old.st_mode & 0666U : 0644U);
    if (exists && ::lchown(path.c_str(), old.st_uid, old.st_gid) != 0) os::throw_errno(path);
}

void install_restored_settings(const std::string& text) {
    const std::string path = store::kServiceConfigFile;
    const auto present = os::read_file(path, kSystemFileBytesMax);
    if (text.empty() || (present && !cli::read_config_file(path).empty())) return;
    const auto comments = present.value_or("");
    write_system_file(path, text.starts_with(comments) ? text : comments + '\n' + text);
}

void wait_for_certificate(const std::string& domain, const Plan& plan, int seconds) {
    using Clock = std::chrono::steady_clock;
    const auto end = Clock::now() + std::chrono::seconds{seconds};
    while (!http::has_local_certificate(domain)) {
        if (Clock::now() >= end)
            throw std::runtime_error{
                "Caddy has no certificate for " + domain + " after " + std::to_string(seconds) +
                " s. Check that:\n- the name is spelled correctly, the DNS has it, and each of its "
                "A and AAAA records "
                "leads to this machine;\n- the authority can reach the ports 80 and 443 through "
                "all firewalls;\n- this machine can reach " +
                plan.authority + ", if necessary through the https_proxy in " + kEnvironmentFile +
                ".\nIf this server has no public name, or nobody outside may reach it, repeat the "
                "command "
                "with --acme internal.\n`journalctl -u " +
                kProxyUnit + "` has the details." + quote_caddy_error()};
        std::this_thread::sleep_for(std::chrono::milliseconds{250});
    }
}

void back_up_through_unit() {
    backup::request_run(store::kServiceHome);
    run_unit(kBackupUnit);
    // The timer had started that run before the request.
    if (backup::is_run_requested(store::kServiceHome)) run_unit(kBackupUnit);
}

}  // namespace hosting
