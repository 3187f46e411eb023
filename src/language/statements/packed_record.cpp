// SPDX-License-Identifier: Apache-2.0
#include "statements/packed_record.hpp"

#include <concepts>
#include <set>
#include <tuple>
#include <type_traits>
#include <utility>

#include "ledger/base_format.hpp"

namespace statements {

namespace {

template <class Given, class Wanted>
concept ConstOrNot = std::same_as<std::remove_const_t<Given>, Wanted>;

// A structured binding does not compile if its type gets another member.

auto packed_members(ConstOrNot<Record> auto& record) {
    auto& [members, is_object, may_name_files, height, secrets, signing, unjoined, vacancies,
           is_outdated, is_foreign] = record;
    auto& [sign_offs, last, seen] = signing;
    return std::tie(members, is_object, may_name_files, height, secrets, sign_offs, last, seen,
                    unjoined, vacancies, is_outdated, is_foreign);
}
auto packed_members(ConstOrNot<Secret> auto& secret) {
    auto& [number, index, time, place, value, was_visited] = secret;
    auto& [digest, member, is_reason] = place;
    return std::tie(number, index, time.seconds, digest, member, is_reason, value, was_visited);
}
auto packed_members(ConstOrNot<SignOff> auto& sign_off) {
    auto& [wallet, time, height, number, uncovered] = sign_off;
    return std::tie(wallet, time.seconds, height, number, uncovered);
}

using PackedCount = std::uint32_t;
/// A text of JSON would not do, because a contract can give a column a name that is not ASCII.
enum class PackedType : std::uint8_t { string, array, object, other };

struct RecordPacker {
    std::string bytes;

    void put_count(std::size_t count) { put(static_cast<PackedCount>(count)); }
    template <class T>
    void put(const T& value) {
        if constexpr (std::is_scalar_v<T>)
            bytes += ledger::stored_bytes(value);
        else
            std::apply([this](const auto&... member) { (this->put(member), ...); },
                       packed_members(value));
    }
    void put(const std::string& text) {
        put_count(text.size());
        bytes += text;
    }
    void put(const base::Json& json) {
        if (const auto* text = json.string()) {
            put(PackedType::string);
            put(*text);
        } else if (const auto* items = json.array()) {
            put(PackedType::array);
            put_items(*items);
        } else if (const auto* members = json.members()) {
            put(PackedType::object);
            put_named(*members);
        } else {
            put(PackedType::other);
            put(base::write_json(json));
        }
    }
    void put(const std::optional<base::Json>& json) {
        put(json.has_value());
        if (json) put(*json);
    }
    void put(const std::set<std::string>& texts) { put_items(texts); }
    void put(const Secrets& secrets) {
        put_count(secrets.size());
        for (const auto& [digest, secret] : secrets) put(*secret);
    }
    template <class T>
    void put(const std::map<std::string, T>& map) {
        put_named(map);
    }
    void put_items(const auto& items) {
        put_count(items.size());
        for (const auto& item : items) put(item);
    }
    void put_named(const auto& items) {
        put_count(items.size());
        for (const auto& [name, value] : items) {
            put(name);
            put(value);
        }
    }
};

struct RecordUnpacker {
    std::string_view rest;

    std::string_view take(std::size_t size) {
        return std::exchange(rest, rest.substr(size)).substr(0, size);
    }
    template <class T>
    T next() {
        T value{};
        get(value);
        return value;
    }
    template <class T>
    void get(T& value) {
        if constexpr (std::is_scalar_v<T>)
            value = ledger::stored_value<T>(take(sizeof value));
        else
            std::apply([this](auto&... member) { (this->get(member), ...); },
                       packed_members(value));
    }
    void get(std::string& text) { text = take(next<PackedCount>()); }
    void get(base::Json& json) {
        switch (next<PackedType>()) {
            case PackedType::string: json = take(next<PackedCount>()); return;
            case PackedType::array:
                json = base::Json::Array(next<PackedCount>());
                for (auto& item : *json.array()) get(item);
                return;
            case PackedType::object:
                json = base::Json::object();
                for (auto left = next<PackedCount>(); left > 0; --left) {
                    auto name = next<std::string>();
                    json.set(std::move(name), next<base::Json>());
                }
                return;
            case PackedType::other: json = base::parse_json(take(next<PackedCount>())).value();
        }
    }
    void get(std::optional<base::Json>& json) {
        if (next<bool>()) get(json.emplace());
    }
    void get(std::set<std::string>& texts) {
        for (auto left = next<PackedCount>(); left > 0; --left) texts.insert(next<std::string>());
    }
    void get(Secrets& secrets) {
        for (auto left = next<PackedCount>(); left > 0; --left) {
            const auto secret = std::make_shared<Secret>();
            get(*secret);
            secrets.emplace_hint(secrets.end(), secret->place.digest, secret);
        }
    }
    template <class T>
    void get(std::map<std::string, T>& map) {
        for (auto left = next<PackedCount>(); left > 0; --left) get(map[next<std::string>()]);
    }
};

}  // namespace

std::string pack_record(const Record& record) {
    RecordPacker packer;
    packer.put(record);
    return std::move(packer.bytes);
}

Record unpack_record(std::string_view bytes) { return RecordUnpacker{bytes}.next<Record>(); }

}  // namespace statements
