/** A text in which `backticks` mark what people type. */
export function WithCode({ text }: { text: string }) {
  return text.split('`').map((part, i) =>
    i % 2 === 0 ? (
      part
    ) : (
      <code key={i} dir="ltr">
        {part}
      </code>
    ),
  )
}
