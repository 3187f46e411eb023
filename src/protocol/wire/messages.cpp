// SPDX-License-Identifier: Apache-2.0
#include "wire/messages.hpp"

#include <algorithm>
#include <optional>

#include "base/bencode.hpp"
#include "base/blocks_file.hpp"

namespace wire {

using base::Bencode;
using base::Fault;

namespace {

constexpr std::size_t kTokenBytesMax = 64 * 1024;
constexpr std::size_t kNameBytesMax = 255;

// Encoding.

template <class AnyId>
Bencode ids(const std::vector<AnyId>& list) {
    std::string bytes;
    for (const auto& id : list) bytes += base::view(id.hash);
    return bytes;
}

Bencode texts(const std::vector<std::string>& list) {
    return Bencode::List(list.begin(), list.end());
}

Bencode work_bytes(base::uint128 work) {
    std::string bytes(16, '\0');
    for (std::size_t i = 16; i-- > 0; work >>= 8U)
        bytes[i] = static_cast<char>(static_cast<unsigned char>(work & 255U));
    return bytes;
}

Bencode file_list(const std::vector<FileOffer>& offers) {
    Bencode::List files;
    for (const auto& file : offers)
        files.emplace_back(Bencode::Dict{{"first", file.first.value},
                                         {"id", base::view(file.id.hash)},
                                         {"last", file.last.value},
                                         {"name", file.name}});
    return files;
}

Bencode::Dict members(const Hello& m) {
    return {{"t", "hello"},
            {"files", file_list(m.files)},
            {"final", m.final.value},
            {"head", base::view(m.head.hash)},
            {"height", m.height.value},
            {"justified", m.justified.value},
            {"network", base::view(m.network.hash)},
            {"work", work_bytes(m.work)}};
}
Bencode::Dict members(const Identity& m) { return {{"t", "identity"}, {"token", m.token}}; }
Bencode::Dict members(const Inv& m) { return {{"t", "inv"}, {"ids", ids(m.ids)}}; }
Bencode::Dict members(const Get& m) { return {{"t", "get"}, {"ids", ids(m.ids)}}; }
Bencode::Dict members(const NewBlock& m) {
    return {{"t", "new_block"}, {"entries", ids(m.entries)}, {"token", m.token}};
}
Bencode::Dict members(const Head& m) {
    return {{"t", "head"}, {"entries", ids(m.entries)}, {"token", m.token}};
}
Bencode::Dict members(const GetHeaders& m) {
    return {{"t", "get_headers"}, {"locator", ids(m.locator)}};
}
Bencode::Dict members(const Headers& m) {
    return {{"t", "headers"}, {"more", m.more ? 1 : 0}, {"tokens", texts(m.tokens)}};
}
Bencode::Dict members(const GetBlocks& m) {
    return {{"t", "get_blocks"}, {"from", m.from}, {"ids", ids(m.ids)}};
}
Bencode::Dict members(const Blocks& m) {
    return {{"t", "blocks"},
            {"first", base::view(m.first.hash)},
            {"from", m.from},
            {"lines", texts(m.lines)}};
}
Bencode::Dict members(const GetSnapshot& m) {
    return {{"t", "get_snapshot"}, {"from", m.from}, {"start", m.start.value}};
}
Bencode::Dict members(const SnapshotPart& m) {
    return {{"t", "snapshot"}, {"bytes", m.bytes}, {"more", m.more ? 1 : 0}};
}

/// Otherwise, a message that lacks `members` would be converted to its variant, and the overload
/// for the variant would call itself endlessly.
Bencode::Dict members(const auto& message) = delete;

Bencode item_list(const std::vector<PrivateItem>& items) {
    Bencode::List list;
    for (const auto& item : items)
        list.emplace_back(Bencode::Dict{{"id", base::view(item.id.hash)},
                                        {"reader", base::view(item.reader.hash)},
                                        {"text", item.text},
                                        {"transaction", base::view(item.transaction.hash)}});
    return list;
}
Bencode::Dict members(const PrivateStatus& m) {
    return {{"t", "private_status"}, {"deleted", m.deleted.value}, {"readers", texts(m.readers)}};
}
Bencode::Dict members(const PutPrivate& m) {
    return {{"t", "put_private"}, {"items", item_list(m.items)}};
}
Bencode::Dict members(const PrivateStored& m) {
    return {{"t", "private_stored"}, {"ids", ids(m.ids)}};
}
Bencode::Dict members(const GetPrivate& m) {
    return {{"t", "get_private"},
            {"ids", ids(m.ids)},
            {"reader", base::view(m.reader.hash)},
            {"route", static_cast<int>(m.route)}};
}
Bencode::Dict members(const PrivateItems& m) {
    return {{"t", "private"}, {"items", item_list(m.items)}, {"route", static_cast<int>(m.route)}};
}
Bencode::Dict members(const PrivateMessage& message) {
    return std::visit([](const auto& m) { return members(m); }, message);
}

Bencode::Dict members(const GetOldIds& m) {
    return {{"t", "get_old_ids"}, {"end", m.end.value}, {"first", m.first.value}};
}
Bencode::Dict members(const OldIds& m) {
    std::string path;
    for (const auto& hash : m.path) path += base::view(hash);
    return {{"t", "old_ids"},
            {"files", file_list(m.files)},
            {"first", m.first.value},
            {"ids", ids(m.ids)},
            {"path", path}};
}
Bencode::Dict members(const GetOldBlocks& m) {
    return {
        {"t", "get_old_blocks"}, {"end", m.end.value}, {"first", m.first.value}, {"from", m.from}};
}
Bencode::Dict members(const OldBlocks& m) {
    return {
        {"t", "old_blocks"}, {"first", m.first.value}, {"from", m.from}, {"lines", texts(m.lines)}};
}
Bencode::Dict members(const HistoryMessage& message) {
    return std::visit([](const auto& m) { return members(m); }, message);
}

/// Writes a message whose only member is `tokens`.  These messages carry most of the bytes, and a
/// Bencode value would copy each token several times.
std::string write_tokens(const char* name, const std::vector<std::string>& tokens) {
    std::string out = "d1:t" + base::write_bencode(name) + "6:tokensl";
    auto bytes = out.size();
    for (const auto& token : tokens) bytes += token.size() + 8;
    out.reserve(bytes);
    for (const auto& token : tokens) out.append(std::to_string(token.size()) + ':').append(token);
    out += "ee";
    return out;
}
std::string write_message(const Entries& m) { return write_tokens("entries", m.tokens); }
std::string write_message(const NewBlockEntries& m) {
    return write_tokens("new_block_entries", m.tokens);
}
std::string write_message(const auto& m) { return base::write_bencode(members(m)); }

// Decoding.

/// Reads members by name.  After a missing or invalid member, `failed` returns true.
class Reader {
  public:
    explicit Reader(const Bencode& value) : value_{value} {}

