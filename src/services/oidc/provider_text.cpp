// SPDX-License-Identifier: Apache-2.0
#include "oidc/provider_text.hpp"

#include <algorithm>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <utility>
#include <vector>

#include "base/invisible.hpp"
#include "http/outside_request.hpp"

namespace oidc {

namespace {

class JsonBuilder final : public nlohmann::json::json_sax_t {
  public:
    base::Json result;

    bool null() override { return add({}); }
    bool boolean(bool value) override { return add(value); }
    bool number_integer(std::int64_t value) override {
        return value < -base::kJsonIntegerMax ? add(std::to_string(value)) : add(value);
    }
    bool number_unsigned(std::uint64_t value) override {
        if (std::cmp_greater(value, base::kJsonIntegerMax)) return add(std::to_string(value));
        return add(static_cast<std::int64_t>(value));
    }
    bool number_float(double, const std::string& spelling) override { return add(spelling); }
    bool string(std::string& value) override { return add(std::move(value)); }
    bool binary(binary_t&) override { return false; }
    bool start_object(std::size_t) override { return open(base::Json::object()); }
    bool start_array(std::size_t) override { return open(base::Json::Array{}); }
    bool end_object() override { return close(); }
    bool end_array() override { return close(); }
    bool key(std::string& name) override {
        parents_.back().name = std::move(name);
        return true;
    }
    bool parse_error(std::size_t, const std::string&, const nlohmann::json::exception&) override {
        return false;
    }

  private:
    bool open(base::Json value) {
        parents_.push_back({{}, std::move(value)});
        return std::ssize(parents_) <= base::kJsonDepthMax;
    }
    bool close() {
        auto value = std::move(parents_.back().value);
        parents_.pop_back();
        return add(std::move(value));
    }
    bool add(base::Json value) {
        if (parents_.empty())
            result = std::move(value);
        else if (auto* items = parents_.back().value.array())
            items->push_back(std::move(value));
        else
            parents_.back().value.set(parents_.back().name, std::move(value));
        return true;
    }

    std::vector<base::JsonMember> parents_;  // each with the name of its next member
};

}  // namespace

std::optional<base::Json> parse_provider_json(std::string_view text) {
    JsonBuilder builder;
    if (!nlohmann::json::sax_parse(text, &builder) || builder.result.members() == nullptr)
        return std::nullopt;
    return std::move(builder.result);
}

std::string quote(std::string_view text) {
    constexpr std::size_t kLettersMax = 200;
    const auto line = text.substr(0, text.find_first_of("\r\n"));
    return base::escape_invisible(base::quote_json(take_letters(line, kLettersMax)));
}

std::string_view take_letters(std::string_view text, std::size_t count) {
    for (std::size_t at = 0; at < text.size(); ++at)
        if ((static_cast<unsigned char>(text[at]) & 0xC0U) != 0x80U && count-- == 0)
            return text.substr(0, at);
    return text;
}

bool is_printable(std::string_view text) {
    return !text.empty() && std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; });
}

bool is_secure_url(const std::string& url) {
    return is_printable(url) && url.find_first_of(" #\\") == std::string::npos &&
           http::outside_host(url) && !http::is_readable_on_the_way(url);
}

}  // namespace oidc
