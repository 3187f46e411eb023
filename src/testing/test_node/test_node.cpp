// SPDX-License-Identifier: Apache-2.0
#include "test_node/test_node.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <future>
#include <map>
#include <optional>
#include <set>
#include <stdexcept>
#include <utility>
#include <vector>

#include "base/loose_json.hpp"
#include "chain/default_params.hpp"
#include "client/client.hpp"
#include "client/sign_in.hpp"
#include "http/http_client.hpp"
#include "node/serving/table_jobs.hpp"
#include "private_data/snapshot.hpp"
#include "test_node/local_api.hpp"
#include "testnet/testnet.hpp"
#include "tests/keys/test_keys.hpp"
#include "tests/support/temporary_folder.hpp"

namespace test_node {

namespace {

constexpr const char* kClientAddress = "192.0.2.1";

using Keys = std::map<std::string, std::unique_ptr<jose::Signer>>;

Keys read_keys(const Register& wanted) {
    Keys keys;
    keys.emplace("founder", test_keys::signer("founder"));
    for (const auto& [name, roles] : wanted.users) keys.emplace(name, test_keys::signer(name));
    return keys;
}

std::unique_ptr<chain::Chain> make_first_blocks(const Register& wanted, const Keys& keys) {
    auto& founder = *keys.at("founder");
    chain::GenesisOptions options{.name = "test",
                                  .founder_name = "founder",
                                  .founder = founder.key(),
                                  .params = {},
                                  .time = {testnet::kStart},
                                  .version = wanted.protocol_version,
                                  .is_closed = true};
    options.params.checkpoint_interval = chain::default_checkpoint_interval(options.version);
    options.params.difficulty_min = options.difficulty;
    options.params.miner_spacing = 1;
    std::vector<testnet::Wallet> wallets;
    wallets.reserve(wanted.users.size());
    for (const auto& [name, roles] : wanted.users)
        wallets.push_back({keys.at(name).get(), name, roles});
    ledger::ValidationCache cache;
    return testnet::create_network(options, founder, {}, wallets, cache);
}

std::int64_t count_json_values(const base::Json& value) {
    std::int64_t count = 1;
    for (const auto& item : base::loose::items_or_none(value)) count += count_json_values(item);
    for (const auto& member : base::loose::members_or_none(value))
        count += count_json_values(member.value);
    return count;
}

/// Carries the requests of all users, and loses those that the test has chosen.
class LossyTransport final : public client::Transport {
  public:
    explicit LossyTransport(LocalApi& server) : server_{server} {}
    ~LossyTransport() override {
        for (const auto& [endpoint, what] : losses_)
            ADD_FAILURE() << "No request to " << endpoint->path << " was lost.";
    }

    void lose(Loss what, const api::Endpoint& endpoint) { losses_.emplace_back(&endpoint, what); }

    http::HttpReply send(std::string_view method, const std::string& /*address*/,
                         const std::string& target, const http::HttpBody& body) override {
        api::Request request;
        request.set_target(method, target);
        request.body = body.bytes;
        request.content_type = body.type;
        request.client = kClientAddress;
        request.tls = true;
        if (!body.bearer.empty()) request.authorization = "Bearer " + std::string{body.bearer};
        const auto planned =
            std::ranges::find(losses_, request.route.endpoint, &PlannedLoss::first);
        if (planned == losses_.end()) {
            auto reply = node::to_client_reply(server_.answer(request));
            if (json_values)
                *json_values +=
                    count_json_values(base::parse_json(reply.body).value_or(base::Json{}));
            return reply;
        }
        if (planned->second == Loss::answer) {
            // The test means the request that follows the login.
            if (auto response = server_.answer(request); response.status == 401)
                return node::to_client_reply(std::move(response));
        }
        losses_.erase(planned);
        throw http::ConnectionError{"The connection was lost."};
    }

    http::HttpReply stream(const std::string& /*address*/, const std::string& /*target*/,
                           const http::StreamedRequest& /*request*/) override {
        throw std::logic_error{"The node of a unit test has no attached files."};
    }

    std::optional<std::int64_t> json_values;  // of the answers, while a test counts them

  private:
    using PlannedLoss = std::pair<const api::Endpoint*, Loss>;

    LocalApi& server_;
    std::vector<PlannedLoss> losses_;
};

/// Sends the access token of one wallet, and logs in when needed.  So no task opens a key file.
class SignedInTransport final : public client::Transport {
  public:
    SignedInTransport(client::Transport& next, client::Clock& clock, jose::Signer& key)
        : next_{next}, stranger_{kOrigin, std::nullopt, next, clock}, key_{key} {}

    http::HttpReply send(std::string_view method, const std::string& address,
                         const std::string& target, const http::HttpBody& body) override {
        const auto attempt = [&] {
            return next_.send(method, address, target, {body.type, body.bytes, token_});
        };
        if (!token_.empty())
            if (auto reply = attempt(); reply.status != 401) return reply;
        token_ = client::text_of(client::log_in(key_, stranger_, {"private"}), "access_token");
        return attempt();
    }

