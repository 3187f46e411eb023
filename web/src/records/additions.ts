// SPDX-License-Identifier: Apache-2.0
import type {ComponentChildren as Children} from "preact";

/** What the template faculty adds to the page of a record. */
export type RecordAdditions = {
  /** The columns, linked tables and actions that the page leaves out. */
  omitted?: string[];
  buttons?: Children;
  notes?: Children;
};
