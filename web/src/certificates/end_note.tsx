// SPDX-License-Identifier: Apache-2.0
import type {CertifiedContent} from "jotchain/types";
import type {VNode} from "preact";
import {describePermanence} from "../registers/audience";
import {t} from "../texts";
import {formatNumber} from "../texts/format";
import {formatDateIn} from "../texts/locale_spelling";
import {Note} from "../ui/basics";

/** Warns the issuer of these certificates that the last days which she states become public. */
export function EndNote({contents}: {contents: CertifiedContent[]}): VNode {
  const words = t.certified.end;
  const days = contents.filter(({statedEnd}) => statedEnd === "ahead");
  const endless = contents.filter(({statedEnd}) => statedEnd === "none").length;
  const title =
    days.length === 1
      ? words.oneIsPublic(formatDateIn(t.locale, days[0].expires!))
      : words.isPublic;
  return (
    <>
      {days.length > 0 && (
        <Note kind="warn" title={title}>
          {describePermanence()}
        </Note>
      )}
      {endless > 0 && <Note kind="warn" title={words.empty(formatNumber(endless))} />}
    </>
  );
}
