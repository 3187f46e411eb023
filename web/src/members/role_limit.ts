// SPDX-License-Identifier: Apache-2.0
import {network} from "../state/network";

/** Returns how many roles a wallet can have in this network. */
export const limitRoles = (): number => (network.value.protocol_version >= 4 ? 320 : 16);