    std::int64_t number(std::string_view name) {
        const auto* member = value_.find(name);
        const auto* value = member == nullptr ? nullptr : member->integer();
        if (value == nullptr || *value < 0) return fail(), 0;
        return *value;
    }
    std::string bytes(std::string_view name, std::size_t max) {
        const auto* member = value_.find(name);
        const auto* text = member == nullptr ? nullptr : member->bytes();
        if (text == nullptr || text->size() > max) return fail(), std::string{};
        return *text;
    }
    template <class AnyId>
    AnyId id(std::string_view name) {
        const auto hash = base::hash_from_bytes(bytes(name, 32));
        if (!hash) return fail(), AnyId{};
        return {*hash};
    }
    template <class AnyId>
    std::vector<AnyId> ids(std::string_view name, std::size_t max) {
        const auto all = bytes(name, 32 * max);
        if (all.size() % 32 != 0) return fail(), std::vector<AnyId>{};
        std::vector<AnyId> list;
        for (std::size_t at = 0; at < all.size(); at += 32)
            list.push_back({*base::hash_from_bytes(std::string_view{all}.substr(at, 32))});
        // With repeated ids, a short request could ask for the same long answer thousands of times.
        auto sorted = list;
        std::ranges::sort(sorted);
        if (std::ranges::adjacent_find(sorted) != sorted.end()) fail();
        return list;
    }
    std::vector<std::string> texts(std::string_view name, std::size_t max) {
        const auto* items = list(name, max);
        std::vector<std::string> values;
        if (items == nullptr) return values;
        for (const auto& item : *items) {
            if (item.bytes() == nullptr || item.bytes()->size() > kTokenBytesMax ||
                item.bytes()->empty() || item.bytes()->contains('\n'))
                return fail(), values;
            values.push_back(*item.bytes());
        }
        return values;
    }
    const Bencode::List* list(std::string_view name, std::size_t max) {
        const auto* member = value_.find(name);
        const auto* items = member == nullptr ? nullptr : member->list();
        if (items == nullptr || items->size() > max) return fail(), nullptr;
        return items;
    }
    base::uint128 work(std::string_view name) {
        const auto text = bytes(name, 16);
        if (text.size() != 16) return fail(), 0;
        base::uint128 sum = 0;
        for (const char c : text) sum = (sum << 8U) | static_cast<unsigned char>(c);
        return sum;
    }
    void fail() { failed_ = true; }
    [[nodiscard]] bool failed() const { return failed_; }

