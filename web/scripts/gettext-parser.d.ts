/** The package has no types. These are the parts that languages.ts uses. */
declare module 'gettext-parser' {
  interface Message {
    msgctxt?: string
    msgid: string
    msgid_plural?: string
    msgstr: string[]
    comments?: { reference?: string; flag?: string }
  }

  export const po: {
    parse(text: string): {
      headers?: Record<string, string>
      translations: Record<string, Record<string, Message>>
    }
  }
}
