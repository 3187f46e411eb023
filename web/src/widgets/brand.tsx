// SPDX-License-Identifier: Apache-2.0
import type {VNode} from "preact";
import {welcome} from "../state/network";

/** The page of `jotchain setup` has no network yet. */
export const Brand = (): VNode => (
  <a class="brand" href="#home">
    <i class="mark" aria-hidden="true" />
    {welcome.value?.name ?? "jotchain"}
  </a>
);
