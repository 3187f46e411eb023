// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <expected>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "api/request.hpp"
#include "api/status/node_info.hpp"
#include "client/clock.hpp"
#include "inbox/entry.hpp"
#include "test_node/user.hpp"
#include "test_node/usual_register.hpp"

namespace test_node {

/// What a broken connection loses.  The client cannot tell the two apart.
enum class Loss : std::uint8_t { request, answer };

/// The expensive steps of a node.
struct Work {
    std::int64_t searches = 0;  // in the indexes of digests and of private values
    std::int64_t decryptions = 0;
    std::int64_t executions = 0;  // of actions
    std::int64_t private_syncs = 0;
    std::int64_t json_values = 0;  // in its answers, so the client builds them too
};

/// The only node of a closed network, inside the process of a test.
///
///     TestNode node;
///     node.user("alice").import_table("people", make_people_csv(3));
///     node.clock().sleep_for(std::chrono::days{30});
///     node.user("carol").node.get("/v1/records/people");
///
/// The engine, the logins, the handlers, the read model and the private store are the real ones.
/// There are no ports, peers, restarts or bytes of attached files.  Salts and ids are random.
/// Only one thread may use it.
class TestNode {
  public:
    /// Throws client::RefusedError if the source cannot be registered.
    explicit TestNode(const Register& wanted = {});
    ~TestNode();

    [[nodiscard]] const User& user(const std::string& name) const;
    /// Returns the clock of the node and of all users.  It begins just after testnet::kStart, and
    /// advances only while a task or the test waits.
    [[nodiscard]] client::Clock& clock();
    /// Returns a path for a file of the test, which is deleted with the node.
    [[nodiscard]] std::string path_of(const std::string& file) const;

    /// Sends a request from another machine, with no credential but the one in its own headers.
    api::Response send(api::Request request) const;

    /// Adds an entry to the inbox as a form does, and returns its number.
    std::expected<std::string, inbox::Refusal> add_entry(inbox::NewEntry entry) const;

    [[nodiscard]] api::InboxInfo describe_inbox() const;

    /// Returns the work of the node during the task, and until its lists are up to date.
    Work count_work(const std::function<void()>& task) const;

    /// Makes the next request to the endpoint of this path throw http::ConnectionError.  Each call
    /// affects one request, and the test fails if there is none.
    void lose(Loss what, std::string_view method, std::string_view path);

  private:
    struct Parts;
    std::unique_ptr<Parts> parts_;
};

}  // namespace test_node
