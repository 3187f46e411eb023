// SPDX-License-Identifier: Apache-2.0
// Sizes, limits and failures of files in the user's language.
import {ApiError, VerificationError, hasStatus} from "jotchain/errors";
import {allowsType, findMediaType} from "jotchain/file_values";
import type {FileLimits} from "jotchain/types";
import {describeError} from "../state/errors";
import {t} from "../texts";
import "../texts/en/files";
import {formatList, formatNumber, showDirections} from "../texts/format";

const UNITS = ["B", "KB", "MB", "GB", "TB"];

export function formatSize(bytes: number): string {
  const power = Math.min(Math.floor(Math.log10(Math.max(bytes, 1)) / 3), UNITS.length - 1);
  const number = (bytes / 1000 ** power).toLocaleString(t.locale, {maximumSignificantDigits: 3});
  return `${number}\u00a0${UNITS[power]}`;
}

function nameType(pattern: string): string {
  const [kind, subtype = ""] = pattern.split("/");
  if (subtype === "*") return new Map(Object.entries(t.files.kinds)).get(kind) ?? pattern;
  return /^[a-z\d]{2,4}$/.test(subtype) ? subtype.toUpperCase() : pattern;
}

const nameTypes = ({types}: FileLimits): string => formatList(types.map(nameType), "disjunction");

export const describeLimits = (limits: FileLimits): string =>
  t.files.limit(formatSize(limits.bytesMax), nameTypes(limits));

/** Returns why the field does not take the file, or "". */
export function findMisfit(file: File, limits: FileLimits): string {
  const name = showDirections(file.name);
  if (!file.size) return t.files.empty(name);
  if (!allowsType(limits, findMediaType(file))) return t.files.wrongType(name, nameTypes(limits));
  if (file.size <= limits.bytesMax) return "";
  const isClose = formatSize(file.size) === formatSize(limits.bytesMax);
  const show = isClose ? (bytes: number): string => `${formatNumber(bytes)}\u00a0B` : formatSize;
  return t.files.tooLarge(name, show(file.size), show(limits.bytesMax));
}

export function describeUploadFailure(error: unknown): string {
  if (error instanceof DOMException) return t.files.unreadable;
  return hasStatus(error, 409, 413, 507) ? t.files.noRoom : describeError(error);
}

export function describeDownloadFailure(error: unknown): string {
  if (error instanceof VerificationError) return t.files.mismatch;
  const code = error instanceof ApiError && error.code;
  if (code === "file_erased") return t.files.erased;
  return code === "file_fetching" || code === "file_unknown"
    ? t.files.notHere
    : describeError(error);
}
