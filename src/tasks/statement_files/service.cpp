// SPDX-License-Identifier: Apache-2.0
#include "statement_files/service.hpp"

#include <algorithm>
#include <optional>
#include <string>

#include "api/json_response.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/user_files.hpp"
#include "statement_files/maker.hpp"

namespace statement_files {

using base::Json;

namespace {

constexpr std::size_t kOrderBytesMax = 16 << 10;
constexpr std::int64_t kServedEntriesMax = 200'000;
constexpr std::uint64_t kServedBytesMax = 128 << 20;
constexpr std::uint64_t kServedPieceBytes = 192 << 10;

class LimitedMemory : public archive::Memory {
  public:
    void write(std::uint64_t offset, std::string_view bytes) override {
        if (offset + bytes.size() > kServedBytesMax)
            throw archive::Error{"it would have more than 128 MiB"};
        Memory::write(offset, bytes);
    }
};

std::optional<Order> parse_order(const std::string& body) try {
    const auto json = base::parse_json(body.size() <= kOrderBytesMax ? body : "").value_or(Json{});
    if (!base::has_members(
            json, {"collections"},
            {"all_owners", "at", "files", "from", "language", "owner", "private", "utc_offset"}))
        return std::nullopt;
    const auto has = [&](const char* name) { return json.find(name) != nullptr; };
    const auto is_set = [&](const char* name) { return has(name) && client::flag_of(json, name); };
    Order order{.collections = client::texts_of(json, "collections"),
                .has_all_owners = is_set("all_owners"),
                .disclosures = {is_set("private")},
                .has_files = is_set("files"),
                .entries_max = kServedEntriesMax};
    if (has("from")) order.from = registers::Moment::parse(client::text_of(json, "from"));
    if (has("at")) order.at = registers::Moment::parse(client::text_of(json, "at"));
    if (has("owner")) order.owner = client::text_of(json, "owner");
    if (has("language")) order.language = client::text_of(json, "language");
    if (has("utc_offset")) order.zone = {client::number_of(json, "utc_offset")};
    const auto minutes = order.zone.value_or(lang::UtcOffset{}).minutes;
    if (has("from") != order.from.has_value() || has("at") != order.at.has_value() ||
        std::max(minutes, -minutes) > lang::kUtcOffsetMinutesMax)
        return std::nullopt;
    return order;
} catch (const client::RefusedError&) {
    return std::nullopt;
}

}  // namespace

api::Response serve_statement(const tables::TableCall& call) try {
    const auto order = parse_order(call.body);
    if (!order)
        return api::problem(
            400, "Bad Request",
            "The body must be a StatementRequest, which /v1/openapi.json describes.");
    call.stream("{}\n");  // it can take longer than the server waits for a header
    NodeSource source{call.node, call.wallet};
    LimitedMemory output;
    LimitedMemory draft;
    const auto made = make_statement(source, *order, output, draft);
    for (std::uint64_t offset = 0; offset < output.size(); offset += kServedPieceBytes)
        call.stream_file(output.read(offset, std::min(kServedPieceBytes, output.size() - offset)));
    return api::json_response(Json::object({{"done", made.summarise()}}));
} catch (const client::TooLargeError& error) {
    return api::problem(413, "Payload Too Large",
                        std::string{error.what()} + " `jotchain statement` makes larger ones.");
}

}  // namespace statement_files
