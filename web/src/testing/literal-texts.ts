import ts from 'typescript'

/** Names of products and formats, addresses and commands. They are the same in all languages. */
const SAME_EVERYWHERE = RegExp(
  '\\b(TelePlay|TMDB|TVmaze|AirPlay|Jellyfin( for Android TV)?|Swiftfin|Findroid|Infuse|Kodi|Stremio|Downloader|Finder' +
    '|(Android|Google|Fire|Apple) TV|iPhone|iPad|Roku|Windows|Mac|Linux|Arial|Roboto|HDR|HTTPS?)\\b' +
    '|^(https:|teleplay upload |Authorization: |Bearer ).*',
  'g',
)
const KEY = /^(Enter|Escape|Esc|Space|Delete|Del|Ctrl|Shift|Tab)$/

/** Props, fields and variables whose value people read. */
const SHOWN =
  /^(aria-(label|valuetext|\w*description)|alt|placeholder|title|label|text|hint|note|footnote|facts?|below|confirm|submit|purpose|error|children|textContent)$|(Label|Title|Text)$/
/** Props whose value only the browser reads. */
const FOR_BROWSERS = /^(key|className|rel|style|sizes|aria-keyshortcuts|data-remember)$/
/** Functions whose arguments only programs and developers read. */
const FOR_PROGRAMS =
  /(^|\.)(typed|call|send|Error|DOMException|RegExp|querySelector(All)?|closest|matches|focusIsIn|includes|startsWith|split|get|measureText)$/
const TRANSLATES = /^(t|tIn|plural)$/

const WORD = /\p{L}{2}/u
/** A capitalised word at the start, two words, or a word after a value. */
const PROSE = /^\s*\p{Lu}[\p{Ll}’']+[.,:!?…]*(\s|$)|(^|\s)(\p{L}+|\{\}),? \p{L}{2,}[.,:!?…]*(\s|$)/u

/** Returns the literals of a source file that people would read untranslated, each with its place. */
export function literalTexts(path: string, source: string): string[] {
  const file = ts.createSourceFile(path, source, ts.ScriptTarget.Latest, true)
  const found: string[] = []
  function visit(node: ts.Node): void {
    if (ts.isImportDeclaration(node) || ts.isTypeNode(node)) return
    const text = textOf(node)
    if (
      text &&
      isForPeople(node, text.replace(SAME_EVERYWHERE, ''), path.startsWith('lib/texts/'))
    ) {
      const { line } = file.getLineAndCharacterOfPosition(node.getStart())
      found.push(`${path}:${line + 1}: ${text.trim()}`)
    }
    ts.forEachChild(node, visit)
  }
  visit(file)
  return found
}

/** Returns the content of a literal, with {} for each value of a template. */
function textOf(node: ts.Node): string | undefined {
  if (ts.isTemplateExpression(node))
    return [node.head.text, ...node.templateSpans.map((span) => span.literal.text)].join('{}')
  return ts.isStringLiteralLike(node) || ts.isJsxText(node) ? node.text : undefined
}

function isForPeople(literal: ts.Node, text: string, inTexts: boolean): boolean {
  if (!WORD.test(text)) return false
  let node = literal
  while (passesOn(node.parent)) node = node.parent
  const user = node.parent
  if (ts.isJsxElement(user) || ts.isJsxFragment(user)) return true
  if (ts.isCaseClause(user) || ts.isElementAccessExpression(user)) return false
  if (ts.isPropertyAssignment(user) && user.name === node) return false
  if (ts.isBinaryExpression(user) && /==|in/.test(user.operatorToken.getText())) return false
  if (ts.isCallOrNewExpression(user)) {
    const name = user.expression.getText()
    if (TRANSLATES.test(name) || FOR_PROGRAMS.test(name)) return false
  }
  const name = nameOf(user)
  if (ts.isJsxAttribute(user) && FOR_BROWSERS.test(name)) return false
  if (SHOWN.test(name)) return true
  // Commands such as /web are values of texts.
  if (inTexts && !isArgumentOfCode(node)) return !/^\/\w+$/.test(text)
  return PROSE.test(text) && !KEY.test(text)
}

/** Reports whether the value of an expression contains the strings of its parts. */
function passesOn(node: ts.Node): boolean {
  if (ts.isBinaryExpression(node)) return /^(\+|&&|\|\||\?\?)$/.test(node.operatorToken.getText())
  return (
    ts.isConditionalExpression(node) ||
    ts.isParenthesizedExpression(node) ||
    ts.isArrayLiteralExpression(node) ||
    ts.isTemplateSpan(node) ||
    ts.isTemplateExpression(node) ||
    ts.isJsxExpression(node)
  )
}

/** Returns the name of the prop, field or variable that gets a value. */
function nameOf(user: ts.Node): string {
  if (ts.isBinaryExpression(user)) return user.left.getText().replace(/.*\./, '')
  const named =
    ts.isJsxAttribute(user) || ts.isPropertyAssignment(user) || ts.isVariableDeclaration(user)
  return named ? user.name.getText().replaceAll("'", '') : ''
}

/** Reports whether a value is an argument or an option of a function that does not write it into a text. */
function isArgumentOfCode({ parent }: ts.Node): boolean {
  const call = ts.isPropertyAssignment(parent) ? parent.parent.parent : parent
  if (!ts.isCallOrNewExpression(call)) return false
  const name = call.expression.getText()
  return !TRANSLATES.test(name) && !name.endsWith('.join')
}
