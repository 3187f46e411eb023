// SPDX-License-Identifier: Apache-2.0
#include "statements/trail.hpp"

#include <fmt/core.h>

#include <cstddef>
#include <string_view>

#include "statements/refusal.hpp"

namespace statements {

namespace {

constexpr std::size_t kLineBytesMax = 4 << 20;

/// Adds the place to a refusal of `read`.
auto read_at(const Trail& trail, std::int64_t number, const auto& read) try {
    return read();
} catch (const Refusal& refusal) {
    trail.refuse(number, refusal.what());
}

}  // namespace

void Trail::authenticate(const std::vector<OldHead>& old) const {
    std::vector<const OldHead*> unmatched;
    for (const auto& one : old)
        if (one.trail == name && one.head != ledger::TrailHead::start(name))
            unmatched.push_back(&one);
    read_lines([&](const Line& /*line*/, const ledger::TrailHead& now) {
        std::erase_if(unmatched, [&](const OldHead* one) { return one->head == now; });
    });
    if (unmatched.empty()) return;
    const auto& first = *unmatched.front();
    throw Refusal{
        first.head.count > head.count
            ? fmt::format(
                  "the trail {} has {} entries, but {} proves {}. That is the newer one, or "
                  "entries were removed.",
                  name, head.count, first.source, first.head.count)
            : fmt::format("the first {} entries of the trail {} are not those that {} proves. The "
                          "history has been rewritten.",
                          first.head.count, name, first.source)};
}

void Trail::read_lines(
    const std::function<void(const Line&, const ledger::TrailHead&)>& visit) const {
    archive::PartReader reader{zip, part};
    auto now = ledger::TrailHead::start(name);
    std::string text;  // of the line that has begun
    for (auto piece = reader.read(); !piece.empty(); piece = reader.read())
        for (std::string_view rest = piece; !rest.empty();) {
            const auto number = now.count + 1;
            if (number > head.count) refuse(number, "is one more than the proof says.");
            const auto end = rest.find('\n');
            text += rest.substr(0, end);
            if (text.size() >= kLineBytesMax) refuse(number, "has more than 4 MiB.");
            if (end == std::string_view::npos) break;
            rest.remove_prefix(end + 1);
            const auto line = read_at(*this, number, [&] { return Line::split(text); });
            now.add(base::sha256(line.label),
                    read_at(*this, number, [&] { return line.hash_body(); }));
            visit(line, now);
            text.clear();
        }
    if (now.count != head.count)
        throw Refusal{fmt::format("the trail {} has {} whole entries, but the proof says {}.", name,
                                  now.count, head.count)};
    if (now != head)
        throw Refusal{fmt::format("the entries of the trail {} do not give the hash in the proof. "
                                  "One has been changed or moved.",
                                  name)};
}

void Trail::read_entries(const std::function<void(const Entry&)>& visit) const {
    read_lines([&](const Line& line, const ledger::TrailHead& now) {
        visit(read_at(*this, now.count, [&] { return Entry::parse(now.count, line); }));
    });
}

void Trail::refuse(std::int64_t number, const std::string& what) const {
    throw Refusal{fmt::format("entry {} of the trail {} {}", number, name, what)};
}

}  // namespace statements
