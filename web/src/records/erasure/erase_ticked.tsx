// SPDX-License-Identifier: Apache-2.0
// Erases ticked records with all that refers to them, as the page with all data does for one.
import type {VNode} from "preact";
import {t} from "../../texts";
import "../../texts/en/retiring";
import {formatNumber} from "../../texts/format";
import {EraseSheet} from "./erase";
import {findRelated} from "../person_data/related";

type Props = {collection: string; keys: string[]; name?: string; onErased?: () => void};

export function EraseTickedSheet(props: Props): VNode {
  const {collection, keys, onErased} = props;
  const {name = t.erasing.ticked(keys.length, formatNumber(keys.length))} = props;
  const persons = keys.map((key) => ({collection, key}));
  return (
    <EraseSheet id={name} find={(signal) => findRelated(persons, signal)} {...{name, onErased}} />
  );
}
