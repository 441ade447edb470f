/** Texts of the report for the developers, on the Server page and in the set-up. */
export const reportTexts = {
  title: 'If something does not work',
  name: 'Report for the developers',
  content: 'The version, the checks, the problems and the last calls to Telegram.',
  hint: 'A report has no secrets, names, ids or addresses. TelePlay sends it nowhere: attach the file to an issue of the project.',
  save: 'Save a report',
  file: 'teleplay-report.txt',
}
