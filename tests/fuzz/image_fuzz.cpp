// SPDX-License-Identifier: Apache-2.0
// oisc/image and contract/call: an image has only one encoding.  A call of any image ends within
// its gas, and gives the same result again.  An input that is not an image is assembled.
#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "contract/contract.hpp"
#include "fuzz.hpp"
#include "lang/assembler.hpp"
#include "oisc/machine.hpp"
#include "tests/oisc/plain_interpreter.hpp"

namespace {

using contract::Status;

constexpr std::int64_t kGas = 20'000;
constexpr std::int64_t kCells = 512;  // in addition to those of the image

struct Records : contract::RecordView {
    [[nodiscard]] std::optional<std::string_view> get(
        const contract::RecordKey& key) const override {
        if (key.key == "S001") return R"({"id":"S001","list":[1,2,3],"votes":7})";
        return std::nullopt;
    }
};

/// Simple ports: a port that is read gives its own address, and written values are combined.
struct Numbers {
    std::int64_t sum = 0;
    oisc::PortAnswer in(std::int64_t port, std::int64_t& value, std::int64_t&) const {
        value = port;
        return oisc::PortAnswer::ok;
    }
    oisc::PortAnswer out(std::int64_t port, std::int64_t value, std::int64_t&) {
        if (port == -27) return oisc::PortAnswer::refused;
        sum = static_cast<std::int64_t>(static_cast<std::uint64_t>(sum) ^
                                        static_cast<std::uint64_t>(value));
        return port == -13 ? oisc::PortAnswer::jump : oisc::PortAnswer::ok;
    }
};

void compare_interpreters(const oisc::Image& image) {
    oisc::Memory<std::int64_t> memory{image.cells, image.self_modifying ? 0 : image.code};
    memory.cells.resize(image.cells.size() + 16);
    auto plain_memory = memory;
    Numbers ports, plain_ports;
    std::int64_t gas = kGas, plain_gas = kGas;
    // Builds traces at the second visit, regardless of their cost.
    const oisc::TraceOptions options{-(std::int64_t{1} << 20), 2, 0};
    const auto traced = oisc::run(memory, image.entry, gas, ports, options);
    const auto plain = oisc::run_plain(plain_memory, image.entry, plain_gas, plain_ports);
    CHECK(traced.halt == plain.halt && traced.pc == plain.pc && traced.where == plain.where);
    CHECK(gas == plain_gas && memory.cells == plain_memory.cells && ports.sum == plain_ports.sum);
}

void check_call(const oisc::Image& image) {
    contract::Function function;
    function.image = image;
    function.cells = static_cast<std::int64_t>(image.cells.size()) + kCells;
    function.collections = {"notes", "students"};
    const auto action =
        base::Json::object({{"action", "f"}, {"student", base::Json::object({{"id", "S001"}})}});
    const std::vector<std::string> roles{"admin"};
    const contract::Call arguments{&action, {}, roles, {3}, {1'700'000'000}, kGas};
    const Records before;
    const auto outcome = contract::call(function, arguments, before);
    CHECK(outcome.gas >= 0 && outcome.gas <= kGas);
    CHECK(outcome.status != Status::out_of_gas || outcome.gas == kGas);
    CHECK((outcome.status == Status::refused) || outcome.message.empty());
    CHECK(outcome.message.size() <= 256);
    CHECK(outcome.status == Status::applied || (outcome.diff.empty() && outcome.events.empty()));
    CHECK((outcome.status == Status::trapped) == !outcome.trap.empty());
    CHECK(outcome.events.size() <= 64);
    for (const auto& [key, text] : outcome.diff) {
        CHECK(std::ranges::find(function.collections, key.collection) !=
              function.collections.end());
        CHECK(!key.key.empty() && key.key.size() <= 128 && base::is_utf8(key.key));
        if (!text) continue;
        const auto json = base::parse_json(*text);
        CHECK(json && base::write_json(*json) == *text);
    }
    const auto again = contract::call(function, arguments, before);
    CHECK(again.status == outcome.status && again.gas == outcome.gas && again.pc == outcome.pc);
    CHECK(again.message == outcome.message && again.events == outcome.events);
    CHECK(again.diff == outcome.diff && again.trap == outcome.trap);
}

}  // namespace

FUZZ(input) {
    auto image = oisc::decode(input);
    if (image) {
        CHECK(oisc::encode(*image) == input);
    } else {
        const auto assembly = lang::assemble(input);
        if (!assembly) return;
        image = oisc::decode(oisc::encode(assembly->image));
        if (!image) return;
        CHECK(*image == assembly->image);
    }
    if (image->cells.size() > 8'192) return;  // valid, but too slow for many runs
    check_call(*image);
    compare_interpreters(*image);
}
