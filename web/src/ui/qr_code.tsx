// SPDX-License-Identifier: Apache-2.0
import {correction, generate} from "lean-qr/nano";
import {useMemo} from "preact/hooks";
import {t} from "../texts";

export function QrCode({text}: {text: string}) {
  const MARGIN = 4;
  const [size, path] = useMemo(() => {
    const code = generate(text, {minCorrectionLevel: correction.L});
    let squares = "";
    for (let y = 0; y < code.size; ++y)
      for (let x = 0; x < code.size; ++x)
        if (code.get(x, y)) squares += `M${x + MARGIN} ${y + MARGIN}h1v1h-1z`;
    return [code.size + 2 * MARGIN, squares] as const;
  }, [text]);
  return <svg class="qr" viewBox={`0 0 ${size} ${size}`} role="img" aria-label={t.common.qrCode}>
    <path d={path}/>
  </svg>;
}