  private:
    const Bencode& value_;
    bool failed_ = false;
};

std::string read_block_token(Reader& reader) {
    auto token = reader.bytes("token", kTokenBytesMax);
    if (token.empty() || token.contains('\n')) reader.fail();
    return token;
}

std::vector<FileOffer> read_files(Reader& reader) {
    std::vector<FileOffer> files;
    const auto* list = reader.list("files", kFilesMax);
    if (list == nullptr) return files;
    for (const auto& item : *list) {
        Reader file{item};
        files.push_back({file.bytes("name", kNameBytesMax),
                         file.id<base::TorrentId>("id"),
                         {file.number("first")},
                         {file.number("last")}});
        if (file.failed() || files.back().last < files.back().first ||
            !base::is_blocks_file(files.back().name))
            reader.fail();
    }
    return files;
}

std::vector<PrivateItem> read_items(Reader& reader) {
    const auto is_allowed = [](char c) {
        return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') ||
               c == '-' || c == '_' || c == '.';
    };
    std::vector<PrivateItem> items;
    const auto* list = reader.list("items", kIdsMax);
    if (list == nullptr) return items;
    for (const auto& entry : *list) {
        Reader item{entry};
        items.push_back({item.id<base::ValueId>("id"), item.id<base::EntryId>("transaction"),
                         item.id<ReaderId>("reader"), item.bytes("text", kPrivateTextBytesMax)});
        if (item.failed() || !std::ranges::all_of(items.back().text, is_allowed)) reader.fail();
    }
    return items;
}

Route read_route(Reader& reader, Route last) {
    const auto number = reader.number("route");
    if (number > static_cast<int>(last)) reader.fail();
    return static_cast<Route>(number);
}

std::optional<PrivateMessage> read_private(std::string_view name, Reader& r) {
    if (name == "private_status")
        return PrivateStatus{{r.number("deleted")}, r.texts("readers", kPrivateItemsMax)};
    if (name == "put_private") return PutPrivate{read_items(r)};
    if (name == "private_stored") return PrivateStored{r.ids<base::ValueId>("ids", kIdsMax)};
    if (name == "get_private")
        return GetPrivate{r.ids<base::ValueId>("ids", kPrivateItemsMax), r.id<ReaderId>("reader"),
                          read_route(r, Route::forwarded)};
    if (name == "private") return PrivateItems{read_items(r), read_route(r, Route::returned)};
    return std::nullopt;
}

base::Height read_end(Reader& reader) {
    const auto end = reader.number("end");
    if (end <= reader.number("first")) reader.fail();
    return {end};
}

std::optional<HistoryMessage> read_history(std::string_view name, Reader& r) {
    if (name == "get_old_ids") return GetOldIds{{r.number("first")}, read_end(r)};
    if (name == "old_ids") {
        std::vector<base::Hash> path;
        for (const auto& id : r.ids<base::BlockId>("path", kHistoryPathMax))
            path.push_back(id.hash);
        return OldIds{{r.number("first")},
                      r.ids<base::BlockId>("ids", kIdsMax),
                      std::move(path),
                      read_files(r)};
    }
    if (name == "get_old_blocks")
        return GetOldBlocks{{r.number("first")}, read_end(r), r.number("from")};
    if (name == "old_blocks")
        return OldBlocks{
            {r.number("first")}, r.number("from"), r.texts("lines", kMessageBytesMax / 8)};
    return std::nullopt;
}

std::optional<Message> read(std::string_view name, Reader& r) {
    if (name == "hello")
        return Hello{r.id<base::NetworkId>("network"),
                     {r.number("height")},
                     r.work("work"),
                     r.id<base::BlockId>("head"),
                     {r.number("justified")},
                     {r.number("final")},
                     read_files(r)};
    if (name == "identity") return Identity{r.bytes("token", kTokenBytesMax)};
    if (name == "get_snapshot") return GetSnapshot{{r.number("start")}, r.number("from")};
    if (name == "snapshot")
        return SnapshotPart{r.bytes("bytes", kLinesBytesMax), r.number("more") == 1};
    if (name == "inv") return Inv{r.ids<base::EntryId>("ids", kIdsMax)};
    if (name == "get") return Get{r.ids<base::EntryId>("ids", kIdsMax)};
    if (name == "entries") return Entries{r.texts("tokens", kIdsMax)};
    if (name == "head") return Head{read_block_token(r), r.ids<base::EntryId>("entries", kIdsMax)};
    if (name == "new_block")
        return NewBlock{read_block_token(r), r.ids<base::EntryId>("entries", kNewBlockIdsMax)};
    if (name == "new_block_entries") return NewBlockEntries{r.texts("tokens", kIdsMax)};
    if (name == "get_headers") return GetHeaders{r.ids<base::BlockId>("locator", kLocatorMax)};
    if (name == "headers") {
        const auto more = r.number("more");
        if (more > 1) r.fail();
        return Headers{r.texts("tokens", kHeadersMax), more == 1};
    }
    if (name == "get_blocks") {
        auto wanted = r.ids<base::BlockId>("ids", kBlocksMax);
        if (wanted.empty()) r.fail();
        return GetBlocks{std::move(wanted), r.number("from")};
    }
    if (name == "blocks")
        return Blocks{r.id<base::BlockId>("first"), r.number("from"),
                      r.texts("lines", kMessageBytesMax / 8)};
    if (auto message = read_history(name, r)) return std::move(*message);
    return read_private(name, r);
}

}  // namespace

std::string encode(const Message& message) {
    return std::visit([](const auto& m) { return write_message(m); }, message);
}

base::Result<Message> decode(std::string_view bytes) {
    if (bytes.size() > kMessageBytesMax) return Fault::bad_message;
    const auto value = base::parse_bencode(bytes);
    if (!value) return Fault::bad_message;
    const auto* name = value->find("t");
    if (name == nullptr || name->bytes() == nullptr) return Fault::bad_message;
    Reader reader{*value};
    auto message = read(*name->bytes(), reader);
    // Each message has only one encoding.  This also refuses unknown members.
    if (!message || reader.failed() || encode(*message) != bytes) return Fault::bad_message;
    return std::move(*message);
}

}  // namespace wire
