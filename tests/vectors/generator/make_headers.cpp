// SPDX-License-Identifier: Apache-2.0
// Block tokens without state.  They can have any height, so three tokens show the end of a lease,
// for which a chain needs more than a megabyte.
#include "network.hpp"

namespace vectors {

namespace {

struct HeaderCase {
    const char* name;
    Rule rule;
    std::int64_t height;
    bool follows_up = true;
    const char* miner = "founder";
    std::int64_t after = 1;  // seconds after the parent
    std::int64_t version = 2;
};

chain::BlockToken sign_header(const chain::Header& header, const char* miner, bool follows_up) {
    return chain::parse_block_token(
               testnet::make_block_token(header, key(miner).id(), signer(miner), true, follows_up))
        .value();
}

chain::Header header_after(const chain::BlockToken& parent, std::int64_t after, bool follows_up) {
    auto header = parent.header;
    header.height = header.height.next();
    header.prev = parent.id;
    header.iat.seconds += after;
    header.work += static_cast<std::uint64_t>(follows_up ? 1 : header.difficulty);
    return header;
}

void add_case(VectorFiles& out, const HeaderCase& one) {
    const ledger::Rules rules{one.version, {}};
    chain::Header header;
    header.height = {one.height - 2};
    header.iat = {kStart};
    header.difficulty = 1'000;
    header.work = 1'000'000;
    const auto first = sign_header(header, "founder", false);
    // With the intended gap, the difficulty stays the same.
    const auto parent =
        sign_header(header_after(first, rules.params.interval_seconds, false), "founder", false);
    const auto last =
        sign_header(header_after(parent, one.after, one.follows_up), one.miner, one.follows_up);
    const auto before = chain::header_parent(chain::header_parent({}, first), parent);
    out.expect(one.name, one.rule,
               rule_of(chain::validate_header(before, last, rules, last.header.iat)));
    out.add(
        "headers.json", one.name, one.rule,
        Json::object({{"params", to_json(rules.params)},
                      {"protocol_version", rules.version},
                      {"tokens", Json::Array{first.jws.token, parent.jws.token, last.jws.token}}}));
}

}  // namespace

void add_stateless_headers(VectorFiles& out) {
    for (const auto& one : std::vector<HeaderCase>{
             {"follow-up block 512", kValid, 512},
             {"follow-up block 1,023", kValid, 1'023},
             {"follow-up block 1,024", "3.23", 1'024},
             {"full block 1,024 of the leader", kValid, 1'024, false},
             {"follow-up block 1,025", kValid, 1'025},
             {"follow-up block 3,072", "3.23", 3'072},
             {"a follow-up block of another miner", "3.23", 1'023, true, "alice"},
             {"block 1,000 with the time of its parent", kValid, 1'000, true, "founder", 0},
             {"block 1,008 with the time of its parent", "3.12", 1'008, true, "founder", 0},
             {"a follow-up block in version 1", "3.22", 1'023, true, "founder", 1, 1}})
        add_case(out, one);
}

}  // namespace vectors