    http::HttpReply stream(const std::string& address, const std::string& target,
                           const http::StreamedRequest& request) override {
        return next_.stream(address, target, request);
    }

    [[nodiscard]] bool has_caller() const override { return true; }

  private:
    client::Transport& next_;
    client::Node stranger_;
    jose::Signer& key_;
    std::string token_;
};

/// Grants the organisation the roles of its staff, so that all keep them.
void create_organisation(const TestNode& node, const Register& wanted, const std::string& id) {
    using base::Json;
    const auto& founder = node.user("founder");
    const auto& staff = wanted.organisations.at(id);
    const auto sign_consent = [&](const std::string& name, ledger::Post post) {
        return testnet::sign_staff(node.user(name).key, name, id,
                                   client::request_network_id(founder.node),
                                   founder.node.clock().now(), post);
    };
    std::set<std::string> granted;
    Json::Array additions;
    for (const auto& name : staff) {
        if (name == "founder") continue;
        const auto& roles = wanted.users.at(name);
        granted.insert(roles.begin(), roles.end());
        if (name != staff.front())
            additions.push_back(Json::object({{"action", "staff.add"},
                                              {"roles", Json::Array(roles.begin(), roles.end())},
                                              {"token", sign_consent(name, ledger::Post::staff)}}));
    }
    const auto creation =
        Json::object({{"action", "organisation.create"},
                      {"id", id},
                      {"name", id},
                      {"roles", Json::Array(granted.begin(), granted.end())},
                      {"token", sign_consent(staff.front(), ledger::Post::first_manager)}});
    founder.submit(base::write_json(Json::Array(1, creation)));
    if (!additions.empty()) node.user(staff.front()).submit(base::write_json(additions));
}

}  // namespace

struct TestNode::Parts {
    TemporaryFolder home;
    Keys keys;
    LocalApi server;
    LossyTransport transport{server};
    std::map<std::string, SignedInTransport> logins;
    std::map<std::string, User> users;

    explicit Parts(const Register& wanted)
        : keys{read_keys(wanted)},
          server{home.path(), *make_first_blocks(wanted, keys), *keys.at("founder")} {
        for (const auto& [name, key] : keys) {
            auto& login = logins.try_emplace(name, transport, server.clock(), *key).first->second;
            users.emplace(name,
                          User{client::Node{kOrigin, std::nullopt, login, server.clock()}, *key});
        }
    }
};

TestNode::TestNode(const Register& wanted) : parts_{std::make_unique<Parts>(wanted)} {
    user("founder").register_source(wanted.source);
    for (const auto& [id, staff] : wanted.organisations) create_organisation(*this, wanted, id);
}

TestNode::~TestNode() = default;

const User& TestNode::user(const std::string& name) const { return parts_->users.at(name); }

client::Clock& TestNode::clock() { return parts_->server.clock(); }

std::string TestNode::path_of(const std::string& file) const { return parts_->home / file; }

api::Response TestNode::send(api::Request request) const {
    request.client = kClientAddress;
    request.tls = true;
    return parts_->server.answer(request);
}

std::expected<std::string, inbox::Refusal> TestNode::add_entry(inbox::NewEntry entry) const {
    const auto number =
        std::make_shared<std::promise<std::expected<std::string, inbox::Refusal>>>();
    parts_->server.entries().add(std::move(entry),
                                 [number](auto result) { number->set_value(std::move(result)); });
    return number->get_future().get();
}

api::InboxInfo TestNode::describe_inbox() const { return parts_->server.entries().info(); }

Work TestNode::count_work(const std::function<void()>& task) const {
    const auto count = [this] {
        user("founder").node.get("/v1/collections");  // each query updates the private index
        const auto view = parts_->server.view();
        const auto& store = view->private_values->values.work();
        return Work{view->tip->digests.count_searches() + store.searches.count(),
                    store.decryptions.count(), parts_->server.count_executions(),
                    parts_->server.count_private_syncs()};
    };
    const auto before = count();
    parts_->transport.json_values = 0;
    task();
    const auto json_values = std::exchange(parts_->transport.json_values, std::nullopt);
    const auto after = count();
    return {after.searches - before.searches, after.decryptions - before.decryptions,
            after.executions - before.executions, after.private_syncs - before.private_syncs,
            json_values.value_or(0)};
}

void TestNode::lose(Loss what, std::string_view method, std::string_view path) {
    const auto* endpoint = api::find_route(method, path).endpoint;
    ASSERT_NE(endpoint, nullptr) << "No such endpoint: " << method << ' ' << path;
    parts_->transport.lose(what, *endpoint);
}

}  // namespace test_node
