// SPDX-License-Identifier: Apache-2.0
#include "vouchers/voucher_exchange.hpp"
#include "base/loose_json.hpp"

namespace vouchers {

namespace loose = base::loose;
using base::Json;

namespace {

constexpr std::size_t kListedIdsMax = 256;

Json list_ids(const VoucherFile& file, std::int64_t first) {
    Json::Array ids;
    for (auto i = static_cast<std::size_t>(first); i < file.count() && ids.size() < kListedIdsMax;
         ++i)
        ids.emplace_back(file.id_at(i));
    return Json::object({{"ids", std::move(ids)}, {"index", first}});
}

Json supply_voucher(const VoucherFile& file, std::int64_t index) {
    auto message = Json::object({{"index", index}});
    if (const auto voucher = file.read(static_cast<std::size_t>(index))) {
        message.set("content", voucher->content);
        message.set("height", voucher->block.height.value);
        message.set("id", voucher->block.id.hex());
    }
    return message;
}

}  // namespace

std::string VoucherExchange::offer(const VoucherFile& file) {
    return base::write_json(Json::object({{"count", static_cast<std::int64_t>(file.count())}}));
}

std::optional<Json> VoucherExchange::receive(std::string_view text, const chain::ValidBlock& tip) {
    const auto message = base::parse_json(text).value_or(Json{});
    const auto is_held = [this](std::int64_t index) {
        return index >= 0 && static_cast<std::size_t>(index) < file_.count();
    };
    if (has_forged_) return std::nullopt;
    if (loose::number_or(message, "count", -1) > next_) return Json::object({{"list", next_}});
    if (const auto first = loose::number_or(message, "list", -1); is_held(first))
        return list_ids(file_, first);
    if (const auto index = loose::number_or(message, "get", -1); is_held(index))
        return supply_voucher(file_, index);
    if (loose::number_or(message, "index", -1) != next_) return std::nullopt;
    const auto* ids = message.find("ids");
    return ids != nullptr ? take_ids(*ids) : take_voucher(message, tip);
}

std::optional<Json> VoucherExchange::take_ids(const Json& ids) {
    if (ids.array() == nullptr || ids.array()->empty()) return std::nullopt;
    for (const auto& id : *ids.array()) {
        if (id.string() == nullptr || !file_.has(*id.string()))
            return Json::object({{"get", next_}});
        ++next_;
    }
    return Json::object({{"list", next_}});
}

std::optional<Json> VoucherExchange::take_voucher(const Json& message,
                                                  const chain::ValidBlock& tip) {
    const base::Height height{loose::number_or(message, "height", -1)};
    if (base::has_members(message, {"content", "height", "id", "index"}) && height.value >= 0) {
        if (height > tip.finality.final || height < tip.first_height()) return std::nullopt;
        if (*message.find("id") == Json{tip.id_at(height).hex()}) {
            const auto voucher = check_voucher(*message.find("content"), tip, height);
            has_forged_ = !voucher;
            if (has_forged_) return std::nullopt;
            file_.add(*voucher, member_);
        }
    }
    return Json::object({{"list", ++next_}});
}

}  // namespace vouchers
