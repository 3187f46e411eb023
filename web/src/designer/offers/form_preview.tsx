// SPDX-License-Identifier: Apache-2.0
// The questions of a form, in the node's own texts.
import {apiPath} from "jotchain/transport";
import type * as Api from "jotchain/api";
import {Fragment, type JSX} from "preact";
import {useQuery} from "../../state/query";
import {client} from "../../state/session";
import {language, t} from "../../texts";
import {Loaded} from "../../widgets/loaded";
import {type PreviewProps, SwitchOn} from "./preview";

type Field = Api.FormField;
type Form = Api.FormPreview;

const Question = ({field: {label, required, choices, file}}: {field: Field}): JSX.Element => (
  <label class="field">
    <span>
      <bdi>{label}</bdi> {!required && `(${t.outsideForms.optional})`}
    </span>
    {choices.length > 0 ? (
      <select>
        <option>–</option>
        {choices.map((choice) => (
          <option key={choice}>{choice}</option>
        ))}
      </select>
    ) : (
      <input readOnly value={file ? t.outsideForms.file : ""} />
    )}
  </label>
);

function Questions({item, action, form}: PreviewProps & {form: Form}): JSX.Element {
  const words = t.outsideForms;
  const open = form.fields.filter((field) => !field.private).map(({label}) => label);
  return (
    <>
      {item.state !== "on" && (
        <SwitchOn item={item} action={action} version={form.version} title={words.willSend}>
          {words.waits} {open.length > 0 && words.publicColumns(open.join(", "))}
        </SwitchOn>
      )}
      <div class="shared questions">
        <h3 dir="auto">{form.title}</h3>
        {form.office && <p dir="auto">{form.office}</p>}
        <p dir="auto">{form.introduction}</p>
        {form.fields.map((field, at) => (
          <Fragment key={field.name}>
            {field.group !== (form.fields[at - 1]?.group ?? "") &&
              (field.group ? <h4 dir="auto">{field.group}</h4> : <hr />)}
            <Question field={field} />
          </Fragment>
        ))}
        {form.declaration && (
          <label class="tickbox">
            <input type="checkbox" disabled />
            <bdi>{form.declaration}</bdi>
          </label>
        )}
        <p class="under">{form.retention}</p>
      </div>
    </>
  );
}

export function FormPreview({item, action}: PreviewProps): JSX.Element {
  const path = apiPath("published", item.collection, item.view);
  const query = {lang: language.value};
  const preview = useQuery<Form>([], (signal) => client.request(path, {query, signal}), [
    path,
    query,
    item.version,
  ]);
  return (
    <section aria-label={t.publishing.preview}>
      <h2>{t.publishing.preview}</h2>
      <Loaded query={preview}>
        {(form) => <Questions item={item} action={action} form={form} />}
      </Loaded>
    </section>
  );
}
