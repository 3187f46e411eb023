// SPDX-License-Identifier: Apache-2.0
// Private values, in the format of RFC 9901 (Selective Disclosure for JWTs) for array elements.
//
//     on the ledger   [{"...":"DIGEST"}], or [] if there is no value
//     disclosure      base64url(["SALT",VALUE])
//     digest          base64url(SHA-256(text of the disclosure))
#pragma once
#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/hash.hpp"
#include "base/json.hpp"
#include "contract/schema.hpp"

namespace contract {

inline constexpr std::size_t kDisclosureBytesMax = 16 * 1024;
inline constexpr std::size_t kSaltBytes = 16;
inline constexpr std::size_t kDigestLength = 43;

/// The argument that restricts the private values of a call to the organisation of its sender.  It
/// lists further organisations that may read them.  See ledger::organisations_of_values.
inline constexpr const char* kReadersArgument = "@readers";
inline constexpr std::int64_t kFurtherReadersMax = 8;
/// Returns true if the schema of a function has this argument.
bool has_readers_argument(const base::Json& schema);

struct Disclosure {
    std::string text;
    std::string digest;
    base::Json value;
};

/// Requires: `salt` has kSaltBytes random bytes that were never used before.
Disclosure make_disclosure(std::string_view salt, base::Json value);
/// Refuses with `bad_disclosure`, including when the salt is short or the value has a member `...`
/// or `_sd`.  The detail never contains a part of the text.
base::RuleResult<Disclosure> parse_disclosure(std::string_view text);
/// Does the same, but computes no digest.
base::RuleResult<base::Json> parse_disclosed_value(std::string_view text);
std::string digest_of(std::string_view disclosure);

/// Returns the strings of all objects `{"...":STRING}` in canonical JSON, in the order of the text
/// and as they are written there.
std::vector<std::string_view> find_digests(std::string_view canonical_json);
/// Returns the digest if the value is `[{"...":DIGEST}]`, and null otherwise.
const std::string* digest_in(const base::Json& value);
/// Returns `[{"...":DIGEST}]`.
base::Json sealed_value(std::string digest);

/// `TOKEN~DISCLOSURE~…~`, or a token alone.
struct SdJwt {
    std::string token;
    std::vector<Disclosure> disclosures;
};
/// Does not look at the token.  Refuses with `bad_disclosure`, including when one occurs twice.
base::RuleResult<SdJwt> parse_sd_jwt(std::string_view text);
/// Returns the token alone if there are no disclosures.
std::string write_sd_jwt(const SdJwt& sd_jwt);

/// Returns the schema of a private value on the ledger.  Its `description` is `private ` followed
/// by the schema of the value itself.
base::Json private_schema(const base::Json& value_schema);
/// Returns the schema of the value itself, or nullopt if `schema` is not that of a private value.
std::optional<base::Json> plain_schema(const base::Json& schema);

/// Parsed schemas of plain values, by their descriptions.  A caller with many rows keeps them.
using PlainSchemas = std::map<std::string, base::RuleResult<Schema>, std::less<>>;

/// Replaces each private value in `arguments` by its digest, and appends the disclosures.  A value
/// that already is `[{"...":DIGEST}]` or `[]` remains.  Refuses with `bad_arguments` if a private
/// value is neither null nor fits its schema.  Does not check the other values.  Adds an empty
/// kReadersArgument if it is missing and the schema has it.
base::RuleResult<base::Json> seal(const base::Json& schema, base::Json arguments,
                                  const std::function<std::string(std::size_t)>& random_bytes,
                                  std::vector<Disclosure>& disclosures,
                                  PlainSchemas* known = nullptr);
/// Checks the disclosures whose digests are private arguments, as `seal` does.  Returns their
/// digests.
base::RuleResult<std::vector<std::string>> check_disclosures(
    const base::Json& schema, base::Json arguments, std::span<const Disclosure> disclosures,
    PlainSchemas* known = nullptr);

/// Replaces each `[{"...":DIGEST}]` for which `open` returns a value by this value.
base::Json reveal(const base::Json& value,
                  const std::function<std::optional<base::Json>(const std::string& digest)>& open);

}  // namespace contract
