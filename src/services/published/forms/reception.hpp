// SPDX-License-Identifier: Apache-2.0
// Shows forms to strangers, and hands their valid entries to the inbox.  It reads no record, and
// does not use the read model.
#pragma once
#include <cstdint>
#include <expected>
#include <functional>
#include <memory>

#include "api/request.hpp"
#include "engine/view.hpp"
#include "inbox/inbox.hpp"
#include "published/forms/entry_limits.hpp"
#include "published/forms/offered_form.hpp"
#include "published/forms/receipts.hpp"
#include "published/forms/upload_slots.hpp"

namespace published {

/// Any thread may call it, and no function waits.
class Reception {
  public:
    using Respond = std::function<void(api::Response)>;

    /// `rate` is --api-rate.  The inbox may be null, and otherwise must outlive this.
    Reception(inbox::Inbox* entries, std::int64_t rate) : inbox_{entries}, limits_{rate} {}

    /// Requires: the form is switched on.
    [[nodiscard]] api::Response show(const OfferedForm& offered, const api::Request& request,
                                     const engine::View& node) const;
    /// Answers with a FormPreview of openapi/schemas.json.
    static api::Response preview(const OfferedForm& offered, const api::Request& request,
                                 const engine::View& node);
    /// Decides whether the node reads a large body, and returns its slot.  `offered` is as below.
    std::expected<std::shared_ptr<void>, api::Response> admit_upload(
        const std::shared_ptr<const OfferedForm>& offered, const api::Request& request,
        std::uint64_t bytes);
    /// `offered` is null unless a form is switched on at this address.  Calls `respond`, possibly
    /// later and on the thread of the inbox.
    void receive(const std::shared_ptr<const OfferedForm>& offered, const api::Request& request,
                 const engine::View& node, const Respond& respond);

  private:
    inbox::Inbox* inbox_;
    EntryLimits limits_;
    std::shared_ptr<UploadSlots> uploads_ = std::make_shared<UploadSlots>();
    std::shared_ptr<Receipts> receipts_ = std::make_shared<Receipts>();
};

}  // namespace published
