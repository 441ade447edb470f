// The texts of this folder are for the set-up and for administrators. They are not translated.

/** Returns the English form that fits the number, which replaces "#": "1 file", "2,000 files". */
export function count(n: number, forms: { one: string; other: string }): string {
  return (n === 1 ? forms.one : forms.other).replace('#', n.toLocaleString('en'))
}
