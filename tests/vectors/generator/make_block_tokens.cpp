// SPDX-License-Identifier: Apache-2.0
#include <functional>

#include "base/hash.hpp"
#include "base/work.hpp"
#include "network.hpp"
#include "token_vectors.hpp"

namespace vectors {

using jose::Typ;

namespace {

void add_votes(VectorFiles& out) {
    const auto id = Network{}.id();
    const ledger::Checkpoint zero{{0}, id};
    const auto valid =
        json(ledger::vote_payload(id, zero, {{4}, {base::sha256("4")}}, base::sha256("f")));
    // Null removes a member of source or target.
    const auto changed = [&](std::string_view member, std::string_view inner, Json value) {
        auto vote = valid;
        if (inner.empty()) {
            vote.set(std::string{member}, std::move(value));
        } else {
            auto point = *vote.find(member);
            if (value.is_null())
                point.erase(inner);
            else
                point.set(std::string{inner}, std::move(value));
            vote.set(std::string{member}, point);
        }
        return vote;
    };
    auto no_source = valid;
    no_source.erase("source");
    struct Case {
        const char* name;
        Json payload;
        Rule rule;
    };
    for (const auto& [name, payload, rule] : std::vector<Case>{
             {"a vote", valid, kValid},
             {"vote: no source", no_source, "2.05"},
             {"vote: iat", changed("iat", "", 1), "2.05"},
             {"vote: aud a number", changed("aud", "", 1), "2.06"},
             {"vote: source a height", changed("source", "", 0), "2.06"},
             {"vote: an unknown member of source", changed("source", "iat", 0), "2.06"},
             {"vote: no finality", changed("target", "finality", Json{}), "2.06"},
             {"vote: finality too short", changed("target", "finality", "00"), "2.06"},
             {"vote: finality in the source", changed("source", "finality", zero.id.hex()), "2.06"},
             {"vote: height below 0", changed("source", "height", -1), "2.06"},
             {"vote: height a string", changed("target", "height", "4"), "2.06"},
             {"vote: id too short", changed("target", "id", "00"), "2.06"},
             {"vote: target at the height of its source", changed("target", "height", 0), "2.06"},
             {"vote: target below its source", changed("source", "height", 5), "2.06"}})
        add_token(out, name, rule, {"vote+jwt", sign(Typ::vote, base::write_json(payload))});
    const auto text = base::write_json(valid);
    add_token(out, "vote: a space", "2.06", {"vote+jwt", sign(Typ::vote, ' ' + text)});
    add_token(out, "vote: an escaped character", "2.06",
              {"vote+jwt", sign(Typ::vote, R"({"\u0061ud)" + text.substr(5))});
    add_token(out, "vote: another order in the header", "2.06",
              {"vote+jwt", sign_with_header(R"({"typ":"vote+jwt","alg":"RS256","kid":")" +
                                                wallet_id("founder") + "\"}",
                                            text)});
    add_token(out, "vote: an invalid signature", "2.09",
              {"vote+jwt", with_wrong_signature(sign(Typ::vote, base::write_json(valid)))});
    add_token(out, "vote: a transaction", "2.04", {"vote+jwt", sign(Typ::transaction, "{}")});
}

void add_blocks(VectorFiles& out) {
    const Network net;
    auto header = net.tip()->header();
    header.height = {1};
    header.prev = net.tip()->id();
    header.network.reset();
    header.nonce = "AAAAAAAAAAAA";
    const auto text = chain::payload(header);
    const auto prev = header.prev.hex();
    auto capitals = prev;
    for (auto& c : capitals) c = static_cast<char>(c >= 'a' ? c - 32 : c);
    const auto replaced = [&](std::string_view from, std::string_view to) {
        auto changed = text;
        return changed.replace(changed.find(from), from.size(), to);  // throws without it
    };
    const auto changed = [&](const std::function<void(chain::Header&)>& change) {
        auto other = header;
        change(other);
        return chain::payload(other);
    };
    struct Case {
        const char* name;
        std::string payload;
        Rule rule;
    };
    for (const auto& [name, payload, rule] : std::vector<Case>{
             {"a block, nonce of 12", text, kValid},
             {"block: nonce of 64", changed([](auto& h) { h.nonce.assign(64, '_'); }), kValid},
             {"block: the largest difficulty",
              changed([](auto& h) { h.difficulty = base::kJsonIntegerMax; }), kValid},
             {"block: a segment", changed([](auto& h) { h.segment = {base::sha256("s")}; }),
              kValid},
             {"block: nonce of 11", changed([](auto& h) { h.nonce.assign(11, 'A'); }), "3.02"},
             {"block: nonce of 65", changed([](auto& h) { h.nonce.assign(65, 'A'); }), "3.02"},
             {"block: a character of base64 in the nonce",
              changed([](auto& h) { h.nonce = "AAAAAAAAAAA+"; }), "3.02"},
             {"block: difficulty 0", changed([](auto& h) { h.difficulty = 0; }), "3.02"},
             {"block: the largest work", changed([](auto& h) { h.work = ~base::uint128{0}; }),
              kValid},
             {"block: work of 31 digits", replaced(R"("work":"0)", R"("work":")"), "3.02"},
             {"block: work in upper case",
              replaced(base::work_text(header.work), "000000000000000000000000000000FF"), "3.02"},
             {"block: work a number",
              replaced('"' + base::work_text(header.work) + '"', std::to_string(256)), "3.02"},
             {"block: no work", replaced(R"("work":")" + base::work_text(header.work) + "\",", ""),
              "3.02"},
             {"block: height below 0", changed([](auto& h) { h.height = {-1}; }), "3.02"},
             {"block: network above height 0", changed([](auto& h) { h.network = Json::object(); }),
              "3.02"},
             {"block: a space", replaced("{", "{ "), "3.02"},
             {"block: a space at the end", text + ' ', "3.02"},
             {"block: no height", replaced(R"({"height":1,)", "{"), "3.02"},
             {"block: height after the nonce",
              replaced(R"({"height":1,)", "{").substr(0, text.size() - 12) + R"(,"height":1})",
              "3.02"},
             {"block: an unknown member", replaced(R"("nonce")", R"("more":1,"nonce")"), "3.02"},
             {"block: an unknown member of entries",
              replaced(R"("count":0)", R"("also":0,"count":0)"), "3.02"},
             {"block: count below 0", changed([](auto& h) { h.entries_count = -1; }), "3.02"},
             {"block: no iat", replaced(R"("iat":)" + std::to_string(kStart) + ',', ""), "3.02"},
             {"block: a hash in upper case",
              replaced(R"("prev_hash":")" + prev, R"("prev_hash":")" + capitals), "3.02"},
             {"block: difficulty 2^53",
              replaced(R"("difficulty":256)", R"("difficulty":9007199254740992)"), "1.05"},
             {"block: nonce twice", replaced(R"("nonce")", R"("nonce":"AAAAAAAAAAAA","nonce")"),
              "1.08"},
             {"block: not an object", "[]", "3.02"}})
        add_token(out, name, rule, {"block+jwt", sign(Typ::block, payload)});
    add_token(out, "block: another order in the header", "3.02",
              {"block+jwt", sign_with_header(R"({"typ":"block+jwt","alg":"RS256","kid":")" +
                                                 wallet_id("founder") + "\"}",
                                             text)});
    add_token(out, "block: more than 16,384 bytes", "2.01",
              {"block+jwt", sign(Typ::block, text + std::string(12'000, ' '))});
    add_token(out, "block: an invalid signature", "3.11",
              {"block+jwt", with_wrong_signature(sign(Typ::block, text))});
    add_token(out, "block: a vote", "2.04",
              {"block+jwt", sign(Typ::vote, ledger::vote_payload({}, {}, {{4}, {}}, {}))});
}

}  // namespace

void add_block_tokens(VectorFiles& out) {
    add_votes(out);
    add_blocks(out);
}

}  // namespace vectors
