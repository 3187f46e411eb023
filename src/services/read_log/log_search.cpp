// SPDX-License-Identifier: Apache-2.0
#include "read_log/log_search.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <ranges>
#include <string_view>
#include <tuple>
#include <utility>

#include "base/loose_json.hpp"
#include "read_log/day_files.hpp"

namespace read_log {

namespace loose = base::loose;
using base::Json;

namespace {

// A page ends with the slot in which it reaches one of these limits.
constexpr std::int64_t kPageReads = 100;
constexpr std::int64_t kPageKeys = 50'000;
constexpr std::int64_t kPageBytes = 32 << 20;
/// At this multiple of a limit, it ends within the slot.
constexpr std::int64_t kPageExcessMax = 5;

class LogSearch {
  public:
    explicit LogSearch(const ReadQuery& query) : query_{query} {
        if (query.keys.size() == 1) only_key_ = base::quote_json(*query.keys.begin());
    }

    /// Takes the gaps with which a day after the period begins.  Returns false if it has no line.
    bool read_later_day(const os::File& file) {
        const auto part = read_range(file, 0, std::min(kPartBytes, measure_file(file)));
        bool has_line = false;
        for (std::string_view rest = part; rest.contains('\n');) {
            const auto line = rest.substr(0, rest.find('\n') + 1);
            take_gap(line);
            has_line = has_line || read_line_time(line).has_value();
            rest.remove_prefix(line.size());
        }
        return has_line;
    }

    /// Returns false if the page is full.
    bool read_day(const os::File& file, std::int64_t day) {
        auto end = measure_file(file);
        if (day == query_.before.day) end = std::min(end, query_.before.bytes);
        for (end = find_line_start(file, end); end > 0;) {
            const auto begin = find_line_start(file, end - kPartBytes);
            const auto part = read_range(file, begin, end);
            for (std::string_view rest = part; !rest.empty();) {
                const auto line = rest.substr(rest.substr(0, rest.size() - 1).rfind('\n') + 1);
                if (!take_line(line)) {
                    page_.next = LogOffset{day, begin + std::ssize(rest)};
                    return false;
                }
                rest.remove_suffix(line.size());
            }
            end = begin;
        }
        return true;
    }

    ReadPage finish() {
        std::ranges::stable_sort(page_.reads, std::greater{}, &Read::time);
        return std::move(page_);
    }

  private:
    [[nodiscard]] bool exceeds(std::int64_t factor) const {
        return std::ssize(page_.reads) + std::ssize(page_.gaps) >= factor * kPageReads ||
               keys_ >= factor * kPageKeys || bytes_ >= factor * kPageBytes;
    }

    bool take_line(std::string_view line) {
        const auto time = read_line_time(line);
        const auto slot = time ? time->seconds / kSlotSeconds : slot_;
        if (exceeds(std::exchange(slot_, slot) == slot ? kPageExcessMax : 1)) return false;
        bytes_ += std::ssize(line);
        if (!time) {
            // The failure that has cut the line before a gap is a part of that gap.
            if (!is_before_gap_) ++page_.damaged;
            return true;
        }
        is_before_gap_ = take_gap(line);
        if (is_before_gap_ || slot < query_.from.seconds / kSlotSeconds || *time > query_.until ||
            !may_match(line))
            return true;
        if (const auto json = base::parse_json(line))
            add(*json, *time);
        else
            ++page_.damaged;
        return true;
    }

    /// Returns false if the line is no gap.
    bool take_gap(std::string_view line) {
        const auto gap = parse_gap_line(line);
        if (gap && query_.overlaps(*gap)) page_.gaps.push_back(*gap);
        return gap.has_value();
    }

    /// Spares most lines the parser.
    [[nodiscard]] bool may_match(std::string_view line) const {
        if (!line.contains(R"("keys":[")")) return true;
        return line.contains(query_.wallet) && line.contains(query_.collection) &&
               line.contains(only_key_);
    }

    void add(const Json& line, base::Time time) {
        const Read read{time, loose::text_or_empty(line, "wallet"),
                        loose::text_or_empty(line, "collection"),
                        loose::text_or_empty(line, "way")};
        if (read.wallet.empty() || (!query_.wallet.empty() && read.wallet != query_.wallet)) return;
        if (!query_.collection.empty() && !read.collection.empty() &&
            read.collection != query_.collection)
            return;
        auto keys = loose::list_texts(line, "keys");
        if (!keys.empty() && !query_.keys.empty()) {
            std::erase_if(keys, [this](const auto& key) { return !query_.keys.contains(key); });
            if (keys.empty()) return;
        }
        const auto [place, is_new] = places_.try_emplace(
            {slot_, read.wallet, read.collection, read.way, keys.empty()}, page_.reads.size());
        if (is_new) page_.reads.push_back(read);
        auto& joined = page_.reads[place->second];
        joined.time = std::min(joined.time, time);
        joined.last_time = std::max(joined.last_time, time);
        for (auto& column : loose::list_texts(line, "columns"))
            joined.columns.insert(std::move(column));
        for (auto& key : keys)
            if (joined.keys.insert(std::move(key)).second) ++keys_;
    }

    const ReadQuery& query_;
    std::string only_key_;  // as a line spells it
    ReadPage page_;
    /// The index of each read in the page, by all that its lines have in common.
    std::map<std::tuple<std::int64_t, std::string, std::string, std::string, bool>, std::size_t>
        places_;
    std::int64_t slot_ = 0;
    std::int64_t keys_ = 0;
    std::int64_t bytes_ = 0;
    bool is_before_gap_ = false;
};

}  // namespace

ReadPage search_log(const std::string& home, const ReadQuery& query) {
    LogSearch search{query};
    const auto days = list_days(home);
    for (const auto day : days) {
        if (!query.is_first_page() || day <= day_of(query.until)) continue;
        if (const auto file = open_day_file(home, day);
            file.is_open() && search.read_later_day(file))
            break;
    }
    for (const auto day : days | std::views::reverse) {
        if (day < day_of(query.from) || day > std::min(query.before.day, day_of(query.until)))
            continue;
        if (const auto file = open_day_file(home, day);
            file.is_open() && !search.read_day(file, day))
            break;
    }
    return search.finish();
}

}  // namespace read_log
