// SPDX-License-Identifier: Apache-2.0
#include "wire/message_stream.hpp"

#include <algorithm>
#include <utility>

#include "wire/swarm.hpp"

namespace wire {

namespace {

constexpr std::size_t kPrefixBytes = 4;
constexpr std::int64_t kUpdateBit = std::int64_t{1} << 31;  // in a prefix
static_assert(window_bytes(kMessageBytesMax) + kUpdateBytes <= kWindowBytes);

void write_prefix(std::string& out, std::int64_t value) {
    for (const int shift : {24, 16, 8, 0}) out += static_cast<char>((value >> shift) & 255);
}

/// Includes the memory that the queue needs to keep a message.
std::int64_t memory_of(const std::string& message) { return std::ssize(message) + 64; }

}  // namespace

void MessageStream::send(std::string message) {
    queued_bytes_ += memory_of(message);
    queue_.push_back(std::move(message));
}

std::string MessageStream::take_output(std::size_t bytes_max) {
    std::string out;
    out.reserve(std::min(bytes_max, static_cast<std::size_t>(queued_bytes_)));
    while (out.size() + 2 * kPrefixBytes < bytes_max) {
        if (sent_of_first_ == 0) {
            if (std::exchange(is_update_due_, false)) {
                write_prefix(out, kUpdateBit + released_);
                receive_window_ += std::exchange(released_, 0);
            }
            if (queue_.empty() || window_bytes(queue_.front().size()) > send_window_) break;
            send_window_ -= window_bytes(queue_.front().size());
            write_prefix(out, std::ssize(queue_.front()));
        }
        const auto part =
            std::string_view{queue_.front()}.substr(sent_of_first_, bytes_max - out.size());
        out += part;
        sent_of_first_ += part.size();
        if (sent_of_first_ < queue_.front().size()) break;
        queued_bytes_ -= memory_of(queue_.front());
        queue_.pop_front();
        sent_of_first_ = 0;
    }
    return out;
}

base::Result<std::vector<std::string>> MessageStream::receive(std::string_view bytes) {
    std::vector<std::string> messages;
    while (!bytes.empty()) {
        const auto wanted = incoming_length_ == 0 ? kPrefixBytes : incoming_length_;
        const auto part = bytes.substr(0, wanted - incoming_.size());
        incoming_ += part;
        bytes.remove_prefix(part.size());
        if (incoming_.size() < wanted) break;
        if (std::exchange(incoming_length_, 0) > 0)
            messages.push_back(std::exchange(incoming_, {}));
        else if (!read_prefix())
            return base::Fault::bad_message;
    }
    return messages;
}

bool MessageStream::read_prefix() {
    std::int64_t value = 0;
    for (const char byte : incoming_) value = value * 256 + static_cast<unsigned char>(byte);
    incoming_.clear();
    if (value >= kUpdateBit) {
        send_window_ += value - kUpdateBit;
        return send_window_ <= kWindowBytes;
    }
    incoming_length_ = static_cast<std::size_t>(value);
    receive_window_ -= window_bytes(incoming_length_);
    if (incoming_length_ == 0 || incoming_length_ > kMessageBytesMax || receive_window_ < 0)
        return false;
    incoming_.reserve(incoming_length_);
    return true;
}

std::int64_t MessageStream::unhandled_bytes() const {
    const auto outstanding = incoming_length_ == 0 ? 0 : incoming_length_ - incoming_.size();
    return kWindowBytes - receive_window_ - released_ - static_cast<std::int64_t>(outstanding);
}

void MessageStream::release(std::size_t message_bytes) {
    released_ += window_bytes(message_bytes);
    if (released_ >= kUpdateBytes) is_update_due_ = true;
}

}  // namespace wire
