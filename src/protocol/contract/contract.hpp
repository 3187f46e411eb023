// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/id.hpp"
#include "base/json.hpp"
#include "contract/ports.hpp"
#include "contract/schema.hpp"
#include "oisc/image.hpp"

namespace contract {

/// Limits for functions, from the parameters of the network.
struct Limits {
    std::int64_t cells_max = 65'536;
    std::int64_t gas_per_tx_max = 1'000'000;
    std::int64_t protocol_version = INT64_MAX;
};

/// A function of a contract, from the valid payload of a `function+jwt` token.
struct Function {
    std::string name;
    std::int64_t version = 1;
    Schema params;
    oisc::Image image;
    const PortList* ports = &latest_port_list();  // the list that the image names
    std::int64_t cells = 100;                     // size of the memory
    std::int64_t gas_max = 0;
    std::vector<std::string> collections;  // sorted; the program can access only these
    std::vector<std::string> roles;  // sorted; a caller needs one of them, or none if this is empty
    // These follow from the contracts that own the collections.  Both lists are sorted.
    std::vector<std::string> read_only = {};
    std::vector<std::string> hidden = {};
};

/// Parses the payload of a `function+jwt` token, which has exactly these members: name, version,
/// params, image, cells, gas_max, collections, roles, iat and optionally source.  Refuses it with
/// payload_members, payload_value, bad_schema, bad_image, bad_budget, or reserved_name if it
/// declares a collection of the protocol.
base::RuleResult<Function> parse_function(const base::Json& payload, const Limits& limits);

/// Returns nullopt if a wallet with these roles may call the function.  Otherwise returns the
/// detail for the refusal: the name of the function and the roles of which the caller needs one.
std::optional<std::string> missing_role(const Function& function,
                                        std::span<const std::string> roles);

/// Return true if the protocol uses or reserves the name.  Contracts cannot declare such a
/// collection or action.
bool is_protocol_collection(std::string_view name);
bool is_reserved_action(std::string_view name);
/// Returns true if the text matches [a-z][a-z0-9_]{0,63}.
bool is_name(std::string_view name);

/// Checks the members of an action {"action": NAME, …} against the schema of the function.  Refuses
/// them with `bad_arguments` and a JSON pointer to the first member that does not match.
base::RuleResult<void> check_arguments(const Function& function, const base::Json& action);

struct RecordKey {
    std::string collection;
    std::string key;
    auto operator<=>(const RecordKey&) const = default;
};

/// Read access to the records of a state.
class RecordView {
  public:
    virtual ~RecordView() = default;
    /// Returns the canonical JSON of the record (RFC 8785), or nullopt if it does not exist.  The
    /// text stays valid until the view changes.
    [[nodiscard]] virtual std::optional<std::string_view> get(const RecordKey& key) const = 0;
};

/// The new texts of changed records, and nullopt for deleted ones.
using RecordDiff = std::map<RecordKey, std::optional<std::string>>;

inline constexpr std::size_t kErasedMembersMax = 256;
inline constexpr std::size_t kErasedMemberBytesMax = 64;

/// A use of the port ERASE: the record gives up the earlier private values of these members.
struct Erasure {
    RecordKey record;
    std::string owner;  // a name, or empty
    std::vector<std::string> members;
    bool operator==(const Erasure&) const = default;
};

struct Event {
    int action = 0;  // index within its transaction
    std::string text;
    base::Json data;
    bool operator==(const Event&) const = default;
};

/// How an action ended.  Receipts contain these numbers (SPEC 4).
enum class Status { applied = 0, refused = 1, out_of_gas = 2, trapped = 3 };

/// The action and the roles must outlive the call.
struct Call {
    const base::Json* action = nullptr;  // has passed check_arguments()
    base::WalletId caller;
    std::span<const std::string> roles;         // of the caller
    base::Height height;                        // of the block that is executed
    base::Time time;                            // `iat` of this block
    std::int64_t gas = 0;                       // limit
    std::int64_t record_bytes_max = 16 * 1024;  // of the text of a record that the program writes
    std::string_view organisation = {};         // of the caller; empty if it has none
    bool is_key_held = false;                   // a node has signed for the caller
};

struct CallResult {
    Status status = Status::applied;
    std::int64_t gas = 0;  // charged: all of Call::gas if the call ran out of gas
    std::int64_t pc = 0;   // address of the instruction that failed
    std::string message;   // the contract's reason for a refusal, at most 256 bytes
    std::string trap;      // the cause of a trap, for people; receipts do not contain it
    std::vector<Event> events;
    RecordDiff diff;  // empty unless the status is `applied`
    /// The program has read the height or the time, so its result may differ in another block.
    bool has_read_block = false;
    std::vector<Erasure> erasures = {};  // empty unless the status is `applied`
};

/// Runs the program of a function.  The result depends only on the arguments, so it is the same on
/// all nodes.
CallResult call(const Function& function, const Call& call, const RecordView& records);

}  // namespace contract
