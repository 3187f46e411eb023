// SPDX-License-Identifier: Apache-2.0
// The logo on the documents of the user's office.
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {LogoField} from "../certificates/site";
import {LOGOS} from "../state/documents";
import {useQuery} from "../state/query";
import {t} from "../texts";
import {Button} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {Sheet} from "../widgets/sheet";
import {ownOffice} from "./office_records";
import {readLogo, saveLogo} from "./store";

function LogoSheet(): VNode {
  const {data: stored = ""} = useQuery([LOGOS], (signal) => readLogo(ownOffice(), signal));
  const [logo, setLogo] = useState<string>();
  return (
    <Sheet
      title={t.documents.setLogo}
      action={t.common.save}
      isBlocked={logo === undefined}
      onSubmit={() => saveLogo(logo!)}
    >
      <LogoField texts={t.documents} logo={logo ?? stored} onChange={setLogo} />
    </Sheet>
  );
}

export const LogoButton = (): VNode => (
  <Button onClick={() => showDialog(<LogoSheet />)}>{t.documents.setLogo}</Button>
);
