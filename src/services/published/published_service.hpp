// SPDX-License-Identifier: Apache-2.0
// Shows published views and forms to anybody.  extract.hpp explains why nothing else can show.
#pragma once
#include <cstdint>
#include <expected>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "api/request.hpp"
#include "api/service_requests.hpp"
#include "api/services/published_endpoints.hpp"
#include "base/latest.hpp"
#include "engine/view.hpp"
#include "inbox/inbox.hpp"
#include "log/logger.hpp"
#include "os/worker.hpp"
#include "read_model/read_model.hpp"

namespace published {

class Availability;
class Catalog;
class ExtractCache;
class Reception;
struct OfferedForm;

/// Its thread drops old extracts and finds unavailable views, even if nobody asks for one.  Any
/// thread may call it.
class PublishedService {
  public:
    using Respond = std::function<void(api::Response)>;
    using SendPicture = std::function<void(const api::Picture&)>;

    /// The pointers may be null.  All arguments must outlive the service and its queries.
    /// `rate` is --api-rate.
    PublishedService(read_model::ReadModel* lists, inbox::Inbox* entries, std::int64_t rate,
                     const base::Latest<engine::View>& view, const logging::Logger& log);

    /// Calls one of the two functions, possibly later and on a thread of the read model.
    void answer(api::PublishedRequest what, const api::Request& request, const Respond& respond,
                const SendPicture& send_picture);
    /// Decides from the header whether the node reads a form with files.  Keep the result until the
    /// request is answered.
    std::expected<std::shared_ptr<void>, api::Response> admit_upload(const api::Request& request,
                                                                     std::uint64_t bytes);
    /// Returns the paths of the views that are switched on, but that visitors do not get.
    [[nodiscard]] std::vector<std::string> list_unavailable() const;
    void stop() { worker_.stop(); }

  private:
    /// Calls `next` when the switches have followed the new versions of contracts.
    void begin_renewal(const std::string& client, const std::function<void()>& next);
    void dispatch(api::PublishedRequest what, const api::Request& request, const Respond& respond,
                  const SendPicture& send_picture);
    /// `send_picture` is empty unless the visitor asks for one.
    void show(const api::Request& request, const Respond& respond, const SendPicture& send_picture);
    void preview(const api::Request& request, const Respond& respond);
    /// Returns null unless a form is switched on at the address of the request.
    std::shared_ptr<const OfferedForm> find_open_form(const api::Request& request,
                                                      const engine::View& node);
    void submit(const api::Request& request, const Respond& respond);
    void change(const api::Request& request, const Respond& respond);

    read_model::ReadModel* lists_;
    std::shared_ptr<Catalog> catalog_;
    std::shared_ptr<Reception> reception_;
    const base::Latest<engine::View>& view_;
    const logging::Logger& log_;
    std::shared_ptr<ExtractCache> extracts_;
    std::shared_ptr<Availability> availability_;
    os::Worker worker_;
};

}  // namespace published
