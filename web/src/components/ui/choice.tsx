import styles from './choice.module.css'

interface ChoiceProps<T> {
  label: string
  options: { value: T; text: string }[]
  value: T
  onChange: (value: T) => void
}

/** A row of buttons of which one is chosen. Arrows only move the focus, as a remote needs it. */
export function Choice<T>({ label, options, value, onChange }: ChoiceProps<T>) {
  return (
    <div role="group" aria-label={label} className={styles.choice}>
      {options.map((option, at) => (
        <button
          key={at}
          type="button"
          aria-pressed={option.value === value}
          onClick={() => onChange(option.value)}
        >
          {option.text}
        </button>
      ))}
    </div>
  )
}

/** Returns the options for a Choice from the texts of its values. */
export function optionsOf<T extends string>(texts: Record<T, string>) {
  return (Object.keys(texts) as T[]).map((value) => ({ value, text: texts[value] }))
}
