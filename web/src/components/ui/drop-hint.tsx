import styles from './drop-hint.module.css'

/** A frame around the page that says what happens to dropped files. */
export function DropHint({ text }: { text: string }) {
  return (
    <div className={styles.drop}>
      <p role="status">{text}</p>
    </div>
  )
}
