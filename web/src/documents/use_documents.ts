// SPDX-License-Identifier: Apache-2.0
// Keeps the documents of some records current.
import {useLayoutEffect, useState} from "preact/hooks";
import {contracts} from "../state/descriptions";
import {type Query, useQuery} from "../state/query";
import {requestLanguage} from "./cells";
import {listTopics} from "./fields";
import {type Filled, type Job, fillFields} from "./filling";
import {checkAddresses} from "./paper";
import {type Wording, listFields} from "./wording";

/** A change of the text alone causes no request. */
export function useDocuments(wording: Wording, job: Job): Query<Filled[]> {
  const [fields, {locale}] = [listFields(wording), wording];
  const versions = contracts.value.map(({height}) => height);
  const query = useQuery(
    listTopics(job.table),
    async (signal) => fillFields(fields, job, {...(await requestLanguage(locale, signal)), signal}),
    [fields, job, locale, versions],
  );
  const [checked, setChecked] = useState<Filled[]>();
  useLayoutEffect(() => {
    setChecked(query.data && checkAddresses(wording, query.data));
  }, [query.data, JSON.stringify(wording.addressee)]);
  return {...query, data: checked};
}
