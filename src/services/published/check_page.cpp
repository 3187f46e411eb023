// SPDX-License-Identifier: Apache-2.0
#include "published/check_page.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <system_error>
#include <utility>

#include "os/whole_file.hpp"
#include "published/offer.hpp"
#include "text/input_limits.hpp"

namespace published {

namespace {

using namespace std::chrono_literals;

/// The token of its decision is the address, after this prefix if it is not tested.
constexpr std::string_view kUntestedPrefix = "untested ";

/// No table has an empty name.
ViewName name_check_page() { return {"", "check"}; }

const char* find_site_file_type(std::string_view name) {
    constexpr std::size_t kNameBytesMax = 128;
    constexpr std::array<std::pair<std::string_view, const char*>, 3> kTypes{
        {{".json", "application/json"},
         {".jwe", "application/jose"},
         {".jwt", "application/statuslist+jwt"}}};
    if (name == "index.html") return "text/html; charset=utf-8";
    const auto is_plain = [](char c) { return c > ' ' && c < '\x7f' && c != '/'; };
    if (name.starts_with('.') || name.size() > kNameBytesMax ||
        !std::ranges::all_of(name, is_plain))
        return nullptr;
    for (const auto& [ending, type] : kTypes)
        if (name.ends_with(ending)) return type;
    return nullptr;
}

api::Response answer_cannot_tell() {
    auto response = tell_visitor(503, "This page cannot tell at present whether a certificate is "
                                      "valid. Try again later, or ask its issuer.");
    response.headers.emplace_back("Retry-After", "10");
    return response;
}

api::Response answer_no_file() { return tell_visitor(404, "There is no such file."); }

/// Returns nullopt if it does not exist.
std::optional<api::Response> read_with_type(const std::string& path, const char* type) {
    try {
        auto text = os::read_file(path, text::kSiteFileLimit.bytes);
        if (!text) return std::nullopt;
        return api::Response{200, type, std::move(*text), {{"Cache-Control", "no-cache"}}};
    } catch (const std::system_error&) {
        return answer_cannot_tell();
    }
}

}  // namespace

CheckSwitch CheckSwitch::find(const engine::View& node) {
    const auto decision = find_decision(node, name_check_page());
    if (!decision) return {};
    const auto& token = decision->token;
    if (token == kRestoredToken) return {State::restored};
    if (!token.starts_with(kUntestedPrefix)) return {State::on, token, decision->manager};
    return {State::untested, token.substr(kUntestedPrefix.size()), decision->manager};
}

bool CheckSwitch::save(const engine::View& node) const {
    const auto token = std::string{state == State::untested ? kUntestedPrefix : ""} + address;
    return node.acceptances != nullptr &&
           node.acceptances->save(name_decision(name_check_page()),
                                  {token, manager, state != State::off});
}

const char* CheckSwitch::name_state() const {
    switch (state) {
        case State::off: return "off";
        case State::restored: return "restored";
        case State::untested: return "untested";
        case State::on: return "on";
    }
    std::unreachable();
}

std::chrono::milliseconds Freshness::pause_after(std::chrono::milliseconds run) {
    constexpr auto kReserve = 20s;  // for a run that takes longer than the last one
    const std::chrono::milliseconds left = kAgeMax - kReserve - 2 * run;
    return std::max<std::chrono::milliseconds>(std::min(10 * run, left), 1s);
}

api::Response tell_visitor(int status, const std::string& sentence) {
    return {status, "text/plain; charset=utf-8", sentence + '\n', {{"Cache-Control", "no-store"}}};
}

api::Response read_site_file(const std::string& directory, std::string name, bool is_current) {
    if (name.empty()) name = "index.html";
    const char* type = find_site_file_type(name);
    if (type == nullptr) return answer_no_file();
    if (!is_current && name != "index.html") return answer_cannot_tell();
    return read_with_type(directory + '/' + name, type)
        .value_or(is_current ? answer_no_file() : answer_cannot_tell());
}

api::Response read_issuer_keys(const std::string& path, bool is_current) {
    if (!is_current) return answer_cannot_tell();
    return read_with_type(path, "application/json").value_or(answer_no_file());
}

}  // namespace published
