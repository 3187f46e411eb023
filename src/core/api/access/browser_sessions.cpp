// SPDX-License-Identifier: Apache-2.0
#include "api/access/browser_sessions.hpp"

#include <algorithm>

#include "api/access/credentials.hpp"

namespace api {

using base::Json;

bool SigningRequest::ask(Json subject) {
    if (subject_) return false;
    ++number_;
    subject_ = std::move(subject);
    result_.reset();
    return true;
}

void SigningRequest::answer(std::int64_t number, Json result) {
    if (number != number_ || !subject_) return;
    subject_.reset();
    result_ = std::move(result);
}

Json SigningRequest::to_json() const {
    auto json = Json::object({{"number", number_}});
    if (subject_) json.set(subject_->array() != nullptr ? "actions" : "certificate", *subject_);
    if (result_) json.set("result", *result_);
    return json;
}

bool BrowserSessions::add(BrowserSession session) {
    if (sessions_.size() >= kTotalMax ||
        std::ranges::count(sessions_, session.wallet, &BrowserSession::wallet) >= kPerWalletMax)
        return false;
    sessions_.push_back(std::move(session));
    return true;
}

BrowserSession* BrowserSessions::find(const std::string& id, const base::WalletId& wallet) {
    for (auto& session : sessions_)
        if (session.wallet == wallet && is_same_secret(id, session.id)) return &session;
    return nullptr;
}

BrowserSession* BrowserSessions::find_by_code(const std::string& code) {
    for (auto& session : sessions_)
        if (session.page_token.empty() && code.size() == session.code.size() &&
            is_same_secret(code, session.code))
            return &session;
    return nullptr;
}

BrowserSession* BrowserSessions::find_by_page(const std::string& token_id) {
    for (auto& session : sessions_)
        if (!token_id.empty() && session.page_token == token_id) return &session;
    return nullptr;
}

std::set<std::string> BrowserSessions::remove_ended(
    base::Time now, const std::function<bool(const std::string&)>& is_valid) {
    std::set<std::string> tokens;
    std::erase_if(sessions_, [&](const BrowserSession& session) {
        const bool has_command = now.seconds - session.polled.seconds < kSilenceSeconds &&
                                 is_valid(session.command_token);
        const bool has_page = session.page_token.empty()
                                  ? now.seconds - session.opened.seconds < kCodeSeconds
                                  : is_valid(session.page_token);
        if (has_command && has_page) return false;
        tokens.insert({session.command_token, session.page_token});
        return true;
    });
    return tokens;
}

}  // namespace api
