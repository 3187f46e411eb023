// SPDX-License-Identifier: Apache-2.0
#include "wallet/agent/agent_socket.hpp"

#include <fcntl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <string>
#include <system_error>
#include <utility>

#include "os/file.hpp"
#include "os/random.hpp"

namespace wallet {

namespace {

namespace fs = std::filesystem;

std::string socket_suffix() { return '.' + std::to_string(::geteuid()) + ".agent"; }

/// An address has at most 107 bytes.  The path through an open file is always shorter.
sockaddr_un address_through(const os::File& file, const std::string& rest = {}) {
    sockaddr_un address{.sun_family = AF_UNIX, .sun_path = {}};
    ("/proc/self/fd/" + std::to_string(file.descriptor()) + rest)
        .copy(address.sun_path, sizeof address.sun_path - 1);
    return address;
}

bool is_own_user(const os::File& connection) {
    ucred peer{};
    socklen_t size = sizeof peer;
    return ::getsockopt(connection.descriptor(), SOL_SOCKET, SO_PEERCRED, &peer, &size) == 0 &&
           peer.uid == ::geteuid();
}

}  // namespace

fs::path agent_socket_path(const fs::path& wallet_file) {
    return fs::path{wallet_file}.replace_extension(socket_suffix());
}

std::vector<fs::path> list_wallets_with_socket(const fs::path& folder) {
    const auto suffix = socket_suffix();
    std::vector<fs::path> wallets;
    for (const auto& entry : fs::directory_iterator{folder})
        if (const auto path = entry.path().string(); path.ends_with(suffix))
            wallets.emplace_back(path.substr(0, path.size() - suffix.size()) + ".jwe");
    std::ranges::sort(wallets);
    return wallets;
}

AgentListener::AgentListener(fs::path path)
    : path_{std::move(path)},
      socket_{::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0)} {
    const os::File folder{path_.parent_path(), O_PATH | O_DIRECTORY};
    const int at = folder.descriptor();
    const auto temporary = ".agent." + base::hex(os::random_bytes(8));
    const auto address = address_through(folder, '/' + temporary);
    struct stat file{};
    // `bind` gives the file the mode of the socket, so no other user can ever connect.
    if (::fchmod(descriptor(), 0600) != 0 ||
        ::bind(descriptor(), reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0 ||
        ::listen(descriptor(), SOMAXCONN) != 0 ||
        ::fstatat(at, temporary.c_str(), &file, AT_SYMLINK_NOFOLLOW) != 0 ||
        ::renameat(at, temporary.c_str(), at, path_.filename().c_str()) != 0) {
        const int error = errno;
        ::unlinkat(at, temporary.c_str(), 0);
        throw std::system_error{error, std::generic_category(),
                                "Cannot create the socket " + path_.string()};
    }
    device_ = file.st_dev;
    inode_ = file.st_ino;
}

AgentListener::~AgentListener() {
    if (is_in_place()) ::unlink(path_.c_str());
}

bool AgentListener::is_in_place() const {
    struct stat file{};
    return ::lstat(path_.c_str(), &file) == 0 && file.st_dev == device_ && file.st_ino == inode_;
}

std::unique_ptr<os::File> AgentListener::accept() const {
    const int accepted = ::accept4(descriptor(), nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK);
    if (accepted < 0 && (errno == EAGAIN || errno == ECONNABORTED)) return nullptr;
    auto connection = std::make_unique<os::File>(accepted);
    return is_own_user(*connection) ? std::move(connection) : nullptr;
}

std::unique_ptr<os::File> connect_to_agent(const fs::path& path) {
    const int opened = ::open(path.c_str(), O_PATH | O_NOFOLLOW | O_CLOEXEC);
    if (opened < 0) return nullptr;
    const os::File file{opened};
    const auto address = address_through(file);
    auto connection = std::make_unique<os::File>(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
    const int socket = connection->descriptor();
    constexpr timeval kTimeout{.tv_sec = 30, .tv_usec = 0};
    const bool is_connected =
        ::setsockopt(socket, SOL_SOCKET, SO_SNDTIMEO, &kTimeout, sizeof kTimeout) == 0 &&
        ::setsockopt(socket, SOL_SOCKET, SO_RCVTIMEO, &kTimeout, sizeof kTimeout) == 0 &&
        ::connect(socket, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
    return is_connected && is_own_user(*connection) ? std::move(connection) : nullptr;
}

bool send_message(const os::File& connection, std::string_view message) {
    while (!message.empty()) {
        const auto sent =
            ::send(connection.descriptor(), message.data(), message.size(), MSG_NOSIGNAL);
        if (sent < 0 && errno != EINTR) return false;
        if (sent > 0) message.remove_prefix(static_cast<std::size_t>(sent));
    }
    return ::shutdown(connection.descriptor(), SHUT_WR) == 0;
}

}  // namespace wallet
