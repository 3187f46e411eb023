// SPDX-License-Identifier: Apache-2.0
#include "node/serving/acceptance_file.hpp"

#include <system_error>
#include <utility>

#include "base/loose_json.hpp"
#include "base/no_space.hpp"
#include "os/whole_file.hpp"
#include "store/small_file.hpp"

namespace node {

using base::Json;

AcceptanceFile::AcceptanceFile(const std::string& home, const logging::Logger& log)
    : path_{home + private_data::kAcceptancePath}, log_{log} {}

void AcceptanceFile::warn(const std::string& problem) const {
    log_.write("api", "The node cannot use acceptances.json: " + problem, Json::object(),
               logging::Level::warning);
}

const Json& AcceptanceFile::load() const {
    if (!decisions_.is_null()) return decisions_;
    decisions_ = Json::object();
    try {
        auto saved = base::parse_json(
            os::read_file(path_, private_data::kAcceptanceBytesMax).value_or("{}"));
        if (saved && saved->members() != nullptr)
            decisions_ = std::move(*saved);
        else
            warn("it is damaged. A manager must decide about the reading rights again, and switch "
                 "published views on.");
    } catch (const std::system_error& error) {
        warn(error.what());
    }
    return decisions_;
}

std::optional<private_data::Acceptance> AcceptanceFile::find(const std::string& contract) const {
    const std::scoped_lock lock{mutex_};
    return read(contract);
}

bool AcceptanceFile::save(const std::string& contract, const private_data::Acceptance& acceptance) {
    const std::scoped_lock lock{mutex_};
    return write(contract, acceptance);
}

bool AcceptanceFile::replace(const std::string& contract, const private_data::Acceptance& expected,
                             const private_data::Acceptance& acceptance) {
    const std::scoped_lock lock{mutex_};
    return read(contract) == expected && write(contract, acceptance);
}

std::optional<private_data::Acceptance> AcceptanceFile::read(const std::string& contract) const {
    const Json* item = load().find(contract);
    if (item == nullptr) return std::nullopt;
    return private_data::Acceptance{base::loose::text_or_empty(*item, "token"),
                                    base::loose::text_or_empty(*item, "manager"),
                                    base::loose::member_or_null(*item, "accepted") == Json{true},
                                    base::loose::member_or_null(*item, "renewable") == Json{true}};
}

bool AcceptanceFile::write(const std::string& contract,
                           const private_data::Acceptance& acceptance) {
    auto item = Json::object({{"accepted", acceptance.is_accepted},
                              {"manager", acceptance.manager},
                              {"token", acceptance.token}});
    if (acceptance.is_renewable) item.set("renewable", true);
    auto decisions = load();
    decisions.set(contract, std::move(item));
    try {
        store::write_small_file(path_, base::write_json(decisions));
    } catch (const std::system_error& error) {
        if (base::is_no_space(error)) throw;
        warn(error.what());
        return false;
    }
    decisions_ = std::move(decisions);
    ++changes_;
    return true;
}

std::shared_ptr<const engine::View> add_acceptances(engine::View view,
                                                    std::shared_ptr<AcceptanceFile> file) {
    view.acceptances = std::move(file);
    return std::make_shared<const engine::View>(std::move(view));
}

}  // namespace node
