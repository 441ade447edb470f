import { useState } from 'react'
import { Button } from '@/components/ui/button'
import { Choice, optionsOf } from '@/components/ui/choice'
import { Dialog } from '@/components/ui/dialog'
import { Field } from '@/components/ui/field'
import type { Schemas } from '@/lib/api.gen'
import { errorLine } from '@/lib/error-words'
import { lookupSetupTexts as texts } from '@/lib/texts/admin/lookups'
import { useSetLookupSettings } from '../api/lookups'
import styles from './settings-page.module.css'

interface Props {
  settings: Schemas['LookupSettings']
  onClose: () => void
}

/** Lets an administrator switch look-ups on, and enter the key of TMDB. */
export function LookupSettingsDialog({ settings, onClose }: Props) {
  const [enabled, setEnabled] = useState(settings.enabled)
  const [keepsKey, setKeepsKey] = useState(settings.has_key)
  const [key, setKey] = useState('')
  const [language, setLanguage] = useState(settings.language)
  const [country, setCountry] = useState(settings.country)
  const save = useSetLookupSettings()

  function submit() {
    if (save.isPending) return
    const body = {
      enabled,
      tmdb_key: keepsKey && key.trim() === '' ? null : key.trim(),
      language: language
        .trim()
        .toLowerCase()
        .replace(/-.*/, (region) => region.toUpperCase()),
      country: country.trim().toUpperCase(),
    }
    save.mutate(body, { onSuccess: onClose })
  }

  return (
    <Dialog
      title={texts.setUp}
      onClose={onClose}
      onSubmit={submit}
      actions={
        <>
          <Button onClick={onClose}>{texts.cancel}</Button>
          <Button look="primary" type="submit">
            {texts.save}
          </Button>
        </>
      }
    >
      <div className={styles.form}>
        <p>{texts.setUpText}</p>
        <div>
          <Choice
            label={texts.enabled}
            options={optionsOf(texts.switched)}
            value={enabled ? 'on' : 'off'}
            onChange={(value) => setEnabled(value === 'on')}
          />
          {settings.enabled && !enabled && <p>{texts.offHint}</p>}
        </div>
        <Field
          label={texts.key}
          value={key}
          placeholder={keepsKey ? texts.keyStored : undefined}
          autoCapitalize="none"
          spellCheck={false}
          onChange={(event) => setKey(event.target.value)}
        />
        <div>
          {keepsKey ? (
            <Button onClick={() => setKeepsKey(false)}>{texts.removeKey}</Button>
          ) : (
            <p>
              {texts.keyHint}{' '}
              <a href="https://www.themoviedb.org/settings/api" target="_blank" rel="noreferrer">
                {texts.getKey}
              </a>
            </p>
          )}
        </div>
        <Field
          label={texts.language}
          value={language}
          onChange={(event) => setLanguage(event.target.value)}
        />
        <Field
          label={texts.country}
          value={country}
          onChange={(event) => setCountry(event.target.value)}
        />
        {save.error && (
          <p role="alert" className={styles.problem}>
            {errorLine(save.error)}
          </p>
        )}
      </div>
    </Dialog>
  )
}
