// SPDX-License-Identifier: Apache-2.0
// A random register that changes from version to version: its source, and random values for it.
#pragma once
#include <fmt/format.h>

#include <cstdint>
#include <optional>
#include <random>
#include <string>
#include <utility>
#include <vector>

#include "base/json.hpp"
#include "contract/disclosure.hpp"
#include "contract/formats.hpp"

namespace register_versions {

using base::Json;

inline constexpr int kTags = 3;  // the records to which members refer: "0", "1" and "2"

class Dice {
  public:
    explicit Dice(std::uint64_t seed) : engine_{seed} {}
    int below(std::size_t count) { return static_cast<int>(engine_() % count); }
    bool one_in(std::size_t count) { return below(count) == 0; }

  private:
    std::mt19937_64 engine_;
};

enum class Kind : std::uint8_t { number, string, text, choice, date, decimal, ref, rows, secret };
inline constexpr std::size_t kKinds = 9;

struct Member {
    std::vector<std::string> names;  // the present one first
    Kind kind = Kind::number;
    int limit = 3;  // of a number, a length, the choices or the decimals
    bool is_optional = false;
    bool is_unique = false;
    std::optional<Json> fallback = {};

    [[nodiscard]] bool has_limit() const {
        return kind != Kind::date && kind != Kind::decimal && kind != Kind::ref;
    }
    [[nodiscard]] bool may_get_default() const {
        return !is_unique && kind != Kind::ref && kind != Kind::secret && kind != Kind::rows;
    }

    [[nodiscard]] std::string write_type() const {
        switch (kind) {
            case Kind::number: return fmt::format("int(0..{})", limit);
            case Kind::string: return fmt::format("string(1..{})", limit);
            case Kind::text: return fmt::format("text(1..{})", limit);
            case Kind::date: return "date";
            case Kind::decimal: return fmt::format("decimal({})", limit);
            case Kind::ref: return "ref tags";
            case Kind::rows:
                return fmt::format("[{{ n: int(0..{}); tag?: ref tags; }}](0..2)", limit);
            case Kind::secret: return fmt::format("private string(1..{})", limit);
            case Kind::choice: break;
        }
        std::vector<std::string> choices;
        choices.reserve(static_cast<std::size_t>(limit));
        for (int i = 0; i < limit; ++i) choices.push_back(fmt::format("\"{}\"", i));
        return fmt::format("string({})", fmt::join(choices, ", "));
    }

    [[nodiscard]] std::string write() const {
        auto text = fmt::format("{}{}: {}", names.front(), is_optional ? "?" : "", write_type());
        if (is_unique) text += " unique";
        if (fallback)
            text += " default " + (kind == Kind::date || kind == Kind::decimal
                                       ? *fallback->string()
                                       : base::write_json(*fallback));
        if (names.size() > 1)
            text += fmt::format(" was {}", fmt::join(names.begin() + 1, names.end(), ", "));
        return text + ";\n";
    }

    [[nodiscard]] Json make_value(Dice& dice) const {
        const int number = dice.below(static_cast<std::size_t>(limit));
        const auto tag = std::to_string(dice.below(kTags));
        switch (kind) {
            case Kind::number: return number + 1;
            case Kind::string: return std::string(static_cast<std::size_t>(number) + 1, 's');
            case Kind::text: return std::string(static_cast<std::size_t>(number) + 1, '\n');
            case Kind::choice: return std::to_string(number);
            case Kind::date: return *contract::write_date(20'000 + number);
            case Kind::decimal: return *contract::write_decimal(dice.below(2'000), limit);
            case Kind::ref: return tag;
            case Kind::secret:
                return contract::sealed_value(
                    contract::digest_of(std::to_string(dice.below(1'000'000'000))));
            case Kind::rows: break;
        }
        return Json::Array(static_cast<std::size_t>(dice.below(3)),
                           Json::object({{"n", number + 1}, {"tag", tag}}));
    }
};

struct Register {
    int version = 1;
    int names_used = 0;
    Member key{{"id"}, Kind::string, 9};
    std::vector<Member> members;
    std::vector<std::string> removed;

    [[nodiscard]] std::string write() const {
        auto body = "key " + key.write();
        for (const auto& member : members) body += member.write();
        if (!removed.empty()) body += fmt::format("removed {};\n", fmt::join(removed, ", "));
        return fmt::format(R"(contract lab version {};
            collection tags {{ key id: string(1..1); create, delete; }}
            collection items {{ {} create, update, delete; }}
            action read(id: string) {{ emit("read", items[id]); }})",
                           version, body);
    }

    std::string make_name() { return "m" + std::to_string(++names_used); }

    /// In version 1 it is any member.  Later it is one that old records may lack.
    void add_member(Dice& dice) {
        Member member{{make_name()}, static_cast<Kind>(dice.below(kKinds))};
        member.is_unique =
            member.kind != Kind::rows && member.kind != Kind::secret && dice.one_in(4);
        if (member.may_get_default() && dice.one_in(2))
            member.fallback = member.make_value(dice);
        else
            member.is_optional = version > 1 || dice.one_in(3);
        members.push_back(std::move(member));
    }

    void change_safely(Dice& dice) {
        if (members.empty() || dice.one_in(4)) return add_member(dice);
        const auto at = members.begin() + dice.below(members.size());
        Member& member = *at;
        switch (dice.below(8)) {
            case 0: key.names.insert(key.names.begin(), make_name()); break;
            case 1:
                removed.insert(removed.end(), member.names.begin(), member.names.end());
                members.erase(at);
                break;
            case 2:
                if (member.has_limit()) member.limit += 2;
                break;
            case 3:
                if (member.kind == Kind::string) member.kind = Kind::text;
                if (member.kind == Kind::ref) member.limit = contract::kKeyBytesMax;
                if (member.kind == Kind::choice || member.kind == Kind::ref)
                    member.kind = Kind::string;
                break;
            case 4:
                member.is_optional = true;
                member.fallback.reset();
                break;
            case 5:
                member.is_unique = false;
                if (!member.may_get_default()) break;
                member.is_optional = false;
                member.fallback = member.make_value(dice);
                break;
            default: member.names.insert(member.names.begin(), make_name());
        }
    }

    /// Returns false if the chosen change does not apply to the chosen member.
    bool try_breaking_change(Dice& dice) {
        if (members.empty() || dice.one_in(12)) {
            members.push_back({{make_name()}});
            return true;
        }
        const auto at = members.begin() + dice.below(members.size());
        Member& member = *at;
        switch (dice.below(11)) {
            case 0: members.erase(at); return true;
            case 1: member.names = {make_name()}; return true;
            case 2: member.names.pop_back(); return !member.names.empty();
            case 3: return std::exchange(member.is_optional, false);
            case 4: return std::exchange(member.fallback, std::nullopt).has_value();
            case 5:
                --member.limit;
                member.fallback.reset();
                member.is_optional = true;
                return member.has_limit() || member.kind == Kind::decimal;
            case 6:
                member = {member.names, member.kind == Kind::secret ? Kind::string : Kind::secret,
                          member.limit, true};
                return true;
            case 7:
                return member.kind != Kind::rows && member.kind != Kind::secret &&
                       !std::exchange(member.is_unique, true);
            case 8: key = {key.names, Kind::number}; return true;
            case 9:
                member = {member.names, member.kind == Kind::ref ? Kind::date : Kind::ref, 3, true};
                return true;
            default:
                if (removed.empty()) return false;
                if (dice.one_in(2)) members.push_back({{removed.back()}, Kind::number, 3, true});
                removed.pop_back();
                return true;
        }
    }
};

}  // namespace register_versions
