// SPDX-License-Identifier: Apache-2.0
#include "devnet/demo/closed_step.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <thread>

#include "client/client.hpp"
#include "client/sign_in.hpp"
#include "devnet/demo/peer.hpp"
#include "http/http_client.hpp"
#include "os/whole_file.hpp"
#include "store/data_dir.hpp"
#include "store/file_names.hpp"

namespace devnet {
namespace {

/// Returns the name of the first encrypted file that the node lists for mirrors.
std::string wait_for_encrypted_file(const DemoPeer& member) {
    constexpr int kAttempts = 3'600;
    for (int attempt = 0; attempt < kAttempts; ++attempt) {
        const auto list = member.get("/v1/torrents");
        for (const auto& torrent : client::list_of(list, "torrents"))
            if (const auto name = client::text_of(torrent, "v2"); !name.starts_with("registration"))
                return name.substr(0, name.find('.')) + ".bin";
        std::this_thread::sleep_for(std::chrono::milliseconds{50});
    }
    throw std::runtime_error{"The node of the closed network seeds no encrypted file."};
}

}  // namespace

void show_closed_network(const DemoOptions& demo,
                         const std::function<void(const std::string&)>& line) {
    constexpr std::size_t kFileBytesMax = 8 << 20;
    auto options = demo;
    options.keep = false;
    const auto folder = options.folder + "/closed";
    std::filesystem::remove_all(folder);
    store::create_data_dir(folder);
    DemoPeer member{1, folder};
    member.create_wallet();
    launch::run({"network", "create", "--template", "none", "--name", "closed demo",
                 "--single-admin", "--difficulty", "256", "--home", member.home,
                 "--passphrase-file", member.home + "/passphrase"});
    member.start({}, options, {});
    member.process->drain_output();
    client::operator_credential(member.node())
        .post("/v1/exports", base::Json::object({{"from", 0}, {"to", 2}}));
    const auto plain = os::read_file(member.home + "/blocks.txt", kFileBytesMax).value();
    line(fmt::format("   member   │ creates a network without --open, and exports 3 blocks: {}…",
                     plain.substr(0, 24)));

    const auto stranger = folder + "/stranger";
    launch::run(
        {"join", member.magnet, "--only", "--no-config", "--port", "-1", "--home", stranger});
    const auto genesis = os::read_file(stranger + '/' + store::kGenesisFile, kFileBytesMax).value();
    const auto name = wait_for_encrypted_file(member);
    const auto copy = http::http_request("GET", member.api + "/v1/files/" + name).body;
    const auto refusal = http::http_request("GET", member.api + "/v1/blocks/1");
    if (std::ranges::count(genesis, '\n') != 1 || copy.size() != plain.size() ||
        copy.contains(plain.substr(0, 24)) || refusal.status != 401)
        throw std::runtime_error{"The closed network has told a stranger too much."};
    line("   stranger │ has the link, and gets block 0 alone");
    line(fmt::format("   stranger │ mirrors {}, {} bytes: {}…", name, copy.size(),
                     base::hex(copy.substr(0, 12))));
    line("   stranger │ asks for block 1: 401 " +
         client::text_of(base::parse_json(refusal.body).value(), "detail"));
    member.process.reset();
    std::filesystem::remove_all(folder);
}

}  // namespace devnet
