// SPDX-License-Identifier: Apache-2.0
import {useMemo} from "preact/hooks";

/** Returns the path of several waves around a circle, each turned a little further. */
function drawRing(radius: number, depth: number, petals: number, waves: number) {
  const STEPS = 180;
  let path = "";
  for (let wave = 0; wave < waves; ++wave) {
    for (let step = 0; step <= STEPS; ++step) {
      const angle = 2 * Math.PI * step / STEPS;
      const distance = radius + depth * Math.sin(petals * angle + 2 * Math.PI * wave / waves);
      const point = [Math.cos(angle), Math.sin(angle)].map((part) => (part * distance).toFixed(1));
      path += `${step ? "L" : "M"}${point}`;
    }
  }
  return path;
}

function drawRosette(id: string) {
  const PRIME = 0x7fffffff;
  let seed = [...id].reduce((sum, letter) => (sum * 7919 + letter.charCodeAt(0)) % PRIME, 1);
  const pick = (min: number, max: number) => min + (seed = seed * 48271 % PRIME) % (max - min + 1);
  return [32, 18].map((radius) => drawRing(radius, pick(4, 9), pick(3, 12), pick(7, 14))).join("");
}

/** An ornament as on a banknote.  Its shape depends on the ID. */
export const Rosette = ({id}: {id: string}) =>
  <svg class="rosette" viewBox="-50 -50 100 100" aria-hidden="true">
    <path d={useMemo(() => drawRosette(id), [id])}/>
  </svg>;
