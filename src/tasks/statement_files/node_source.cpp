// SPDX-License-Identifier: Apache-2.0
#include "statement_files/node_source.hpp"

#include <fmt/core.h>

#include <filesystem>
#include <utility>

#include "api/request.hpp"
#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/files/file_transfer.hpp"
#include "client/node_reply.hpp"
#include "client/sign_in.hpp"
#include "client/wallets/wallet_files.hpp"

namespace statement_files {

namespace loose = base::loose;
using base::Json;

namespace {

/// Returns a body with as many of the values from `first` on as one request can have.
std::string write_disclosure_request(const std::string& collection, const Json::Array& values,
                                     std::size_t first) {
    constexpr std::size_t kValuesMax = 1'000;
    constexpr std::size_t kValueBytesMax = 1'024;
    auto body = R"({"collection":)" + base::quote_json(collection) + R"(,"values":[)";
    for (auto index = first; index < values.size() && index < first + kValuesMax &&
                             body.size() + kValueBytesMax < api::kHttpBodyBytesMax;
         ++index)
        body += (index == first ? "" : ",") + base::write_json(values[index]);
    return body + "]}";
}

}  // namespace

NodeSource::NodeSource(client::Node node, std::string caller)
    : node_{std::move(node)}, caller_{std::move(caller)} {}

std::optional<std::string> NodeSource::find_organisation() {
    if (node_.wallet() && std::filesystem::exists(client::wallet_path(*node_.wallet()))) {
        wallet_ = client::open_wallet(*node_.wallet());
        caller_ = base::text(wallet_->key().id());
    }
    const auto wallet = caller_.empty() ? std::nullopt : node_.find("/v1/wallets/" + caller_);
    if (!wallet || wallet->find("organisation") == nullptr) return std::nullopt;
    return client::text_of(*wallet, "organisation");
}

void NodeSource::read_trail(
    const std::string& name, std::int64_t count,
    const std::function<void(std::int64_t, const statements::Line&)>& visit) const {
    for (std::int64_t done = 0; done < count;) {
        const auto reply = node_.send_with_retries(
            "GET", fmt::format("/v1/trails/{}?after={}&until={}", name, done, count));
        if (reply.status != 200) client::read_reply(reply);
        if (!reply.body.ends_with('\n'))
            throw client::RefusedError{"The node has not sent all entries of " + name + '.'};
        for (std::string_view rest = reply.body; !rest.empty() && done < count;) {
            const auto text = rest.substr(0, rest.find('\n'));
            visit(++done, statements::Line::split(text));
            rest.remove_prefix(text.size() + 1);
        }
    }
}

std::vector<std::string> NodeSource::request_disclosures(const std::string& collection,
                                                         const Json::Array& values) {
    std::vector<std::string> texts;
    while (texts.size() < values.size()) {
        if (bearer_.empty()) bearer_ = client::sign_in(node_, "private", wallet_.get()).bearer();
        const auto body = write_disclosure_request(collection, values, texts.size());
        const auto answer = client::read_reply(node_.at_login_origin().send_with_retries(
            "POST", "/v1/disclosures", {"application/json", body, bearer_}));
        const auto& items = client::list_of(answer, "items");
        if (items.empty() || texts.size() + items.size() > values.size())
            throw client::RefusedError{
                "The node has sent other private values than were asked for."};
        for (const Json& item : items) texts.push_back(loose::text_or_empty(item, "disclosure"));
    }
    return texts;
}

void NodeSource::read_file(const Json& value, const std::function<void(std::string_view)>& write) {
    client::stream_file(node_, value, bearer_, write);
}

}  // namespace statement_files
