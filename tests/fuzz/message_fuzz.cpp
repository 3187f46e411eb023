// SPDX-License-Identifier: Apache-2.0
// wire/messages: a message that is read is written with the same bytes.  Messages within the
// limits, which are made from the input, are the same after writing and reading.
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "base/blocks_file.hpp"
#include "fuzz.hpp"
#include "naive_bencode.hpp"
#include "wire/messages.hpp"

namespace {

using namespace wire;

/// Makes values from the bytes of the input, and zeros after its end.
class InputReader {
  public:
    explicit InputReader(std::string_view rest) : rest_{rest} {}

    std::uint64_t number(std::uint64_t max) {
        std::uint64_t value = 0;
        for (std::uint64_t span = max; span > 0; span >>= 8U) value = value << 8U | byte();
        return max == UINT64_MAX ? value : value % (max + 1);
    }
    std::int64_t non_negative() { return static_cast<std::int64_t>(number(INT64_MAX)); }
    std::string bytes(std::size_t size) {
        std::string out;
        while (out.size() < size) out += static_cast<char>(byte());
        return out;
    }
    /// Returns 1 to 300 bytes without a newline, and sometimes the largest line.
    std::string line() {
        if (number(31) == 31) return std::string(65'536, 'x');
        auto text = bytes(1 + number(299));
        std::ranges::replace(text, '\n', ' ');
        return text;
    }
    template <class AnyId>
    AnyId id() {
        return {*base::hash_from_bytes(bytes(32))};
    }
    template <class AnyId>
    std::vector<AnyId> ids(std::size_t min, std::size_t max) {
        // Usually a few, sometimes as many as allowed.
        std::vector<AnyId> list(number(31) == 31 ? max : std::max(min, number(7)));
        for (auto& one : list) one = id<AnyId>();
        std::ranges::sort(list);
        list.erase(std::unique(list.begin(), list.end()), list.end());
        return list;
    }
    std::vector<std::string> lines() {
        std::vector<std::string> list(number(5));
        for (auto& one : list) one = line();
        return list;
    }

  private:
    std::uint8_t byte() {
        if (rest_.empty()) return 0;
        const auto first = static_cast<std::uint8_t>(rest_.front());
        rest_.remove_prefix(1);
        return first;
    }
    std::string_view rest_;
};

FileOffer make_offer(InputReader& reader) {
    // Nodes offer only files with these names (SPEC 9).
    const auto name =
        reader.number(3) == 0 ? "blocks.txt" : base::segment_name(reader.non_negative());
    const std::pair ends = std::minmax({reader.non_negative(), reader.non_negative()});
    return {name, reader.id<base::TorrentId>(), {ends.first}, {ends.second}};
}

PrivateMessage make_private_message(InputReader& reader) {
    std::vector<PrivateItem> items(reader.number(3));
    for (auto& item : items)
        item = {reader.id<base::ValueId>(), reader.id<base::EntryId>(), reader.id<ReaderId>(),
                base::base64url(reader.bytes(reader.number(99)))};
    static_assert(std::variant_size_v<PrivateMessage> == 5, "generate the new message below");
    switch (reader.number(std::variant_size_v<PrivateMessage> - 1)) {
        case 0: return PrivateStatus{{reader.non_negative()}, reader.lines()};
        case 1: return PutPrivate{items};
        case 2: return PrivateStored{reader.ids<base::ValueId>(0, kIdsMax)};
        case 3:
            return GetPrivate{reader.ids<base::ValueId>(0, kPrivateItemsMax), reader.id<ReaderId>(),
                              static_cast<Route>(reader.number(1))};
        default: return PrivateItems{items, static_cast<Route>(reader.number(2))};
    }
}

HistoryMessage make_history_message(InputReader& reader) {
    const base::Height first{reader.non_negative() / 2};
    const base::Height end{first.value + 1 + reader.non_negative() / 2};
    static_assert(std::variant_size_v<HistoryMessage> == 4, "generate the new message below");
    switch (reader.number(std::variant_size_v<HistoryMessage> - 1)) {
        case 0: return GetOldIds{first, end};
        case 1:
            return OldIds{
                first, reader.ids<base::BlockId>(0, kIdsMax), {reader.id<base::BlockId>().hash}};
        case 2: return GetOldBlocks{first, end, reader.non_negative()};
        default: return OldBlocks{first, reader.non_negative(), reader.lines()};
    }
}

Message make_message(InputReader& reader) {
    static_assert(std::variant_size_v<Message> == 16, "generate the new message below");
    switch (reader.number(std::variant_size_v<Message> - 1)) {
        case 0: {
            Hello hello;
            hello.network = reader.id<base::NetworkId>();
            hello.height = {reader.non_negative()};
            hello.head = reader.id<base::BlockId>();
            hello.work = static_cast<base::uint128>(reader.number(UINT64_MAX)) << 64U;
            hello.work |= reader.number(UINT64_MAX);
            hello.files.resize(reader.number(kFilesMax));
            for (auto& file : hello.files) file = make_offer(reader);
            return hello;
        }
        case 1: return Inv{reader.ids<base::EntryId>(0, kIdsMax)};
        case 2: return Get{reader.ids<base::EntryId>(0, kIdsMax)};
        case 3: return Entries{reader.lines()};
        case 4: return Head{reader.line(), reader.ids<base::EntryId>(0, kIdsMax)};
        case 5: return GetHeaders{reader.ids<base::BlockId>(0, kLocatorMax)};
        case 6: return Headers{reader.lines(), reader.number(1) == 1};
        case 7: return GetBlocks{reader.ids<base::BlockId>(1, kBlocksMax), reader.non_negative()};
        case 8: return Identity{reader.line()};
        case 9: return make_private_message(reader);
        case 10: return GetSnapshot{{reader.non_negative()}, reader.non_negative()};
        case 11: return SnapshotPart{reader.line(), reader.number(1) == 1};
        case 12: return make_history_message(reader);
        case 13: return NewBlock{reader.line(), reader.ids<base::EntryId>(0, kNewBlockIdsMax)};
        case 14: return NewBlockEntries{reader.lines()};
        default: return Blocks{reader.id<base::BlockId>(), reader.non_negative(), reader.lines()};
    }
}

/// The limits of SPEC 9 for each message.  Tokens and lines have 1 to 65,536 bytes and no newline.
struct IsValid {
    static bool lines(const std::vector<std::string>& list) {
        return std::ranges::all_of(list, [](const std::string& line) {
            return !line.empty() && line.size() <= 65'536 && !line.contains('\n');
        });
    }
    /// Returns whether the name is `blocks.txt` or `blocks-N.txt`, where N has at least six digits
    /// and no unnecessary zeros.
    static bool file_name(std::string_view name) {
        if (name == "blocks.txt") return true;
        if (!name.starts_with("blocks-") || !name.ends_with(".txt") || name.size() < 17)
            return false;
        const auto digits = name.substr(7, name.size() - 11);
        return digits.find_first_not_of("0123456789") == std::string_view::npos &&
               (digits.size() == 6 || digits[0] != '0');
    }
    template <class AnyId>
    static bool distinct(std::vector<AnyId> ids) {
        std::ranges::sort(ids);
        return std::ranges::adjacent_find(ids) == ids.end();
    }
    bool operator()(const Hello& m) const {
        return m.files.size() <= 16 && m.height.value >= 0 &&
               std::ranges::all_of(m.files, [](const FileOffer& file) {
                   return file_name(file.name) && file.first <= file.last && file.first.value >= 0;
               });
    }
    bool operator()(const auto& m) const = delete;  // prevents the conversion to a variant
    bool operator()(const Inv& m) const { return m.ids.size() <= 4'096 && distinct(m.ids); }
    bool operator()(const Get& m) const { return m.ids.size() <= 4'096 && distinct(m.ids); }
    bool operator()(const Entries& m) const { return m.tokens.size() <= 4'096 && lines(m.tokens); }
    bool operator()(const Head& m) const {
        return m.entries.size() <= 4'096 && distinct(m.entries) && lines({m.token});
    }
    bool operator()(const NewBlock& m) const {
        return m.entries.size() <= 14'000 && distinct(m.entries) && lines({m.token});
    }
    bool operator()(const NewBlockEntries& m) const { return (*this)(Entries{m.tokens}); }
    bool operator()(const GetHeaders& m) const {
        return m.locator.size() <= 64 && distinct(m.locator);
    }
    bool operator()(const Headers& m) const { return m.tokens.size() <= 256 && lines(m.tokens); }
    bool operator()(const GetBlocks& m) const {
        return !m.ids.empty() && m.ids.size() <= 32 && distinct(m.ids) && m.from >= 0;
    }
    bool operator()(const Identity& m) const { return m.token.size() <= 65'536; }
    bool operator()(const GetSnapshot& m) const { return m.start.value >= 0 && m.from >= 0; }
    bool operator()(const SnapshotPart& m) const { return m.bytes.size() <= 507'904; }
    bool operator()(const Blocks& m) const { return m.from >= 0 && lines(m.lines); }

    static bool items(const std::vector<PrivateItem>& list) {
        return list.size() <= 4'096 && std::ranges::all_of(list, [](const PrivateItem& item) {
                   return item.text.size() <= 24'576 && !item.text.contains('"');
               });
    }
    bool operator()(const PrivateStatus& m) const {
        return m.deleted.value >= 0 && m.readers.size() <= 256 && lines(m.readers);
    }
    bool operator()(const PutPrivate& m) const { return items(m.items); }
    bool operator()(const PrivateStored& m) const {
        return m.ids.size() <= 4'096 && distinct(m.ids);
    }
    bool operator()(const GetPrivate& m) const {
        return m.ids.size() <= 256 && distinct(m.ids) && static_cast<int>(m.route) <= 1;
    }
    bool operator()(const PrivateItems& m) const {
        return items(m.items) && static_cast<int>(m.route) <= 2;
    }
    bool operator()(const PrivateMessage& m) const { return std::visit(*this, m); }

    bool operator()(const GetOldIds& m) const { return m.first.value >= 0 && m.first < m.end; }
    bool operator()(const OldIds& m) const {
        return m.ids.size() <= 4'096 && distinct(m.ids) && m.path.size() <= 64 &&
               m.files.size() <= 16;
    }
    bool operator()(const GetOldBlocks& m) const {
        return m.first.value >= 0 && m.first < m.end && m.from >= 0;
    }
    bool operator()(const OldBlocks& m) const { return m.from >= 0 && lines(m.lines); }
    bool operator()(const HistoryMessage& m) const { return std::visit(*this, m); }
};

}  // namespace

FUZZ(input) {
    if (const auto read = decode(input)) {
        CHECK(encode(*read) == input);
        CHECK(input.size() <= kMessageBytesMax && naive::Bencode{input}.is_canonical());
        CHECK(std::visit(IsValid{}, *read));
    }
    InputReader reader{input};
    const auto message = make_message(reader);
    const auto bytes = encode(message);
    const auto back = decode(bytes);
    CHECK(bytes.size() <= kMessageBytesMax);
    CHECK(back && *back == message);
}
