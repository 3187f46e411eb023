// SPDX-License-Identifier: Apache-2.0
// jotchain-bench measures the operations of the ledger.  Next to each, it measures the least work
// that the operation cannot do without.  scripts/bench prints the ratios.  Only these are
// comparable between machines.
#define OPENSSL_SUPPRESS_DEPRECATED  // for SHA256_Transform
#include <benchmark/benchmark.h>
#include <openssl/bn.h>
#include <openssl/core_names.h>
#include <openssl/evp.h>
#include <openssl/param_build.h>
#include <openssl/sha.h>

#include <array>

#include "base/assert.hpp"
#include "base/base64url.hpp"
#include "bench/chain.hpp"
#include "contract/contract.hpp"
#include "ledger/functions.hpp"
#include "miner/kernel_choice.hpp"
#include "miner/search.hpp"
#include "oisc/machine.hpp"

namespace {

using benchmark::Counter;
using benchmark::DoNotOptimize;
using benchmark::State;

bench::Network& network() {
    static bench::Network network;
    return network;
}

/// A transaction of wallet 1 that is already in the chain.
const std::string& sample_token() {
    static const std::string token = [] {
        const auto entries = network().transactions(1);
        network().add(network().block(entries));
        return entries[0];
    }();
    return token;
}

void rate(State& state, double per_iteration = 1) {
    state.counters["rate"] =
        Counter(static_cast<double>(state.iterations()) * per_iteration, Counter::kIsRate);
}

EVP_PKEY* evp_key(const jose::PublicKey& key) {
    const auto& m = key.modulus();
    BIGNUM* n = BN_bin2bn(reinterpret_cast<const unsigned char*>(m.data()),
                          static_cast<int>(m.size()), nullptr);
    BIGNUM* e = BN_new();
    BN_set_word(e, 65'537);
    OSSL_PARAM_BLD* build = OSSL_PARAM_BLD_new();
    OSSL_PARAM_BLD_push_BN(build, OSSL_PKEY_PARAM_RSA_N, n);
    OSSL_PARAM_BLD_push_BN(build, OSSL_PKEY_PARAM_RSA_E, e);
    OSSL_PARAM* params = OSSL_PARAM_BLD_to_param(build);
    EVP_PKEY* result = nullptr;
    EVP_PKEY_CTX* context = EVP_PKEY_CTX_new_from_name(nullptr, "RSA", nullptr);
    JOT_ASSERT(EVP_PKEY_fromdata_init(context) == 1 &&
               EVP_PKEY_fromdata(context, &result, EVP_PKEY_PUBLIC_KEY, params) == 1);
    EVP_PKEY_CTX_free(context);
    OSSL_PARAM_free(params);
    OSSL_PARAM_BLD_free(build);
    BN_free(n);
    BN_free(e);
    return result;
}

// Parsing a token and verifying its signature.

void token_check(State& state) {
    const auto& token = sample_token();
    const auto& key = network().signer(1).key();
    jose::Verifier verifier;
    for (auto _ : state) {
        const auto jws = jose::parse_jws(token, jose::Typ::transaction);
        JOT_ASSERT(verifier.verify(*jws, key).has_value());
    }
    rate(state);
}
BENCHMARK(token_check);

/// Only the verification by OpenSSL, with a key and a signature that are already decoded.
void token_check_evp(State& state) {
    const auto jws = *jose::parse_jws(sample_token());
    EVP_PKEY* key = evp_key(network().signer(1).key());
    const auto text = jws.signing_input();
    for (auto _ : state) {
        EVP_MD_CTX* context = EVP_MD_CTX_new();
        EVP_DigestVerifyInit(context, nullptr, EVP_sha256(), nullptr, key);
        const int good = EVP_DigestVerify(
            context, reinterpret_cast<const unsigned char*>(jws.signature.data()),
            jws.signature.size(), reinterpret_cast<const unsigned char*>(text.data()), text.size());
        JOT_ASSERT(good == 1);
        EVP_MD_CTX_free(context);
    }
    rate(state);
    EVP_PKEY_free(key);
}
BENCHMARK(token_check_evp);

// Proof of work: attempts per second on one core.

void work_search(State& state) {
    const std::string header(115, 'a');  // both have the lengths of a usual block
    const std::string payload(607, 'b');
    const miner::NonceSearch search{{1, header, payload, std::int64_t{1} << 53U},
                                    miner::kernel_choice().kernel};
    std::uint64_t batch = 0;
    for (auto _ : state) DoNotOptimize(search.run(batch++));
    rate(state, static_cast<double>(search.batch_size()));
}
BENCHMARK(work_search);

void work_openssl_compression(State& state) {
    std::array<unsigned char, 64> chunk{};
    SHA256_CTX midstate;
    SHA256_Init(&midstate);
    for (auto _ : state) {
        SHA256_CTX context = midstate;
        ++chunk[0];
        SHA256_Transform(&context, chunk.data());
        DoNotOptimize(context);
    }
    rate(state);
}
BENCHMARK(work_openssl_compression);

// The contract machine: instructions per second.

struct NoPorts {
    static oisc::PortAnswer in(std::int64_t, std::int64_t&, std::int64_t&) {
        return oisc::PortAnswer::trapped;
    }
    static oisc::PortAnswer out(std::int64_t, std::int64_t, std::int64_t&) {
        return oisc::PortAnswer::trapped;
    }
};

/// A program that counts down to 0.
oisc::Memory<std::int64_t> countdown(std::int64_t rounds) {
    //                       0          3           6              9: one, zero, n, total
    return {{9, 11, -1, 9, 12, 6, 10, 10, 0, 1, 0, rounds, 0}, 9};
}
constexpr std::int64_t kRounds = 100'000;

void machine_steps(State& state) {
    NoPorts ports;
    std::int64_t steps = 0;
    for (auto _ : state) {
        auto memory = countdown(kRounds);
        std::int64_t gas = kRounds * 4;
        JOT_ASSERT(oisc::run(memory, 0, gas, ports).halt == oisc::Halt::done);
        steps = kRounds * 4 - gas;
    }
    rate(state, static_cast<double>(steps));
}
BENCHMARK(machine_steps);

/// The same program in a loop that checks neither gas nor addresses and has no ports.
void machine_steps_bare(State& state) {
    std::int64_t steps = 0;
    for (auto _ : state) {
        auto memory = countdown(kRounds);
        auto* cells = memory.cells.data();
        steps = 0;
        for (std::int64_t pc = 0; pc >= 0; ++steps) {
            const auto b = cells[pc + 1];
            cells[b] -= cells[cells[pc]];
            pc = cells[b] <= 0 ? cells[pc + 2] : pc + 3;
        }
        DoNotOptimize(cells[12]);
    }
    rate(state, static_cast<double>(steps));
}
BENCHMARK(machine_steps_bare);

// Validating a block.

constexpr std::int64_t kEntries = 100;

/// A block whose transactions this node has not seen before.
void apply_block(State& state) {
    const auto entries = network().transactions(kEntries);
    const auto block = network().block(entries);
    for (auto _ : state) {
        ledger::ValidationCache cache;
        JOT_ASSERT(chain::validate_block(network().tip(), block, network().next_time(), cache)
                       .has_value());
    }
    rate(state, static_cast<double>(kEntries));
    network().add(block);  // the next transactions continue with the next `seq`
}
BENCHMARK(apply_block)->Unit(benchmark::kMillisecond);

/// A block whose transactions arrived before.  Their signatures are in the cache.
void apply_block_seen(State& state) {
    const auto entries = network().transactions(kEntries);
    const auto block = network().block(entries);
    ledger::ValidationCache cache;
    for (auto _ : state)
        JOT_ASSERT(chain::validate_block(network().tip(), block, network().next_time(), cache)
                       .has_value());
    rate(state, static_cast<double>(kEntries));
    network().add(block);
}
BENCHMARK(apply_block_seen)->Unit(benchmark::kMillisecond);

// A contract call that checks its arguments, writes a record and emits an event.

void contract_call(State& state) {
    const auto proposal = base::Json::object({{"description", "Increase funding"}, {"id", "P"}});
    const auto action = base::Json::object({{"action", "vote_proposal"}, {"proposal", proposal}});
    ledger::ValidationCache cache;
    const auto& before = network().tip()->state;
    const auto function = ledger::find_function(before, "vote_proposal", cache);
    const base::WalletId caller{network().signer(1).key().id().hash};
    for (auto _ : state) {
        JOT_ASSERT(contract::check_arguments(*function, action).has_value());
        const auto outcome = contract::call(
            *function, {&action, caller, {}, {9}, network().next_time(), 100'000}, before);
        JOT_ASSERT(outcome.status == contract::Status::applied);
    }
    rate(state);
}
BENCHMARK(contract_call);

// Loading the largest possible program, which ends at once.

contract::Function largest_function() {
    contract::Function function;
    function.cells = contract::Limits{}.cells_max;
    function.image.cells.resize(static_cast<std::size_t>(function.cells), 7);
    function.image.cells[2] = -1;  // the first instruction ends the program
    function.image.code = 3;
    return function;
}

void image_load(State& state) {
    const auto function = largest_function();
    const auto action = base::Json::object({{"action", "nothing"}});
    const auto& before = network().tip()->state;
    for (auto _ : state) {
        const auto outcome = contract::call(
            function, {&action, {}, {}, {9}, network().next_time(), 100'000}, before);
        JOT_ASSERT(outcome.status == contract::Status::applied);
    }
    rate(state);
}
BENCHMARK(image_load);

/// Only copies the cells of the program.
void image_copy(State& state) {
    const auto function = largest_function();
    for (auto _ : state) {
        auto cells = function.image.cells;
        DoNotOptimize(cells.data());
    }
    rate(state);
}
BENCHMARK(image_copy);

}  // namespace

BENCHMARK_MAIN();
