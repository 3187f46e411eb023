// SPDX-License-Identifier: Apache-2.0
#include "vouchers/voucher_file.hpp"

#include <algorithm>
#include <utility>

namespace vouchers {

using base::Json;

namespace {

constexpr std::size_t kShortHashDigits = 32;
constexpr std::size_t kVoucherReadBytes = std::size_t{256} * 1024;  // more than any line

std::string short_hash(std::string_view text) {
    return base::hex(base::sha256(text)).substr(0, kShortHashDigits);
}

std::string id_of(const Voucher& voucher) {
    return short_hash(voucher.source + voucher.block.id.hex());
}

std::string write_voucher_line(const Voucher& voucher, const Supplier& supplier) {
    const auto json = base::write_json(Json::object({{"by", voucher.by},
                                                     {"content", voucher.content},
                                                     {"from", supplier.name},
                                                     {"height", voucher.block.height.value},
                                                     {"id", voucher.block.id.hex()},
                                                     {"outsider", voucher.outsider},
                                                     {"own", supplier.is_own},
                                                     {"source", voucher.source},
                                                     {"time", voucher.time.seconds}}));
    return short_hash(json) + ' ' + json + '\n';
}

/// Takes a line without its line feed.
std::optional<std::pair<Voucher, Supplier>> parse_voucher_line(std::string_view line) {
    const auto text = line.substr(std::min(line.size(), kShortHashDigits + 1));
    const auto json = line.starts_with(short_hash(text)) ? base::parse_json(text) : Json{};
    if (!json || json->find("content") == nullptr) return std::nullopt;
    bool is_whole = true;
    const auto read = [&]<class Value>(const char* name, const Value* (Json::*as)() const) {
        const auto* member = json->find(name);
        const Value* value = member != nullptr ? (member->*as)() : nullptr;
        is_whole = is_whole && value != nullptr;
        return value != nullptr ? *value : Value{};
    };
    const auto id = base::hash_from_hex(read("id", &Json::string)).value_or(base::Hash{});
    Voucher voucher{{{read("height", &Json::integer)}, {id}},
                    read("source", &Json::string),
                    read("by", &Json::string),
                    {read("time", &Json::integer)},
                    *json->find("content")};
    if (json->find("outsider") != nullptr) voucher.outsider = read("outsider", &Json::string);
    Supplier supplier{read("own", &Json::boolean), read("from", &Json::string)};
    if (!is_whole || voucher.block.height.value < 0) return std::nullopt;
    return std::pair{std::move(voucher), std::move(supplier)};
}

}  // namespace

VoucherFile::VoucherFile(disk::Disk& disk) : disk_{disk}, file_{disk.open(kVoucherFile)} {
    for (std::uint64_t offset = 0; file_ != nullptr && offset < file_->size();) {
        const auto piece = file_->read_at(offset, kVoucherReadBytes);
        for (const auto& text : split_at(piece.substr(0, piece.rfind('\n')), '\n')) {
            if (const auto line = parse_voucher_line(text))
                index(line->first, line->second, offset, text.size());
            offset += text.size() + 1;
        }
    }
}

void VoucherFile::index(const Voucher& voucher, const Supplier& supplier, std::uint64_t offset,
                        std::size_t bytes) {
    const auto number = lines_.size();
    lines_.push_back({offset, bytes, id_of(voucher)});
    ids_.insert(lines_.back().id);
    const auto [source, is_new] = sources_.try_emplace(voucher.source, Source{false, number});
    // A member can claim any issuer, so its vouchers share places only with its other ones.
    if (supplier.is_own && !std::exchange(source->second.is_own, true))
        source->second.outsider = supplier.name;
    else if (is_new)
        source->second.outsider =
            supplier.name + ' ' + (voucher.outsider.empty() ? voucher.source : voucher.outsider);
    source->second.lines.emplace(voucher.block.height, number);
    auto& supplied = suppliers_[supplier];
    supplied = {supplied.bytes + bytes, supplied.sources + (is_new ? 1 : 0), number};
}

void VoucherFile::add(const Voucher& voucher, const Supplier& supplier) {
    if (!supplier.is_own) {
        const auto known = suppliers_.find(supplier);
        const auto supplied = known != suppliers_.end() ? known->second : Supplied{};
        if (has(id_of(voucher)) || supplied.bytes >= kMemberVoucherBytesMax ||
            (supplied.sources >= kMemberSourcesMax && !sources_.contains(voucher.source)))
            return;
    }
    if (file_ == nullptr) {
        file_ = disk_.create(kVoucherFile);
        disk_.sync_folder("");
    }
    if (const auto size = file_->size(); size > 0 && file_->read_at(size - 1, 1) != "\n")
        file_->append("\n");  // after a crash
    const auto offset = file_->size();
    const auto line = write_voucher_line(voucher, supplier);
    file_->append(line);
    file_->sync();
    index(voucher, supplier, offset, line.size() - 1);
}

std::optional<Voucher> VoucherFile::read(std::size_t index) const {
    auto line = parse_voucher_line(file_->read_at(lines_[index].offset, lines_[index].bytes));
    return line ? std::optional{std::move(line->first)} : std::nullopt;
}

std::optional<Voucher> VoucherFile::last_from(const Supplier& supplier) const {
    const auto found = suppliers_.find(supplier);
    return found != suppliers_.end() ? read(found->second.last_line) : std::nullopt;
}

std::vector<Voucher> VoucherFile::find_earliest(const std::vector<const Source*>& sources,
                                                const chain::ValidBlock& tip,
                                                base::Height at) const {
    std::vector<Voucher> found;
    for (const auto* source : sources)
        // A voucher can be for a chain that the node has left.
        for (auto line = source->lines.lower_bound(at);
             line != source->lines.end() && line->first <= tip.finality.final; ++line) {
            auto voucher = read(line->second);
            if (!voucher || tip.id_at(line->first) != voucher->block.id) continue;
            found.push_back(std::move(*voucher));
            break;
        }
    std::ranges::stable_sort(found, {}, &Voucher::time);
    if (found.size() > kOutsiderVouchersMax) found.resize(kOutsiderVouchersMax);
    return found;
}

std::vector<Voucher> VoucherFile::find(const chain::ValidBlock& tip, base::Height at) const {
    std::map<std::pair<bool, std::size_t>, const Source*> ranked;
    for (const auto& [id, source] : sources_) ranked[{!source.is_own, source.first_line}] = &source;
    std::map<std::string, std::vector<const Source*>> by_outsider;
    for (const auto& [rank, source] : ranked) by_outsider[source->outsider].push_back(source);
    std::vector<std::vector<Voucher>> lists;
    for (const auto& [rank, source] : ranked) {
        const auto& sources = by_outsider.at(source->outsider);
        if (source != sources.front() || lists.size() == kProofVouchersMax) continue;
        if (auto list = find_earliest(sources, tip, at); !list.empty())
            lists.push_back(std::move(list));
    }
    std::vector<Voucher> found;
    for (std::size_t round = 0; round < kOutsiderVouchersMax; ++round)
        for (auto& list : lists)
            if (round < list.size() && found.size() < kProofVouchersMax)
                found.push_back(std::move(list[round]));
    return found;
}

std::set<base::Height> VoucherFile::last_heights() const {
    std::set<base::Height> heights;
    for (const auto& [id, source] : sources_) heights.insert(source.lines.rbegin()->first);
    return heights;
}

}  // namespace vouchers
