// SPDX-License-Identifier: Apache-2.0
// Organisations (protocol version 2).
//
// The admins decide which organisations exist and which roles each may give.  Everything about its
// staff is decided by its managers.  So a majority of competitors cannot act in its name.
//
// There is one exception.  If all managers have lost their keys, the admins appoint a new one.  A
// majority could use that to read the organisation's private values.  So each wallet lists the
// appointments on which its rights rest, and nodes give it no such value until these are confirmed.
// From version 3 on, the appointee also has to wait, and any manager can cancel the appointment.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/state.hpp"

namespace ledger {

inline constexpr std::size_t kOrganisationsMax = 256;
// Limits of one organisation.
inline constexpr std::int64_t kStaffMax = 10'000;  // with revoked wallets
inline constexpr std::size_t kManagersMax = 16;
inline constexpr std::size_t kAppointmentsMax = 16;
inline constexpr std::size_t kConfirmingNodesMax = 64;  // of one appointment
/// From version 3 on, an appointee waits this long, unless a manager confirms the appointment.
inline constexpr std::int64_t kAppointmentWaitSeconds = std::int64_t{7} * 24 * 60 * 60;

/// The admins have appointed a manager from outside.
struct Appointment {
    /// The appointee has not taken office yet.
    struct Waiting {
        /// The admins can replace the key of a wallet that is not staff.  So only this key may
        /// accept, or they could take the place of someone whom a manager has confirmed.
        base::KeyId key;
        base::Time not_before;
    };
    base::WalletId manager;
    bool is_confirmed = false;               // by a manager, for all nodes
    std::vector<base::WalletId> nodes = {};  // sorted; each has confirmed it for itself
    std::optional<Waiting> waiting = {};
    bool is_cancelled = false;

    void cancel() {
        waiting.reset();
        is_cancelled = true;
    }
};
/// Returns the appointment as the record of its organisation has it.
base::Json to_json(const Appointment& appointment);

/// The record roles/organisation.ID.
struct Organisation {
    std::string id;
    std::string name;
    std::vector<base::WalletId> managers = {};   // sorted; none of them is revoked
    std::vector<std::string> roles = {};         // that it may give, sorted
    std::int64_t staff = 0;                      // the number of its wallets
    std::vector<Appointment> appointments = {};  // their numbers begin with 1
    std::optional<std::int64_t> suspended = {};  // height of the block
    bool has_left = false;                       // from version 3 on; only while it is suspended

    /// Returns the number of the appointment that waits for this key.
    [[nodiscard]] std::optional<std::int64_t> find_waiting(const base::KeyId& key) const;
    /// Requires: there is an appointment with this number.
    Appointment& appointment(std::int64_t number) {
        return appointments.at(static_cast<std::size_t>(number - 1));
    }
};

RecordKey organisation_key(std::string_view id);
std::optional<Organisation> find_organisation(const contract::RecordView& state,
                                              std::string_view id);
void put_organisation(Overlay& changes, const Organisation& organisation);
/// The record roles/organisations: all ids, in the order of their creation.
std::vector<std::string> organisation_ids(const contract::RecordView& state);
void add_organisation_id(Overlay& changes, const std::string& id);

/// Returns true if the admins have ever granted this role to an organisation, or a contract has
/// named it in `powerful_roles`.
bool is_role_of_organisations(const contract::RecordView& state, std::string_view role);
void mark_role_of_organisations(Overlay& changes, std::string_view role);

/// What the signer of a wallet token agrees to become.  If one token served all purposes, the
/// admins could create an organisation with a manager of their own, who then adds the expected one.
enum class Post : std::uint8_t {
    staff,          // staff.add
    first_manager,  // organisation.create
    manager,        // organisation.appoint
};
/// Returns the member `sub` of such a token.
std::string staff_subject(std::string_view organisation, Post post = Post::staff);
/// Returns the `sub` with which a node asks that a key which it holds becomes staff.  The token has
/// this mark, and not the action, so that a manager can neither add it nor leave it out.
std::string held_subject(std::string_view organisation);
/// Returns the `sub` with which a manager agrees that the organisation comes back.  It names the
/// block in which the organisation left, so the token is void after the next departure.
std::string resume_subject(std::string_view organisation, std::int64_t left_at);

/// Returns true for `admin`, `miner` and `witness`.  Only the admins give and take these roles.
bool is_network_role(std::string_view role);

/// Completes a wallet whose record names an organisation.
void read_staff(const contract::RecordView& state, const base::Json& record, Wallet& wallet);

/// Returns true unless the rights of the wallet rest on an appointment that is confirmed neither by
/// a manager nor by the wallet `node`.
bool is_confirmed_for(const base::WalletId& node, const Wallet& wallet);

}  // namespace ledger
