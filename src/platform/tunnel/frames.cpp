// SPDX-License-Identifier: Apache-2.0
#include "tunnel/frames.hpp"

#include <wslay/wslay.h>

#include <algorithm>
#include <new>
#include <utility>

#include "os/random.hpp"

namespace tunnel {

struct Frames::Impl {
    wslay_event_context_ptr context = nullptr;
    std::string_view input;
    std::string* stream = nullptr;
    std::string output;
    std::string masks;  // random bytes that are not used yet
    bool is_control = false;
    std::int64_t empty_frames = 0;
    /// A text or a close frame has begun.  wslay's own check of an unfinished close frame depends
    /// on how its bytes are cut.
    bool has_ended = false;

    static Impl& of(void* self) { return *static_cast<Impl*>(self); }

    static ssize_t read(wslay_event_context_ptr context, std::uint8_t* to, std::size_t size, int,
                        void* self) noexcept {
        auto& input = of(self).input;
        const auto count = input.copy(reinterpret_cast<char*>(to), size);
        input.remove_prefix(count);
        if (count > 0) return static_cast<ssize_t>(count);
        wslay_event_set_error(context, WSLAY_ERR_WOULDBLOCK);
        return -1;
    }
    static ssize_t write(wslay_event_context_ptr, const std::uint8_t* bytes, std::size_t size, int,
                         void* self) noexcept {
        of(self).output.append(reinterpret_cast<const char*>(bytes), size);
        return static_cast<ssize_t>(size);
    }
    static int make_mask(wslay_event_context_ptr, std::uint8_t* to, std::size_t size,
                         void* self) noexcept {
        auto& masks = of(self).masks;
        if (masks.size() < size) masks = os::random_bytes(64 * size);
        masks.resize(masks.size() -
                     masks.copy(reinterpret_cast<char*>(to), size, masks.size() - size));
        return 0;
    }
    static void begin_frame(wslay_event_context_ptr,
                            const wslay_event_on_frame_recv_start_arg* frame, void* self) noexcept {
        of(self).is_control = wslay_is_ctrl_frame(frame->opcode) != 0;
        if (of(self).is_control || frame->payload_length == 0) ++of(self).empty_frames;
        if (frame->opcode == WSLAY_TEXT_FRAME || frame->opcode == WSLAY_CONNECTION_CLOSE)
            of(self).has_ended = true;
    }
    static void add_part(wslay_event_context_ptr, const wslay_event_on_frame_recv_chunk_arg* part,
                         void* self) noexcept {
        if (!of(self).is_control && !of(self).has_ended)
            of(self).stream->append(reinterpret_cast<const char*>(part->data), part->data_length);
    }
};

Frames::Frames(Side side) : impl_{std::make_unique<Impl>()} {
    const wslay_event_callbacks callbacks{
        Impl::read,     Impl::write, Impl::make_mask, Impl::begin_frame,
        Impl::add_part, nullptr,     nullptr};
    const auto create =
        side == Side::client ? wslay_event_context_client_init : wslay_event_context_server_init;
    if (create(&impl_->context, &callbacks, impl_.get()) != 0) throw std::bad_alloc{};
    wslay_event_config_set_no_buffering(impl_->context, 1);
    wslay_event_config_set_max_recv_msg_length(impl_->context, kMessageBytesMax);
}

Frames::~Frames() { wslay_event_context_free(impl_->context); }

bool Frames::receive(std::string_view bytes, std::string& stream) {
    impl_->input = bytes;
    impl_->stream = &stream;
    const bool has_read = wslay_event_recv(impl_->context) == 0;
    const bool has_answered = wslay_event_send(impl_->context) == 0;
    return has_read && has_answered && !impl_->has_ended && impl_->input.empty() &&
           wslay_event_want_read(impl_->context) != 0;
}

void Frames::send(std::string_view stream) {
    const wslay_event_msg message{
        WSLAY_BINARY_FRAME, reinterpret_cast<const std::uint8_t*>(stream.data()), stream.size()};
    if (wslay_event_queue_msg(impl_->context, &message) != 0 ||
        wslay_event_send(impl_->context) != 0)
        throw std::bad_alloc{};
}

std::string Frames::take_output() { return std::exchange(impl_->output, {}); }

std::int64_t Frames::take_empty_frames() { return std::exchange(impl_->empty_frames, 0); }

std::size_t Frames::count_output() const { return impl_->output.size(); }

}  // namespace tunnel
