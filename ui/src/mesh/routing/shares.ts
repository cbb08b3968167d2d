/** Sets one percentage, and divides the rest among the others in their proportions. The servers want a sum of exactly 100, in hundredths. */
export function shifted(weights: number[], changed: number, percent: number): number[] {
  const own = Math.round(Math.min(100, Math.max(0, percent)) * 100);
  const areOthersZero = weights.every((weight, at) => at === changed || weight === 0);
  const parts = weights.map((weight, at) => (at === changed ? 0 : Math.round(weight * 100) + Number(areOthersZero)));
  let rest = 10_000 - own;
  let partsLeft = parts.reduce((sum, part) => sum + part, 0);
  return parts.map((part, at) => {
    const share = part && Math.round((rest * part) / partsLeft);
    rest -= share;
    partsLeft -= part;
    return (at === changed ? own : share) / 100;
  });
}
