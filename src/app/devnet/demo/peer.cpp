// SPDX-License-Identifier: Apache-2.0
#include "devnet/demo/peer.hpp"

#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/records.hpp"
#include "client/transactions.hpp"
#include "client/wallets/wallet_location.hpp"
#include "contract/contract.hpp"
#include "http/http_client.hpp"
#include "os/random.hpp"
#include "os/whole_file.hpp"
#include "store/data_dir.hpp"
#include "wallet/key_file.hpp"

namespace devnet {

using namespace client;
using base::Json;

constexpr const char* kDemoCollections[]{"students", "courses", "proposals", "nfts"};

DemoPeer::DemoPeer(int n, const std::string& folder)
    : number{n},
      name{"peer " + std::to_string(n)},
      home{folder + "/peer" + std::to_string(n)},
      token_file{home + "/wallet.token"} {}

void DemoPeer::create_wallet() {
    store::create_data_dir(home);
    const auto passphrase = base::hex(os::random_bytes(16));
    os::write_file(home + "/passphrase", passphrase + '\n', 0600);
    launch::run({"wallet", "new", "--home", home, "--passphrase-file", home + "/passphrase",
                 "--token", token_file, "--name", name, "--no-recovery-sheet"});
    auto opened = wallet::open_key_file(home + "/wallet.jwe", passphrase);
    if (!opened) throw RefusedError{base::Refusal{opened.fault()}};
    signer = std::move(*opened);
}

void DemoPeer::start(const std::string& link, const DemoOptions& options,
                     const std::function<void(const Json&)>& on_line) {
    std::vector<std::string> arguments{link.empty() ? "node" : "join"};
    if (!link.empty()) arguments.push_back(link);
    arguments.insert(arguments.end(),
                     {"--home", home, "--passphrase-file", home + "/passphrase", "--mine", "--json",
                      "--no-config", "--log-level", options.trace ? "trace" : "info"});
    process = std::make_unique<launch::Process>(std::move(arguments), options.keep);
    if (options.trace) process->copy_output_to(home + "/node.log");
    const auto ready = process->wait_for("ready", std::chrono::seconds{60}, on_line);
    api = "http://127.0.0.1:" + std::to_string(number_of(ready, "api"));
    magnet = text_of(ready, "magnet");
    swarm_port = number_of(ready, "swarm");
}

Json DemoPeer::get(const std::string& path) const { return node().get(path); }

std::string DemoPeer::sign_transaction(std::vector<Json> actions) const {
    return client::sign_transaction(*signer, node(), std::move(actions));
}

DemoPeer::Answer DemoPeer::post(const std::string& token) const {
    const auto reply = http::http_request("POST", api + "/v1/tokens", {"application/jwt", token});
    auto json = base::parse_json(reply.body);
    return {reply.status, json ? std::move(*json) : Json::object()};
}

std::int64_t DemoPeer::next_seq() const {
    return number_of(get("/v1/wallets/" + wallet_id()), "next_seq");
}

std::string DemoPeer::wallet_id() const { return base::text(signer->key().id()); }

std::int64_t DemoPeer::votes() const { return number_of(get("/v1/state/proposals/P001"), "votes"); }

Node DemoPeer::node() const { return Node{api, WalletLocation{home}}; }

Json DemoPeer::read_state(bool with_private_values) const {
    auto state = Json::object();
    for (const auto& collection : request_collections(node())) {
        if (contract::is_protocol_collection(collection->name)) continue;
        RecordReader reader{node(), collection, signer.get()};
        if (!with_private_values) reader.skip_private_values();
        auto records = Json::object();
        reader.read({}, [&](const ListedRecord& record) {
            records.set(record.key, with_private_values ? record.cells.describe() : record.stored);
        });
        state.set(collection->name, std::move(records));
    }
    return state;
}

PrivateValues DemoPeer::read_student(const std::string& key, std::int64_t height) const {
    try {
        return PrivateValues::request(node(), "students", key, height, signer.get());
    } catch (const RefusedError&) {
        return {};
    }
}

std::string DemoPeer::records() const {
    const auto state = read_state(true);
    std::string text;
    for (const char* collection : kDemoCollections) {
        text += text.empty() ? "{" : ", ";
        text += collection;
        text += ": " + base::write_json(member_of(state, collection));
    }
    return text + "}";
}

std::vector<std::string> DemoPeer::record_lines() const {
    const auto state = read_state(true);
    std::vector<std::string> lines;
    for (const std::string collection : kDemoCollections)
        for (auto [key, record] : *member_of(state, collection).members()) {
            for (const char* member : {"id", "revision"}) record.erase(member);
            lines.push_back(collection + '/' + key + ' ' + base::write_json(record));
        }
    return lines;
}

std::string DemoPeer::info_hash_of(const std::string& file) const {
    const auto status = get("/v1/status");
    for (const Json& shared : list_of(status, "files"))
        if (text_of(shared, "name") == file) return text_of(shared, "id");
    return {};
}

Json DemoPeer::document() const {
    const auto status = get("/v1/status");
    return Json::object({{"head", member_of(status, "head")},
                         {"height", member_of(status, "height")},
                         {"name", name},
                         {"public_key", jose::to_pem(signer->key())},
                         {"state", read_state(false)},
                         {"state_root", member_of(status, "state_root")},
                         {"wallet", wallet_id()}});
}

std::string DemoPeer::short_key() const {
    std::string body = jose::to_pem(signer->key());
    body.erase(0, body.find('\n') + 1);
    body.erase(body.find("\n-----END"));
    std::erase(body, '\n');
    return body.substr(0, 20) + "…" + body.substr(body.size() - 9);
}

}  // namespace devnet
