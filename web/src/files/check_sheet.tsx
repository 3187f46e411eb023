// SPDX-License-Identifier: Apache-2.0
// Tells whether a file of the user is the attached one.  The hash in a record is only the sender's
// statement, so the attached bytes must have it too.
import {fileDetails} from "jotchain/file_values";
import {NOTARY_FILE_BYTES_MAX, hashFile} from "jotchain/notary_proof";
import type {StoredFile} from "jotchain/types";
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {useQuery} from "../state/query";
import {t} from "../texts";
import "../texts/en/files";
import {showDirections} from "../texts/format";
import {Loading, Note} from "../ui/basics";
import {Field} from "../ui/field";
import {Sheet} from "../widgets/sheet";
import {useContent} from "./content";
import {formatSize} from "./words";

function Verdict({file, chosen}: {file: StoredFile; chosen: File}): VNode {
  const name = showDirections(chosen.name);
  const hasSize = chosen.size === file.size;
  const {data: hasHash, error} = useQuery(
    [],
    async () => hasSize && (await hashFile(chosen)) === fileDetails(file)?.sha256,
  );
  const {bytes, failure} = useContent(file, hasSize && hasHash !== undefined);
  if (hasSize && chosen.size > NOTARY_FILE_BYTES_MAX)
    return <Note kind="warn" title={t.files.tooLarge(name, formatSize(chosen.size), "1 GiB")} />;
  if (error) return <Note kind="bad" title={t.files.unreadable} />;
  if (failure)
    return (
      <Note kind="bad" title={t.files.notCompared}>
        {failure}
      </Note>
    );
  if (hasSize && !bytes) return <Loading />;
  return hasHash ? (
    <Note kind="good" title={t.files.isSame(name)} />
  ) : (
    <Note kind="bad" title={t.files.differs(name)} />
  );
}

export function CheckSheet({file}: {file: StoredFile}): VNode {
  const [{chosen, turn}, setChoice] = useState<{chosen?: File; turn: number}>({turn: 0});
  return (
    <Sheet title={t.files.compare}>
      <Field label={t.files.yourFile} hint={t.files.staysHere}>
        {(control) => (
          <input
            {...control}
            type="file"
            onChange={({currentTarget}) =>
              setChoice({chosen: currentTarget.files?.[0], turn: turn + 1})
            }
          />
        )}
      </Field>
      <div role="status">{chosen && <Verdict key={turn} {...{file, chosen}} />}</div>
    </Sheet>
  );
}
