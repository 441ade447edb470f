name: Something does not work
description: Tell us about a problem, with the report that TelePlay makes for it.
body:
  - type: markdown
    attributes:
      value: >-
        Everybody can read this issue. The report and the live check have no secrets, names, ids or addresses.
        The log, the settings and the output of `teleplay doctor` without `--live` do have them, so do not paste those.
  - type: textarea
    id: problem
    attributes:
      label: What happened?
      description: Say what you did, what you expected, and at what time (with your time zone) it happened.
    validations:
      required: true
  - type: textarea
    id: report
    attributes:
      label: The report
      description: >-
        Make it soon after the problem and before a restart, because TelePlay keeps its calls to Telegram only in memory.
        Press "Save a report" on the Server page or in the set-up, or run `teleplay doctor --report report.txt`. Then drag the file here.
  - type: textarea
    id: live
    attributes:
      label: The live check
      description: >-
        Run `teleplay doctor --live` on the machine that has the main bot, and paste its output.
        It posts a test file in the storage channel, deletes it again, and sends the first administrator a message.
        Leave this empty if the set-up is not finished.
      render: text
